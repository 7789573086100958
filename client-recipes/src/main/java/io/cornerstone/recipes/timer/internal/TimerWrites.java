package io.cornerstone.recipes.timer.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.internal.scan.ScanStart;
import io.cornerstone.recipes.timer.internal.layout.TimerState;
import io.cornerstone.recipes.timer.internal.layout.TimerState.Item;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operations that take one timer from a state to the next. Their transaction must check that
 * the stored state is still {@code before}. Pure.
 */
record TimerWrites(TimerKeys keys, String key, TimerState before) {
  /**
   * Returns the operations for a caller that has not claimed the item. They replace the item if it
   * is delayed. If it is ready, its handler may be running, so they change only the state.
   *
   * <p>A worker that cannot read a paused timer delays its item until a time that the state does
   * not show. A new item could then get the id of that one, and the cluster would refuse each
   * request that makes both ready. So an item that is not found stays in the state as outdated,
   * until a worker has claimed it.
   */
  List<Op> change(TimerState after) {
    Item old = before.item().orElse(null);
    if (old == null || !(before.isPaused() || old.isOutdated())) {
      return changeInPlace(after);
    }
    List<Compare> isElsewhere = List.of(Compare.missing(ready(old)), Compare.missing(delayed(old)));
    List<Op> keep = store(after.withItem(Optional.of(old.outdated())));
    return List.of(new Op.Nested(isElsewhere, keep, changeInPlace(after)));
  }

  private List<Op> changeInPlace(TimerState after) {
    if (after.hasCurrentItem()) {
      return store(after);
    }
    TimerState next = after.withNewItem();
    List<Op> replace = new ArrayList<>(storeAndEnqueue(next, DeliveryCount.reported(0)));
    Item old = before.item().orElse(null);
    if (old == null) {
      return replace;
    }
    if (!next.item().map(this::delayed).equals(Optional.of(delayed(old)))) {
      replace.add(Op.delete(delayed(old))); // A transaction cannot both delete and put a key.
    }
    Compare mayBeRunning = Compare.exists(ready(old));
    return List.of(new Op.Nested(List.of(mayBeRunning), store(after), replace));
  }

  /** Returns the operations that store a state, and add its item, if any, to the queue. */
  List<Op> storeAndEnqueue(TimerState after, DeliveryCount count) {
    List<Op> ops = new ArrayList<>(store(after));
    Item item = after.item().orElse(null);
    if (item != null) {
      Bytes entry = beginsAdditionalRun(after, item) ? ready(item) : delayed(item);
      ops.add(Op.put(entry, count.encode()));
      ops.addAll(ScanStart.lower(keys.queue(), Stream.of(entry)));
    }
    return ops;
  }

  /**
   * The time of an additional run may come from a clock that is ahead, so its first item does not
   * wait for that time. An item that keeps its id is delayed as usual, for example for a retry.
   */
  private boolean beginsAdditionalRun(TimerState after, Item item) {
    return after.replay().isPresent()
        && before.item().filter(old -> old.runMillis() == item.runMillis()).isEmpty();
  }

  private List<Op> store(TimerState after) {
    boolean isGone = !after.isSet() && after.item().isEmpty();
    List<Op> ops = new ArrayList<>();
    ops.add(isGone ? Op.delete(keys.state(key)) : Op.put(keys.state(key), after.encode()));
    if (after.deadLetter().isPresent() != before.deadLetter().isPresent()) {
      ops.add(mark(keys.failed(key), after.deadLetter().isPresent()));
    }
    if (after.isPaused() != before.isPaused()) {
      ops.add(mark(keys.paused(key), after.isPaused()));
    }
    return ops;
  }

  private static Op mark(Bytes mark, boolean isSet) {
    return isSet ? Op.put(mark, Bytes.EMPTY) : Op.delete(mark);
  }

  private Bytes ready(Item item) {
    return keys.queue().ready(item.id(key));
  }

  private Bytes delayed(Item item) {
    return keys.queue().later(item.wakeMillis(), item.id(key));
  }
}
