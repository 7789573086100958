package io.cornerstone.recipes.timer.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Makes one change that a user has asked for. It reads the state of the timer, and writes the next
 * state on the condition that the stored one is unchanged. It sends one request at a time, and
 * repeats failed requests for one call timeout.
 *
 * <p>A write that got no response may still arrive later. It then finds another revision, and has
 * no effect. That does not hold for a write that creates a timer: it expects the revision 0, and
 * the key has that revision again once the timer is gone. So such a write also compares the key
 * {@code fence}. If one of these writes got no response, this class changes the fence before it
 * completes, so that the late write fails.
 */
final class TimerUpdate {
  private final Client client;
  private final TimerKeys keys;
  private final String key;
  private final UnaryOperator<TimerState> change;
  private final LastCreation last;
  private final Deadline deadline;
  private final CompletableFuture<TimerState> result = new ParkingFuture<>();

  /** The state before a write that may have taken effect although it got no response. */
  private @Nullable TimerState beforeDoubt;

  TimerUpdate(
      Client client,
      TimerKeys keys,
      String key,
      UnaryOperator<TimerState> change,
      LastCreation last) {
    this.last = last;
    this.client = client;
    this.keys = keys;
    this.key = TimerKeys.requireKey(key);
    this.change = change;
    this.deadline = Deadline.ofRequest(client);
  }

  /** Completes with the state before the change. Cancelling it stops further requests. */
  CompletableFuture<TimerState> run() {
    OptionalLong fence = last.fenceRevision();
    TimerState created = fence.isPresent() ? change.apply(TimerState.ABSENT) : TimerState.ABSENT;
    if (created.isSet()) {
      write(TimerState.ABSENT, created, 0, fence.getAsLong());
    } else {
      send(client.txn().then(reads()), answer -> write(answer.response()));
    }
    return result;
  }

  private List<Op> reads() {
    return List.of(Op.get(keys.state(key)), Op.get(keys.fence()));
  }

  private void write(TxnResult read) {
    Optional<KeyValue> stored = read.get(0).first();
    long fence = revisionOf(read.get(1).first());
    last.note(stored.isEmpty(), fence);
    TimerState before = stored.map(kv -> TimerStore.decode(key, kv)).orElse(TimerState.ABSENT);
    TimerState after = change.apply(before);
    if (after.equals(before)) {
      result.complete(beforeDoubt == null ? before : beforeDoubt);
      return;
    }
    write(before, after, revisionOf(stored), fence);
  }

  private void write(TimerState before, TimerState after, long revision, long fence) {
    Txn txn = client.txn().when(unchanged(keys.state(key), revision));
    if (revision == 0) {
      txn = txn.when(unchanged(keys.fence(), fence));
    }
    send(
        txn.then(new TimerWrites(keys, key, before).change(after)).otherwise(reads()),
        answer -> {
          if (answer.doubt() != null) {
            beforeDoubt = before;
          }
          if (answer.doubt() != null && revision == 0) {
            Txn raise = client.txn().then(Op.put(keys.fence(), Bytes.EMPTY));
            send(raise, fenced -> written(before, answer.response()));
          } else {
            written(before, answer.response());
          }
        });
  }

  private void written(TimerState before, TxnResult answer) {
    if (answer.succeeded()) {
      result.complete(before);
    } else {
      write(answer);
    }
  }

  private static long revisionOf(Optional<KeyValue> seen) {
    return seen.map(KeyValue::modRevision).orElse(0L);
  }

  private static Compare unchanged(Bytes key, long revision) {
    return Compare.modRevision(key, Relation.EQUAL, revision);
  }

  private void send(Txn txn, Consumer<Outcome.Answered<TxnResult>> next) {
    if (result.isDone()) {
      return;
    }
    var _ =
        Retry.outcome(client, txn::commit, failure -> result.isDone() || deadline.leftNanos() == 0)
            .thenAccept(outcome -> ended(outcome, next))
            .whenComplete((done, thrown) -> {
              if (thrown != null) {
                result.completeExceptionally(Failures.unwrap(thrown));
              }
            });
  }

  private void ended(Outcome<TxnResult> outcome, Consumer<Outcome.Answered<TxnResult>> next) {
    switch (outcome) {
      case Outcome.Answered<TxnResult> answered -> next.accept(answered);
      case Outcome.Failed<TxnResult> failed -> {
        Throwable doubt = failed.doubt();
        result.completeExceptionally(doubt == null ? failed.cause() : doubt);
      }
    }
  }
}
