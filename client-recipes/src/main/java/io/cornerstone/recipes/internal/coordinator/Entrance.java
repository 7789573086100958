package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.Hold;
import java.util.Optional;
import java.util.concurrent.TimeoutException;

/** Acquires a lock or permits for the calling thread. */
public interface Entrance {
  /** One acquisition. The thread that has made it closes the release once. */
  record Entry(Hold hold, Activity activity, Registration release) {}

  /** Waits for an acquisition; the timeout names a holder. */
  Entry enter(Deadline deadline) throws InterruptedException, TimeoutException;

  /** Acquires only if that needs no wait. */
  Optional<Entry> tryEnter() throws InterruptedException, TimeoutException;
}
