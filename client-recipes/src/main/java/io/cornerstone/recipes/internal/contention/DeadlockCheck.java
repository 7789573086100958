package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Finds out when a request for several names must give way. Runs on the steps of its {@link
 * Contender}.
 *
 * <p>A request that heads the queue of b while it waits for a blocks a holder of a that asks for b.
 * So while it heads only some of its queues, it reads who waits behind it, and whom it waits for.
 * It polls with growing pauses, since one read covers all names, and each watch only one.
 */
final class DeadlockCheck implements Registration {
  private static final long PAUSE_NANOS_FIRST = Duration.ofMillis(4).toNanos();
  private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(1).toNanos();
  private static final int WAITERS_READ_MAX = 16;

  private final Client client;
  private final SerialExecutor steps;
  private final List<QueuePosition> positions;
  private final long createRevision;
  private final Patience patience;
  private final Runnable giveWay;
  private final long queuedAtNanos;
  private final Slot timer = new Slot();

  private State state = State.NEW;
  private long pauseNanos = PAUSE_NANOS_FIRST;
  private List<KeyValue> lastHolders = List.of();
  private long stalledAtNanos; // When the last holders were first seen.

  private enum State {
    NEW,
    POLLING,
    CLOSED
  }

  DeadlockCheck(
      Client client,
      SerialExecutor steps,
      List<QueuePosition> positions,
      long createRevision,
      Patience patience,
      Runnable giveWay) {
    this.client = client;
    this.steps = steps;
    this.positions = positions;
    this.createRevision = createRevision;
    this.patience = patience;
    this.giveWay = giveWay;
    this.queuedAtNanos = Environment.of(client).nanos();
  }

  /** Reports that the request heads one of its queues. */
  void start() {
    if (state == State.NEW) {
      state = State.POLLING;
      pause(PAUSE_NANOS_MAX);
    }
  }

  @Override
  public void close() {
    state = State.CLOSED;
    timer.close();
  }

  private void pause(long nanosMax) {
    timer.put(steps.schedule(Duration.ofNanos(Math.min(pauseNanos, nanosMax)), this::readWaiters));
    pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
  }

  private void readWaiters() {
    GetOptions newer =
        GetOptions.DEFAULT
            .withCreateRevision(createRevision + 1, Long.MAX_VALUE)
            .withSort(GetOptions.SortTarget.CREATE_REVISION, GetOptions.SortOrder.ASCENDING)
            .withLimit(WAITERS_READ_MAX);
    List<Op> reads =
        positions.stream().<Op>map(queue -> Op.get(queue.rule().rivals(), newer)).toList();
    whenRead(client.txn().then(reads).commit(), this::onWaiters);
  }

  private void onWaiters(TxnResult read) {
    List<KeyValue> waiters = new ArrayList<>();
    List<GetResult> blockedQueues = new ArrayList<>();
    boolean hasUnread = false;
    for (int i = 0; i < positions.size(); i++) {
      if (positions.get(i).hasRoom()) {
        read.get(i).kvs().stream().filter(positions.get(i).rule()::isRival).forEach(waiters::add);
        hasUnread |= read.get(i).more();
      } else {
        blockedQueues.add(read.get(i));
      }
    }
    // A request that waits for the same holders gains nothing if this one gives way.
    waiters.removeIf(waiter -> blockedQueues.stream().allMatch(queue -> hasKeyOf(waiter, queue)));
    if (waiters.isEmpty() && !hasUnread) {
      pause(PAUSE_NANOS_MAX);
    } else {
      whenRead(readHolders(), holders -> decide(waiters, holders));
    }
  }

  private static boolean hasKeyOf(KeyValue request, GetResult queue) {
    return queue.kvs().stream().anyMatch(kv -> kv.createRevision() == request.createRevision());
  }

  private CompletableFuture<List<KeyValue>> readHolders() {
    List<CompletableFuture<Optional<KeyValue>>> reads =
        positions.stream()
            .filter(queue -> !queue.hasRoom())
            .map(queue -> Contenders.oldest(client, queue.rule().ownPrefix()))
            .toList();
    return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
        .thenApply(
            done ->
                reads.stream()
                    .flatMap(read -> read.join().stream())
                    .filter(kv -> kv.createRevision() < createRevision)
                    .toList());
  }

  private void decide(List<KeyValue> waiters, List<KeyValue> holders) {
    if (holders.isEmpty() || !holders.equals(lastHolders)) {
      lastHolders = holders;
      patience.onNewHolders(holders);
      stalledAtNanos = Environment.of(client).nanos();
    }
    List<KeyValue> seemingNested = waiters.stream().filter(this::seemsNested).toList();
    // The holder that a waiter is nested in can hide behind another request, or have another name.
    boolean isExpected =
        patience.expectsNesting() && !waiters.stream().allMatch(ContenderNames::isOneOfSeveral);
    long nanosLeft =
        isExpected
            ? patience.nanosLeftForHolder(seemingNested.isEmpty() ? stalledAtNanos : queuedAtNanos)
            : patience.nanosLeftForOthers(stalledAtNanos, areJoint(waiters) && areJoint(holders));
    if (nanosLeft > 0) {
      pause(nanosLeft);
    } else {
      if (!isExpected) {
        patience.onStall(!seemingNested.isEmpty());
      }
      patience.onGivenWay(seemingNested, holders);
      giveWay.run();
    }
  }

  private static boolean areJoint(List<KeyValue> keys) {
    return !keys.isEmpty() && keys.stream().allMatch(ContenderNames::isOneOfSeveral);
  }

  /** Code that takes its names together rarely nests, so only single locks count. */
  private boolean seemsNested(KeyValue waiter) {
    return !ContenderNames.isOneOfSeveral(waiter)
        && lastHolders.stream()
            .anyMatch(
                holder ->
                    holder.lease().equals(waiter.lease())
                        && !ContenderNames.isOneOfSeveral(holder));
  }

  /** A failed read is repeated. The positions report an outage or a refusal. */
  private <T> void whenRead(CompletableFuture<T> read, Consumer<T> next) {
    steps.whenDone(
        read,
        result -> {
          if (state == State.POLLING) {
            next.accept(result);
          }
        },
        failure -> pause(PAUSE_NANOS_MAX));
  }
}
