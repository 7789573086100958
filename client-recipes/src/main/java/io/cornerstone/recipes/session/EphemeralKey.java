package io.cornerstone.recipes.session;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.internal.ephemeral.KeptKey;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import java.util.concurrent.CompletableFuture;

/**
 * A key of your choice that exists while this process lives. It is attached to the current session
 * of a {@link SessionKeeper}, and is created again after a lost session or a deletion.
 *
 * <pre>{@code
 * EphemeralKey status = EphemeralKey.start(sessions, "hosts/host-1", Bytes.of("starting"));
 * status.update(Bytes.of("ready")).join();
 * }</pre>
 *
 * <p>If the key exists with another lease or without one, it is left as it is. This object logs a
 * warning, and creates the key as soon as it is gone. So a restarted process gets its key when the
 * session of its predecessor has ended. The key is not a lock: nothing reports its loss. Use one
 * object per key and keeper. Thread-safe.
 */
public final class EphemeralKey implements AutoCloseable {
  private final KeptKey kept;

  private EphemeralKey(KeptKey kept) {
    this.kept = kept;
  }

  /**
   * Creates the key in the background, and keeps it until this object or the keeper is closed.
   * Retries while the cluster is unreachable or refuses the key.
   *
   * @param key not empty
   */
  public static EphemeralKey start(SessionKeeper sessions, String key, Bytes value) {
    return new EphemeralKey(
        KeptKey.startExact(
            requireNonNull(sessions, "sessions"),
            Bytes.of(Arguments.requireName(key)),
            requireNonNull(value, "value")));
  }

  /**
   * Completes when this process has the key for the first time. Is cancelled if this object is
   * closed before, and fails with {@link SessionExpiredException} if the keeper ends before.
   */
  public CompletableFuture<Void> created() {
    return kept.created();
  }

  /**
   * Changes the value, which the key keeps when it is created again. Completes when the cluster has
   * stored this value or a later one. Fails if the cluster refuses the change, or if this object or
   * the keeper is closed before.
   *
   * <p>After a value was refused as too large, the last stored one counts again. After any other
   * refusal, the new value is used when the key is created again.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> update(Bytes value) {
    return kept.update(requireNonNull(value, "value"));
  }

  /** Deletes the key if this process has it. Completes when the cluster has done so. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    return kept.closeAsync();
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    kept.close();
  }
}
