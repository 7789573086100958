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
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.operator.QueueMeter;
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

  private final Client client;
  private final RecipeId id;
  private final QueueKeys layout;
  private final Reads.Keys keys;
  private final Instant now;
  private final List<Participant> participants;
  private final List<String> taken;

  private Queues(Client client, RecipeId id, Reads.Keys keys, Instant now) {
    this.client = client;
    this.id = id;
    this.layout = new QueueKeys(id.name());
    this.keys = keys;
    this.now = now;
    this.participants = participants(id, keys.all());
    this.taken = participants.stream().flatMap(one -> one.itemId().stream()).toList();
  }

  /** Empty if it has neither items nor sessions. */
  static CompletableFuture<Optional<Recipe>> read(Client client, RecipeId id, Instant now) {
    QueueKeys layout = new QueueKeys(id.name());
    List<KeyRange> sessions =
        Stream.of(SessionPart.values()).map(part -> KeyRange.prefix(layout.folder(part))).toList();
    List<KeyRange> notes = new ArrayList<>(List.of(KeyRange.prefix(id.name() + Note.INFIX)));
    for (KeyRange part : sessions) { // Those of a group with a name such as "kafka/consumers".
      notes.add(KeyRange.prefix(withoutSlash(part.key().utf8()) + Note.INFIX));
    }
    List<KeyRange> needed = Stream.concat(sessions.stream(), Stream.of(layout.allStuck())).toList();
    return Reads.withOptional(client, needed, notes, 0)
        .thenCompose(keys -> new Queues(client, id, keys, now).withItems());
  }

  /** Returns the id of the queue with a name, if it exists. That does not depend on the time. */
  static CompletableFuture<Optional<RecipeId>> find(Client client, String name) {
    return read(client, new RecipeId(RecipeId.Shape.QUEUE, name), Instant.EPOCH)
        .thenApply(queue -> queue.map(Recipe::id));
  }

  private CompletableFuture<Optional<Recipe>> withItems() {
    long revision = keys.revision();
    KeyRange delayed = layout.usualItems(ItemPart.LATER);
    List<Op> reads = new ArrayList<>();
    reads.add(
        Op.get(delayed, GetOptions.DEFAULT.withRevision(revision).withLimit(DELAYED_READ_MAX)));
    QueueMeter meter = new QueueMeter(reads, client, layout, now, revision);
    return client
        .txn()
        .then(reads)
        .commit()
        .thenCompose(found -> {
          var reading = meter.in(found, Set.copyOf(taken));
          var nextRuns = RunningTimers.nextRuns(client, layout, participants, revision);
          var retry = nextRetry(client, layout, found.get(0).kvs());
          return CompletableFuture.allOf(reading, nextRuns, retry)
              .thenApply(_ -> describe(reading.join(), nextRuns.join(), retry.join()));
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
            .thenApply(found ->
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

  private Optional<Recipe> describe(
      QueueMeter.Reading counts, Map<String, Instant> nextRuns, Optional<Recipe.Retry> nextRetry) {
    List<StuckRun> stuck =
        keys.all().values().stream()
            .filter(kv -> layout.allStuck().contains(kv.key()))
            .flatMap(kv -> StuckRun.decode(kv.value()).stream())
            .toList();
    if (participants.isEmpty()
        && stuck.isEmpty()
        && counts.ready() + counts.delayed() + counts.dead() == 0) {
      return Optional.empty();
    }
    Progress.Facts facts =
        new Progress.Facts(
            layout.isOfTimers(), participants, counts.front(), counts.dueSince(), stuck, nextRuns);
    return Optional.of(
        new Recipe.Queue(
            id,
            Math.max(0, counts.ready() - taken.size()) + counts.due(),
            taken.size(),
            counts.delayed() - counts.due(),
            counts.dead(),
            counts.front().stream().findFirst().flatMap(oldest -> item(oldest.entry())),
            nextRetry,
            Progress.of(facts, now),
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
          .filter(kv -> Note.writtenWith(withoutSlash(folder), kv, keys).isEmpty())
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
