package io.cornerstone.cli.inspect;

import io.cornerstone.cli.inspect.Participant.Role;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.QueueKeys.SessionPart;
import io.cornerstone.recipes.internal.meters.FrontItems;
import io.cornerstone.recipes.internal.meters.ItemCount;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads a queue, without the payloads of its items. */
final class Queues {
  /** So many delayed items are searched for one that has failed. */
  private static final int DELAYED_READ_MAX = 50;

  private Queues() {}

  /** Empty if it has neither items nor sessions. */
  static CompletableFuture<Optional<Recipe>> read(Client client, RecipeId id) {
    QueueKeys layout = new QueueKeys(id.name());
    List<KeyRange> sessions =
        Stream.of(SessionPart.values()).map(part -> KeyRange.prefix(layout.folder(part))).toList();
    List<KeyRange> notes = new ArrayList<>(List.of(KeyRange.prefix(id.name() + Note.INFIX)));
    for (KeyRange part : sessions) { // Those of a group with a name such as "kafka/consumers".
      notes.add(KeyRange.prefix(withoutSlash(part.key().utf8()) + Note.INFIX));
    }
    return Reads.withOptional(client, sessions, notes, 0)
        .thenCompose(keys -> withItems(client, id, keys));
  }

  private record Counts(long ready, long delayed, long dead) {}

  private static CompletableFuture<Optional<Recipe>> withItems(
      Client client, RecipeId id, Reads.Keys keys) {
    QueueKeys layout = new QueueKeys(id.name());
    long revision = keys.revision();
    GetOptions first = GetOptions.DEFAULT.withRevision(revision).withLimit(DELAYED_READ_MAX);
    List<Op> reads = new ArrayList<>(List.of(Op.get(layout.usualItems(ItemPart.LATER), first)));
    ItemCount ready = ItemCount.addTo(reads, client, layout, ItemPart.READY, revision);
    ItemCount later = ItemCount.addTo(reads, client, layout, ItemPart.LATER, revision);
    ItemCount dead = ItemCount.addTo(reads, client, layout, ItemPart.DEAD, revision);
    return client
        .txn()
        .then(reads)
        .commit()
        .thenCompose(
            found -> {
              var oldest =
                  new FrontItems(client, layout, Set.of(), revision)
                      .read(layout.allReady().key())
                      .thenApply(front -> front.stream().findFirst().map(FrontItems.Item::entry));
              var retry = nextRetry(client, layout, found.get(0).kvs());
              return ready
                  .in(found)
                  .thenCompose(
                      all ->
                          later
                              .in(found)
                              .thenCombine(
                                  dead.in(found),
                                  (delayed, letters) -> new Counts(all, delayed, letters)))
                  .thenCompose(
                      counts ->
                          oldest.thenCombine(
                              retry,
                              (item, next) ->
                                  describe(id, keys, counts, item.flatMap(Queues::item), next)));
            });
  }

  private static CompletableFuture<Optional<Recipe.Retry>> nextRetry(
      Client client, QueueKeys layout, List<KeyValue> delayed) {
    for (KeyValue kv : delayed) {
      Optional<Recipe.Item> failed = item(kv).filter(item -> item.deliveries() > 0);
      if (failed.isPresent() && layout.isItem(kv)) {
        Instant dueAt = Instant.ofEpochMilli(QueueKeys.dueMillis(kv.key()));
        return client
            .kv()
            .get(layout.lastError(failed.get().id()))
            .thenApply(
                found ->
                    found
                        .first()
                        .flatMap(error -> FailureFormat.decode(error.value()))
                        .map(failure -> new Recipe.Retry(dueAt, failure)));
      }
    }
    return CompletableFuture.completedFuture(Optional.empty());
  }

  private static String withoutSlash(String folder) {
    return folder.substring(0, folder.length() - 1);
  }

  /** The item that a key under {@code ready} or {@code dead} stands for; empty for foreign data. */
  static Optional<Recipe.Item> item(KeyValue kv) {
    String id = ItemIds.idOf(kv.key());
    return ItemIds.isId(id) && QueueKeys.hasCount(kv)
        ? Optional.of(new Recipe.Item(id, Long.parseLong(kv.value().utf8()), ItemIds.putTime(id)))
        : Optional.empty();
  }

  private static Optional<Recipe> describe(
      RecipeId id,
      Reads.Keys keys,
      Counts counts,
      Optional<Recipe.Item> oldest,
      Optional<Recipe.Retry> nextRetry) {
    List<Participant> participants = participants(id, keys.all());
    long ready = counts.ready();
    long delayed = counts.delayed();
    long dead = counts.dead();
    if (participants.isEmpty() && ready + delayed + dead == 0) {
      return Optional.empty();
    }
    long inFlight = participants.stream().filter(one -> one.role() == Role.HOLDER).count();
    return Optional.of(
        new Recipe.Queue(
            id,
            Math.max(0, ready - inFlight),
            inFlight,
            delayed,
            dead,
            oldest,
            nextRetry,
            participants,
            keys.isComplete(),
            keys.revision()));
  }

  private static List<Participant> participants(RecipeId id, Map<Bytes, KeyValue> keys) {
    Map<Long, Note> notes = new HashMap<>(); // Only producers and consumers write one.
    for (KeyValue kv : keys.values()) {
      if (kv.key().startsWith(Bytes.of(id.name() + Note.INFIX))) {
        Note.decode(kv.value()).ifPresent(note -> notes.put(kv.lease().value(), note));
      }
    }
    List<Participant> all = new ArrayList<>();
    for (SessionPart part : SessionPart.values()) {
      String folder = new QueueKeys(id.name()).folder(part).utf8();
      keys.values().stream()
          .filter(kv -> RecipeKeys.isContender(folder, kv) && part.canHold(kv))
          .filter(kv -> Lines.note(withoutSlash(folder), kv, keys).isEmpty())
          .map(kv -> participant(part, kv, Optional.ofNullable(notes.get(kv.lease().value()))))
          .forEach(all::add);
    }
    all.sort(Comparator.comparingLong(Participant::token).thenComparing(one -> one.key().key()));
    return List.copyOf(all);
  }

  private static Participant participant(SessionPart part, KeyValue kv, Optional<Note> note) {
    Role role =
        switch (part) {
          case TAKEN -> Role.HOLDER;
          case WAITING_TAKERS, WAITING_WRITERS -> Role.WAITER;
          default -> Role.MEMBER;
        };
    String mode =
        part == SessionPart.WRITERS || part == SessionPart.WAITING_WRITERS
            ? "producer"
            : "consumer";
    return new Participant(
        kv,
        role,
        role == Role.HOLDER ? "item" : mode,
        1,
        note,
        Optional.empty(),
        Optional.empty(),
        false);
  }
}
