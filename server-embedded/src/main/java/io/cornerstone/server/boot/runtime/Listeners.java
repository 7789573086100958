package io.cornerstone.server.boot.runtime;

import io.cornerstone.client.Registration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The clients in this JVM that follow a change of their endpoints. Thread-safe. */
public final class Listeners {
  private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

  /** The listener must not block. */
  public Registration add(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  public void changed() {
    listeners.forEach(Runnable::run);
  }
}
