package io.cornerstone.recipes.internal.watch;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import java.util.List;
import java.util.Optional;

/**
 * Passes the confirmed writes of one process's registrations to its own views of the same service,
 * which would otherwise learn of them only from their watches. Thread-safe.
 */
public final class OwnWrites {
  @GuardedBy("this")
  private final SetMultimap<Bytes, Listener> byPrefix = LinkedHashMultimap.create();

  /** Its methods must not block, and must not run code of the user. */
  public interface Listener {
    /**
     * The cluster had this state of the key at the revision.
     *
     * @param value empty if the key is deleted
     */
    void onWritten(Bytes key, Optional<Bytes> value, long revision);

    /** The key's session has ended, so only the cluster knows whether the key still exists. */
    void onAbandoned(Bytes key);
  }

  public synchronized Registration listen(Bytes prefix, Listener listener) {
    byPrefix.put(prefix, listener);
    return () -> remove(prefix, listener);
  }

  private synchronized void remove(Bytes prefix, Listener listener) {
    byPrefix.remove(prefix, listener);
  }

  public synchronized List<Listener> listenersOf(Bytes prefix) {
    return List.copyOf(byPrefix.get(prefix));
  }
}
