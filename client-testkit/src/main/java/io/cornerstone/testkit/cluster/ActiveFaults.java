package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.event.EventLog;
import io.cornerstone.testkit.fault.Fault;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The faults of a cluster that have begun and not ended. */
final class ActiveFaults {
  private final Queue<Active> active = new ConcurrentLinkedQueue<>();
  private volatile boolean isClosed;

  /** The order in which faults end together: a change of the members needs a majority. */
  enum Phase {
    OTHERS,
    MEMBERS,
    MEMBERSHIP
  }

  private final class Active implements Fault {
    private final Phase phase;
    private final Set<TestMember> down;
    private final Runnable end;
    private final EventLog.@Nullable Event event;
    private final AtomicBoolean isOver = new AtomicBoolean();

    Active(Phase phase, Set<TestMember> down, Runnable end, EventLog.@Nullable Event event) {
      this.phase = phase;
      this.down = down;
      this.end = end;
      this.event = event;
    }

    @Override
    public void close() {
      if (isOver.compareAndSet(false, true)) {
        active.remove(this);
        try {
          end.run();
        } finally {
          if (event != null) {
            event.over();
          }
        }
      }
    }
  }

  /**
   * Adds a fault that has begun.
   *
   * @param down the members that do not run until it ends
   * @param event null if the members record it themselves
   */
  Fault add(
      Phase phase, Collection<TestMember> down, Runnable end, EventLog.@Nullable Event event) {
    Active fault = new Active(phase, Set.copyOf(down), end, event);
    active.add(fault);
    return fault;
  }

  /** Lets a member run again, unless another fault still prevents that. */
  void recover(TestMember member) {
    if (!isClosed && active.stream().noneMatch(fault -> fault.down.contains(member))) {
      member.recover();
    }
  }

  /** Runs an action, unless the cluster is about to stop. */
  void whileOpen(Runnable action) {
    if (!isClosed) {
      action.run();
    }
  }

  /** Ends all faults. */
  void heal() {
    Throwable first = null;
    for (Optional<Active> next = next(); next.isPresent(); next = next()) {
      try {
        next.get().close();
      } catch (RuntimeException | Error e) { // The end of a user's fault may assert something.
        if (first == null) {
          first = e;
        } else if (!e.equals(first)) {
          first.addSuppressed(e);
        }
      }
    }
    if (first instanceof Error error) {
      throw error;
    } else if (first != null) {
      throw (RuntimeException) first;
    }
  }

  /** Returns the oldest fault of the first phase: a nemesis is older than its faults. */
  private Optional<Active> next() {
    return active.stream().min(Comparator.comparing(fault -> fault.phase));
  }

  /** Ends all faults of a cluster that is about to stop: no member is restarted. */
  void close() {
    isClosed = true;
    heal();
  }
}
