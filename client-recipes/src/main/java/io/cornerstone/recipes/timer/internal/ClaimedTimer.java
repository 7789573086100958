package io.cornerstone.recipes.timer.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.work.QueueHold;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import io.cornerstone.recipes.timer.internal.layout.TimerState.Item;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A timer whose item this process has claimed. One transaction ends the delivery: it replaces the
 * item and writes the next state of the timer. If the state has changed since it was read, that
 * transaction has no effect. This class then computes the next state again from the changed one, so
 * the last {@code set} or {@code cancel} wins.
 */
final class ClaimedTimer {
  private static final Log LOG = Log.of(ClaimedTimer.class);
  private static final long POSTPONE_MILLIS_MIN = 1_000;
  private static final long POSTPONE_MILLIS_MAX = 300_000;

  private final Client client;
  private final TimerKeys keys;
  private final QueueHold hold;
  private final String id;
  private final String key;
  private final int deliveries;
  private final Stored claimed;

  /**
   * The value of a timer's key, which is decoded only once.
   *
   * @param value empty if there is no such key
   * @param state also empty if the value has an unknown format
   */
  private record Stored(Optional<Bytes> value, Optional<TimerState> state) {
    Stored(Optional<Bytes> value) {
      this(value, value.flatMap(TimerState::decode));
    }
  }

  /** The next state of a timer, and the count of deliveries that its item starts with. */
  record Next(TimerState state, DeliveryCount count) {
    static Next withNewItem(TimerState state) {
      return new Next(state.withNewItem(), DeliveryCount.reported(0));
    }
  }

  ClaimedTimer(Client client, TimerKeys keys, Delivery<?> delivery) {
    this.client = client;
    this.keys = keys;
    this.hold = (QueueHold) delivery;
    this.id = delivery.itemId();
    this.key = TimerKeys.keyOf(id).orElse("");
    this.deliveries = delivery.deliveries();
    this.claimed = new Stored(hold.body());
  }

  QueueHold hold() {
    return hold;
  }

  String key() {
    return key;
  }

  int deliveries() {
    return deliveries;
  }

  /** Returns the state that the claim has read, if the claimed item is for the timer's next run. */
  Optional<TimerState> current() {
    return claimed.state().filter(state -> ownsItem(state) && state.hasCurrentItem());
  }

  private boolean ownsItem(TimerState state) {
    return state.item().filter(item -> item.id(key).equals(id)).isPresent();
  }

  /**
   * Ends the delivery.
   *
   * @param outcome computes the next state. It is not used if the timer was cancelled or has
   *     started anew. It throws {@link IllegalArgumentException} if this instance cannot read the
   *     schedule
   */
  CompletableFuture<?> settle(Function<TimerState, Next> outcome) {
    return settle(outcome, () -> {});
  }

  /**
   * Ends the delivery as {@link #settle(Function)} does.
   *
   * @param applied runs when the cluster has stored the outcome. It does not run if a {@code set}
   *     or {@code cancel} has replaced the outcome
   */
  CompletableFuture<?> settle(Function<TimerState, Next> outcome, Runnable applied) {
    hold.expectDeletion();
    return settle(claimed, outcome, applied);
  }

  private CompletableFuture<?> settle(
      Stored stored, Function<TimerState, Next> outcome, Runnable applied) {
    Bytes state = keys.state(key);
    Op.Nested txn =
        new Op.Nested(hold.compares(), List.of(), List.of())
            .when(
                stored
                    .value()
                    .map(value -> Compare.value(state, Relation.EQUAL, value))
                    .orElseGet(() -> Compare.missing(state)))
            .then(Op.delete(hold.key()), Op.delete(keys.queue().ready(id)))
            .then(stored.value().isPresent() ? writes(stored, outcome) : List.of())
            .otherwise(new Op.Nested(hold.compares(), List.of(Op.get(state)), List.of()));
    return hold.commitEnd(txn)
        .thenCompose(Outcome::toFuture)
        .handle((answer, failure) -> {
          if (failure != null) {
            return giveUp(Failures.unwrap(failure));
          } else if (answer.succeeded()) {
            if (takesOutcome(stored)) {
              applied.run();
            }
            return hold.forget();
          } else if (!answer.nested(0).succeeded()) {
            return hold.release(); // The item is lost, and this reports that its process lives.
          }
          Optional<Bytes> changed = answer.nested(0).get(0).first().map(KeyValue::value);
          return settle(new Stored(changed), outcome, applied);
        })
        .thenCompose(ended -> ended);
  }

  private boolean takesOutcome(Stored stored) {
    return stored
        .state()
        .filter(this::ownsItem)
        .flatMap(TimerState::item)
        .filter(item -> !item.isOutdated())
        .isPresent();
  }

  private List<Op> writes(Stored stored, Function<TimerState, Next> outcome) {
    TimerState state = stored.state().orElse(null);
    if (state == null) {
      LOG.warn("a timer has an unknown format, and is left to others: timers={}", keys.name());
      hold.reportFailure();
      Bytes delayed = keys.queue().later(postponedUntil(), id);
      return List.of(Op.put(delayed, hold.countBefore().encode()));
    } else if (!ownsItem(state)) {
      return List.of(); // Another client has deleted the state, and the timer was set again.
    }
    Next next = next(state, outcome);
    return new TimerWrites(keys, key, state).storeAndEnqueue(next.state(), next.count());
  }

  private Next next(TimerState state, Function<TimerState, Next> outcome) {
    if (state.item().filter(Item::isOutdated).isPresent()) {
      return Next.withNewItem(state);
    }
    try {
      return outcome.apply(state);
    } catch (IllegalArgumentException e) {
      LOG.warn("a timer is left to others: timers={}: {}", keys.name(), e.getMessage());
      hold.reportFailure();
      return new Next(state.wakingAt(postponedUntil()), hold.countBefore());
    }
  }

  /**
   * Returns when to offer a timer again that this instance cannot read. The pause is as long as the
   * run is already late, so it doubles each time.
   */
  private long postponedUntil() {
    long now = JobClock.now(client).toEpochMilli();
    long late = now - TimerKeys.runMillis(id);
    return now + Math.max(POSTPONE_MILLIS_MIN, Math.min(POSTPONE_MILLIS_MAX, late));
  }

  /** Gives the item back after its outcome could not be stored. The next worker repeats the run. */
  private CompletableFuture<?> giveUp(Throwable failure) {
    if (!hold.hasSessionEnded()) {
      LOG.warn("the end of a timer's run was not stored: timers={}", keys.name(), failure);
    }
    return hold.release();
  }
}
