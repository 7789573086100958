package io.cornerstone.recipes.internal.watch;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import java.util.ArrayList;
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

  /** The service {@code a} also has the instances of {@code a/b}. */
  public synchronized List<Listener> listenersOf(Bytes prefix) {
    String text = prefix.utf8();
    List<Listener> found = new ArrayList<>();
    for (int slash = text.indexOf('/'); slash >= 0; slash = text.indexOf('/', slash + 1)) {
      found.addAll(byPrefix.get(Bytes.of(text.substring(0, slash + 1))));
    }
    return found;
  }
}
