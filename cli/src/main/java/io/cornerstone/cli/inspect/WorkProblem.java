package io.cornerstone.cli.inspect;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A reason why the work of a queue or of timers does not get done, although it has handlers. Pure.
 *
 * @param since the time from which the state is counted; empty if no key tells it
 * @param items the ids of the items that it is about, or the keys of the timers
 * @param instances the names of the processes that run them; of all busy ones for overdue work
 */
public record WorkProblem(
    Kind kind, Optional<Instant> since, List<String> items, List<String> instances) {
  private static final int NAMES_MAX = 5;

  /** What is wrong. */
  public enum Kind {
    /** A handler still runs after its timeout. */
    STUCK,
    /** Work has waited for too long. */
    OVERDUE,
    /** The run of a timer lasts beyond the next due time of that timer. */
    OVERRUNNING,
    /** Several processes in a row have died while they ran the same work. */
    SUSPECT
  }

  /** The instances to look at, or else the items, for a row in a list; may be empty. */
  public String brief() {
    if (kind == Kind.SUSPECT) {
      return names(items);
    }
    return instances.isEmpty() ? "no handler is busy" : "busy: " + names(instances);
  }

  /** Sentences for an operator: what has happened, and what to do. */
  public String explanation() {
    String run = "The handler for " + names(items) + " on " + names(instances);
    String restart = instances.size() == 1 ? "restart that instance" : "restart those instances";
    return switch (kind) {
      case STUCK ->
          "%s has timed out, but has not returned. The log has its stack. To end it, %s."
              .formatted(run, restart);
      case OVERDUE ->
          instances.isEmpty()
              ? "Work waits, but no handler is busy. The instances may have stopped their handlers,"
                  + " or their clocks may be behind."
              : ("Work waits while the handlers on %s are busy. If they keep the same work, they"
                      + " hang: %s, and that work runs again. Give the handler a timeout, if it has none."
                      + " If their work changes, they are too slow: add handlers.")
                  .formatted(names(instances), restart);
      case OVERRUNNING ->
          "%s still runs, so the next run of that timer waits. If it hangs, %s."
              .formatted(run, restart);
      case SUSPECT ->
          ("The last processes that ran %s have died or lost their sessions. It may be the cause."
                  + " Cancel it, or let it use up its attempts and become a dead letter.")
              .formatted(names(items));
    };
  }

  private static String names(List<String> all) {
    int rest = all.size() - NAMES_MAX;
    return String.join(", ", all.subList(0, Math.min(NAMES_MAX, all.size())))
        + (rest > 0 ? " and " + rest + " more" : "");
  }
}
