package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.contention.Predecessors.Request;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides the next step of a contender in one queue, from what it knows of its {@link
 * Predecessors}. Pure; {@link QueuePosition} takes the steps.
 *
 * <p>A contender that is <i>far</i> from the front watches a few single keys, and reads again when
 * one changes. One that is <i>near</i> watches all deletions in the queue. These arrive in order
 * and include its own key, so it needs no read once it knows all predecessors. No wait depends on
 * an action of another process, which may be dead.
 */
final class PositionRule {
  /**
   * The most keys that one contender watches one by one. Each costs a watcher, so a contender that
   * would need more watches all deletions in the queue.
   */
  private static final int WATCHES_MAX = 16;

  /** A watch of one key costs about as many messages as this number of events. */
  private static final int EVENTS_PER_WATCH = 4;

  enum Next {
    /** The predecessors leave room. */
    ADMIT,
    /** They leave none: watch what {@link #watch} selects. */
    WAIT,
    /** The events change nothing. */
    STAY,
    /** The reading has not shown enough: continue it. */
    READ_ON,
    /** What is known may be out of date: begin a new reading. */
    START_OVER,
    /** Start over after a pause, since a change is unlikely but possible. */
    START_OVER_SOON,
    /**
     * Watch all deletions, and then start over. A waiter for a lock does so one turn before its
     * own. So its read overlaps with that turn, and the hand-over takes one round trip: the
     * release, and its event.
     */
    MOVE_UP
  }

  /**
   * What a waiting contender watches.
   *
   * @param ranges the whole queue, or single keys
   */
  record Watch(List<KeyRange> ranges, boolean hasPuts, boolean hasPrevKvs) {}

  /** How the rivals make room. */
  private enum Kind {
    /** There is one permit, and it is free when all rivals are deleted. */
    LOCK,
    /** There is one permit, and a rival can also give way by changing its value. */
    BY_VALUE,
    /** There are several permits. */
    PERMITS;

    static Kind of(Request request) {
      if (request.isExclusive()) {
        return LOCK;
      }
      return request.queue().permits() == 1 ? BY_VALUE : PERMITS;
    }
  }

  private PositionRule() {}

  static Next afterRead(Predecessors known) {
    if (!known.isDecided()) {
      return Next.READ_ON;
    }
    return known.areFewEnough() ? Next.ADMIT : Next.WAIT;
  }

  /**
   * Decides after events of the whole queue, and admits only if the room is certain.
   *
   * @param isCertain the result of {@link Predecessors#follow}
   */
  static Next whenNear(Predecessors known, boolean isCertain, boolean isSessionAlive) {
    if (isCertain && !known.areFewEnough()) {
      return Next.STAY;
    }
    return isCertain && known.areAllKnown() && isSessionAlive ? Next.ADMIT : Next.START_OVER;
  }

  /** Decides after the update of a single key. */
  static Next whenFar(Predecessors known, Update update) {
    if (update.events().stream().anyMatch(change -> change.modRevision() > known.readAt())) {
      return looksAhead(known) ? Next.MOVE_UP : Next.START_OVER;
    }
    // The watcher cannot tell what has happened in this many revisions after the read.
    long missed = update.after() - known.readAt();
    if (missed > calmRevisions(known)) {
      return Next.START_OVER;
    }
    return missed > 0 ? Next.START_OVER_SOON : Next.STAY;
  }

  /**
   * Returns for how many revisions the watched keys are unlikely to change. The rivals before them
   * usually leave first, and each needs a revision for that.
   */
  private static long calmRevisions(Predecessors known) {
    return switch (Kind.of(known.request())) {
      case LOCK, BY_VALUE -> known.list().possibleRivals() - (looksAhead(known) ? 2 : 1);
      case PERMITS -> 0;
    };
  }

  /**
   * Selects what to watch. A rival also leaves if someone overwrites its key without the lease.
   * That is rare, and puts would double the events, so mostly only a long wait includes them.
   *
   * @param isOfSameProcess whether a key belongs to this process, which cannot die separately
   */
  static Watch watch(Predecessors known, boolean isLongWait, Predicate<KeyValue> isOfSameProcess) {
    List<KeyRange> wholeQueue = List.of(known.request().queue().rivals());
    if (known.isCounted()) { // It needs the deleted key to tell a predecessor from a successor.
      return new Watch(wholeQueue, isLongWait, true);
    }
    Kind kind = Kind.of(known.request());
    List<KeyValue> keys =
        switch (kind) {
          // In a long wait, puts in the whole range may be data.
          case LOCK -> known.areAllKnown() && !isLongWait ? List.of() : List.of(oneRival(known));
          case BY_VALUE -> List.of(oneRival(known));
          case PERMITS -> rivalsForPermits(known, isOfSameProcess);
        };
    if (keys.isEmpty()) {
      return new Watch(wholeQueue, isLongWait, false);
    }
    // A waiter for permits writes its key when it is admitted, and a writer when it gives way.
    boolean doPutsMatter = kind != Kind.LOCK;
    return new Watch(
        keys.stream().map(kv -> KeyRange.single(kv.key())).toList(),
        isLongWait || doPutsMatter,
        false);
  }

  /**
   * The rival that a blocked contender for one permit waits for. If possible, that is the second
   * one before it, so that the contender can read the queue while the first one holds the lock.
   */
  private static KeyValue oneRival(Predecessors known) {
    return known.list().rivals().stream().skip(looksAhead(known) ? 1 : 0).findFirst().orElseThrow();
  }

  /** Whether another rival has its turn between {@link #oneRival} and the contender. */
  private static boolean looksAhead(Predecessors known) {
    return known.request().isExclusive() && known.list().rivals().size() > 1;
  }

  /**
   * The rivals of which one must change before a waiter for permits can be admitted. Empty if it is
   * cheaper or faster to watch all deletions in the queue.
   */
  private static List<KeyValue> rivalsForPermits(
      Predecessors known, Predicate<KeyValue> isOfSameProcess) {
    QueueRule queue = known.request().queue();
    int room = known.request().room();
    List<KeyValue> rivals = List.copyOf(known.list().rivals());
    // A rival with another number of permits may hold already, or be admitted after this contender.
    boolean isBehindWaiter =
        rivals.size() > queue.permits() && rivals.get(0).value().equals(queue.value());
    if (isBehindWaiter && isOfSameProcess.test(rivals.get(0))) {
      return rivals.subList(0, 1); // It waits, and writes its key again when it is admitted.
    }
    // The contender is blocked as long as more than `room` rivals exist, so one of any room + 1
    // rivals has to leave. With 3 permits, a contender for one of them that is far from the front
    // watches the 3 nearest rivals.
    int watches = room + 1;
    boolean isFar =
        !known.areAllKnown()
            && known.list().scan().otherKeys() - room > (long) EVENTS_PER_WATCH * watches
            && rivals.stream().allMatch(rival -> rival.version() == 1);
    return isFar && watches <= WATCHES_MAX ? rivals.subList(0, watches) : List.of();
  }
}
