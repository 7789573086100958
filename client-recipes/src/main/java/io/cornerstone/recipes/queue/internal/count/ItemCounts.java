package io.cornerstone.recipes.queue.internal.count;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import io.cornerstone.recipes.queue.internal.scan.ScanStart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts the items of a queue again and again. After the first counts, it leaves out the finished
 * items below the {@link ScanStart} and before the {@link DelayedFront}. Thread-safe.
 */
public final class ItemCounts implements Registration {
  private final Client client;
  private final QueueKeys layout;
  private final DelayedFront delayed;
  private volatile Bytes floor;

  /**
   * @param answer starts with the results of the caller's operations
   * @param ready includes the items that are taken
   * @param delayed includes the items that are due, and that no consumer has made ready yet
   * @param floor no ready item is below this key
   */
  public record Counted(TxnResult answer, long ready, long delayed, Bytes floor) {}

  /**
   * @param taken the ids of the taken items
   */
  private record Census(Counted found, List<String> taken, DueItems due, long dead) {
    QueueCounts counts() {
      long waiting = Math.max(0, found.ready() - taken.size()) + due.count();
      return new QueueCounts(waiting, taken.size(), found.delayed() - due.count(), dead);
    }
  }

  /** What the observers get. */
  public record Measured(QueueDepth depth, Duration longestWait) {}

  public ItemCounts(Client client, QueueKeys layout) {
    this.client = client;
    this.layout = layout;
    this.delayed = new DelayedFront(client, layout, () -> true, () -> {}); // Any instance counts.
    this.floor = layout.allReady().key();
  }

  /** Counts in one transaction with other reads. */
  public CompletableFuture<Counted> with(List<Op> others) {
    return with((front, now) -> others);
  }

  /**
   * Repeats the transaction if the floor has fallen.
   *
   * @param othersFor gets a key before which no delayed item is, and the time
   */
  private CompletableFuture<Counted> with(BiFunction<Bytes, Instant, List<Op>> othersFor) {
    Bytes from = floor;
    Instant now = JobClock.now(client);
    DelayedFront.Read front = delayed.read(now.toEpochMilli());
    List<Op> others = othersFor.apply(front.range().key(), now);
    List<Op> reads = new ArrayList<>(others);
    reads.addAll(List.of(Op.get(layout.floor()), front.op()));
    ItemCount ready = ItemCount.addFrom(reads, client, layout, ItemPart.READY, from);
    ItemCount later = ItemCount.addFrom(reads, client, layout, ItemPart.LATER, front.range().key());
    return client
        .txn()
        .then(reads)
        .commit()
        .thenCompose(answer -> {
          Bytes stored = ScanStart.keyOf(layout, answer.get(others.size()).first());
          floor = stored;
          delayed.update(front, answer.get(others.size() + 1), answer.revision());
          return stored.compareTo(from) < 0
              ? with(othersFor)
              : ready
                  .in(answer)
                  .thenCombine(
                      later.in(answer),
                      (first, second) -> new Counted(answer, first, second, stored));
        });
  }

  public CompletableFuture<QueueCounts> counts() {
    return census().thenApply(Census::counts);
  }

  public CompletableFuture<Measured> measure() {
    return census().thenCompose(all -> front(all).thenApply(items -> measured(all, items)));
  }

  private CompletableFuture<Census> census() {
    List<Op> reads = new ArrayList<>(List.of(Op.get(layout.allTaken())));
    Function<TxnResult, CompletableFuture<Long>> dead = addDeadLetters(reads);
    return with((front, now) ->
            Stream.concat(reads.stream(), Stream.of(DueItems.read(layout, front, now, 0))).toList())
        .thenCompose(found -> {
          TxnResult answer = found.answer();
          List<String> taken =
              answer.get(0).kvs().stream()
                  .filter(kv -> !layout.isNested(kv.key()))
                  .map(kv -> kv.value().utf8())
                  .filter(ItemIds::isId)
                  .toList();
          DueItems due = DueItems.of(layout, answer.get(reads.size()));
          return dead.apply(answer).thenApply(count -> new Census(found, taken, due, count));
        });
  }

  /** Appends the reads that count the dead letters, and returns what takes their results. */
  private Function<TxnResult, CompletableFuture<Long>> addDeadLetters(List<Op> reads) {
    Optional<TimerKeys> timers = TimerKeys.behind(layout);
    if (timers.isEmpty()) {
      return ItemCount.addTo(reads, client, layout, ItemPart.DEAD, 0)::in;
    }
    int index = reads.size();
    reads.add(Op.get(timers.get().allFailed(), GetOptions.DEFAULT.withCountOnly()));
    return answer -> ParkingFuture.completedFuture(answer.get(index).count());
  }

  private CompletableFuture<List<FrontItems.Item>> front(Census all) {
    Counted found = all.found();
    return found.ready() == 0
        ? ParkingFuture.completedFuture(List.of())
        : new FrontItems(client, layout, Set.copyOf(all.taken()), found.answer().revision())
            .read(found.floor());
  }

  private Measured measured(Census all, List<FrontItems.Item> front) {
    Optional<Duration> age =
        greatestAge(front.stream(), all.due())
            .or(() -> front.isEmpty() ? Optional.of(Duration.ZERO) : Optional.empty());
    QueueCounts counts = all.counts();
    return new Measured(
        new QueueDepth(counts.waiting(), counts.taken(), counts.delayed(), counts.dead(), age),
        greatestAge(front.stream().filter(item -> !item.isTaken()), all.due())
            .orElse(Duration.ZERO));
  }

  /** The age is not negative, although the clock of a producer can be ahead. */
  private Optional<Duration> greatestAge(Stream<FrontItems.Item> ready, DueItems due) {
    Instant now = JobClock.now(client);
    return Stream.concat(ready.map(FrontItems.Item::dueAt), Stream.of(due.since()))
        .flatMap(Optional::stream)
        .min(Comparator.naturalOrder())
        .map(since -> since.isAfter(now) ? Duration.ZERO : Duration.between(since, now));
  }

  @Override
  public void close() {
    delayed.close();
  }
}
