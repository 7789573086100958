package io.cornerstone.recipes.lock.internal.thread;

import static java.util.function.Predicate.not;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.internal.contention.WaitNotes;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.lock.internal.thread.ThreadHabits.Tracker;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Knows which locks each thread holds with one session, and writes that into the cluster while such
 * a thread waits for another lock. Requests for several names give way to it. {@link ThreadHabits}
 * decides whether a hold from {@code acquire} counts. Thread-safe.
 */
public final class NestedWaits {
  /** A lock that is free is usually acquired sooner, and then costs no note. */
  private static final Duration DELAY = Duration.ofMillis(10);

  /**
   * Below the usual timeouts, since a request for several names that times out ends the stall
   * before it is noticed. A worker that keeps a hold for longer is mistaken for a nesting.
   */
  private static final Duration STALL = Duration.ofMillis(500);

  private static final int HELD_MAX = 100;

  private final Session session;

  private final SetMultimap<Thread, Held> holds =
      Multimaps.synchronizedSetMultimap(LinkedHashMultimap.create());

  private record Held(List<String> names, Tracker tracker) {}

  private NestedWaits(Session session) {
    this.session = session;
  }

  public static NestedWaits of(Session session) {
    return SessionAccess.get()
        .attachment(session, NestedWaits.class, () -> new NestedWaits(session));
  }

  /** Reports that the calling thread holds locks, until any thread closes the result. */
  public Registration hold(List<String> names, Tracker tracker) {
    Thread thread = Thread.currentThread();
    Held held = new Held(names, tracker);
    holds.put(thread, held);
    return () -> holds.remove(thread, held);
  }

  /** Reports that the calling thread waits for locks, until it closes the result. */
  public Registration await(List<String> names) {
    Thread thread = Thread.currentThread();
    List<Held> outer = holdsOf(thread);
    if (outer.isEmpty()) {
      return () -> {};
    }
    List<Registration> parts = new ArrayList<>();
    for (Held held : outer) {
      if (!held.names().containsAll(names)) {
        parts.add(held.tracker().beginNestedWait());
      }
    }
    Wait wait = new Wait(thread, names);
    parts.add(Environment.of(session.client()).after(DELAY, wait::onDelay));
    parts.add(wait);
    return () -> parts.forEach(Registration::close);
  }

  /** The note of one wait. */
  private final class Wait implements Registration {
    private final Thread thread;
    private final List<String> names;
    private final Slot stallTimer = new Slot();
    private final Slot note = new Slot();

    Wait(Thread thread, List<String> names) {
      this.thread = thread;
      this.names = names;
    }

    void onDelay() {
      if (hasHold(Tracker::isNoted)) {
        write();
      }
      if (hasHold(not(Tracker::isNoted))) {
        stallTimer.put(Environment.of(session.client()).after(STALL, this::onStall));
      }
    }

    private void onStall() {
      if (hasHold(Tracker::onStall)) {
        write();
      }
    }

    private boolean hasHold(Predicate<Tracker> test) {
      return holdsOf(thread).stream().map(Held::tracker).anyMatch(test);
    }

    private void write() {
      note.put(WaitNotes.write(session, names, noteOf(thread, names)));
    }

    @Override
    public void close() {
      stallTimer.close();
      note.close();
    }
  }

  /** A thread that waits for a lock that it has acquired has left the release to another thread. */
  private WaitNote noteOf(Thread thread, List<String> awaited) {
    Stream<String> names =
        holdsOf(thread).stream()
            .filter(held -> held.tracker().isNoted())
            .flatMap(held -> held.names().stream());
    return new WaitNote(names.filter(not(awaited::contains)).limit(HELD_MAX).toList(), 0);
  }

  private List<Held> holdsOf(Thread thread) {
    synchronized (holds) {
      return List.copyOf(holds.get(thread));
    }
  }
}
