package io.cornerstone.recipes.internal.contention;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Registration;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The numbers of permits that were set at run time, by the name of the semaphore. All sessions of a
 * coordinator share one object, which never forgets a name. Thread-safe.
 */
public final class PermitLimits {
  private final Map<String, Integer> byName = new ConcurrentHashMap<>();

  @GuardedBy("this")
  private final SetMultimap<String, Runnable> listeners = LinkedHashMultimap.create();

  private PermitLimits() {}

  /** The first call must come before any use of the keeper's sessions, so that they inherit it. */
  public static PermitLimits of(SessionKeeper sessions) {
    return SessionAccess.get().attachment(sessions, PermitLimits.class, PermitLimits::new);
  }

  /** For a session without a coordinator, the result stays empty. */
  public static PermitLimits of(Session session) {
    return SessionAccess.get().attachment(session, PermitLimits.class, PermitLimits::new);
  }

  public boolean isSet(String name) {
    return byName.containsKey(name);
  }

  /** Returns the number that was set last, or else the one that the caller was created with. */
  public int get(String name, int initial) {
    return byName.getOrDefault(name, initial);
  }

  /** Stores a number, and then runs the listeners of the name if that was a change. */
  public void set(String name, int permits) {
    Integer before = byName.put(name, permits);
    if (before == null || before != permits) {
      listenersOf(name).forEach(Runnable::run);
    }
  }

  private synchronized List<Runnable> listenersOf(String name) {
    return List.copyOf(listeners.get(name));
  }

  /** The listener runs on the thread that sets the number, so it must not block. */
  public synchronized Registration onChange(String name, Runnable listener) {
    listeners.put(name, listener);
    return () -> remove(name, listener);
  }

  private synchronized void remove(String name, Runnable listener) {
    listeners.remove(name, listener);
  }
}
