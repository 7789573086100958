package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchEvent;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows a recipe that is no queue through watch events, and keeps its last hand-overs. It sends
 * no request. Not thread-safe.
 */
public final class Timeline {
  public static final int HAND_OVERS_MAX = 200;
  private static final int ADDED_KEYS_MAX = 20_000;

  /**
   * A change of the holders.
   *
   * @param observedAt by the clock of the observer
   */
  public record HandOver(
      long revision, Instant observedAt, List<Participant> ended, List<Participant> began) {}

  private final RecipeId id;
  private final Map<Bytes, KeyValue> keys;
  private final int keysMax;
  private final boolean startedComplete;
  private final Map<Long, HoldStarts.Start> heldSince =
      new HashMap<>(); // By token, of the holders.
  private final Deque<HandOver> handOvers = new ArrayDeque<>();

  private long revision;
  private boolean hasOverflowed;
  private Optional<Recipe.Line> line;

  Timeline(RecipeId id, Reads.Keys start, Map<Long, HoldStarts.Start> heldSince) {
    this.id = id;
    this.keys = new HashMap<>(start.all());
    this.keysMax = keys.size() + ADDED_KEYS_MAX;
    this.startedComplete = start.isComplete();
    this.revision = start.revision();
    this.heldSince.putAll(heldSince);
    this.line = Lines.describe(id, start, List.of());
  }

  /** The events up to this revision are applied. A watch of {@link RecipeId#range} starts after. */
  public long revision() {
    return revision;
  }

  /** Empty while nobody takes part. */
  public Optional<Recipe.Line> current() {
    return line.map(now ->
        new Recipe.Line(
            id,
            now.kinds(),
            now.participants().stream().map(this::withTime).toList(),
            now.permits(),
            isComplete(),
            revision));
  }

  /** Whether the recipe has grown too much. The timeline then ignores new keys for good. */
  public boolean hasOverflowed() {
    return hasOverflowed;
  }

  private boolean isComplete() {
    return startedComplete && !hasOverflowed;
  }

  /** Oldest first. */
  public List<HandOver> handOvers() {
    return List.copyOf(handOvers);
  }

  /**
   * Applies whole revisions in their order, and ignores other recipes' keys and old revisions.
   *
   * @return the hand-overs among them
   */
  public List<HandOver> apply(List<? extends WatchEvent> events, Instant now) {
    long before = revision;
    List<? extends WatchEvent> own =
        events.stream().filter(event -> event.modRevision() > before && isOwn(event)).toList();
    List<HandOver> added = new ArrayList<>();
    for (int i = 0; i < own.size(); i++) {
      WatchEvent event = own.get(i);
      switch (event) {
        case WatchEvent.Put put -> keep(put.kv());
        case WatchEvent.Delete _ -> keys.remove(event.key());
      }
      if (i + 1 == own.size() || own.get(i + 1).modRevision() != event.modRevision()) {
        revision = Math.max(revision, event.modRevision());
        advance(now).ifPresent(added::add);
      }
    }
    return added;
  }

  private void keep(KeyValue kv) {
    if (keys.containsKey(kv.key())) {
      keys.put(kv.key(), kv);
    } else if (canMatter(kv)) {
      hasOverflowed |= keys.size() >= keysMax;
      if (!hasOverflowed) {
        keys.put(kv.key(), kv);
      }
    }
  }

  /** Numbered data has the name of a contender, but not the lease in that name. */
  private boolean canMatter(KeyValue kv) {
    return id.shape() == RecipeId.Shape.TIMED
        || RecipeKeys.isBeside(kv.key())
        || RecipeKeys.isContender(RecipeKeys.folder(kv.key()), kv);
  }

  private boolean isOwn(WatchEvent event) {
    return keys.containsKey(event.key()) || RecipeKeys.of(event.key()).contains(id);
  }

  private Optional<HandOver> advance(Instant now) {
    List<Participant> before = holders();
    line =
        Lines.describe(
            id,
            new Reads.Keys(keys, isComplete(), revision),
            line.map(Recipe::kinds).orElse(List.of()));
    List<Participant> ended = without(before, holders());
    ended.forEach(one -> heldSince.remove(one.token()));
    without(holders(), before)
        .forEach(one -> heldSince.put(one.token(), new HoldStarts.Start(now, true)));
    List<Participant> began = without(holders(), before);
    if (ended.isEmpty() && began.isEmpty()) {
      return Optional.empty();
    }
    if (handOvers.size() == HAND_OVERS_MAX) {
      handOvers.removeFirst();
    }
    handOvers.addLast(new HandOver(revision, now, ended, began));
    return Optional.of(handOvers.getLast());
  }

  private List<Participant> holders() {
    return line.map(Recipe::holders).orElse(List.of()).stream().map(this::withTime).toList();
  }

  private Participant withTime(Participant one) {
    return one.withStart(Optional.ofNullable(heldSince.get(one.token())));
  }

  private static List<Participant> without(List<Participant> all, List<Participant> others) {
    Set<Long> tokens = others.stream().map(Participant::token).collect(Collectors.toSet());
    return all.stream().filter(one -> !tokens.contains(one.token())).toList();
  }
}
