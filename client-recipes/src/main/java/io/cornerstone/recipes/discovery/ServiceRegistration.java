package io.cornerstone.recipes.discovery;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.ephemeral.KeptKey;
import java.util.concurrent.CompletableFuture;

/**
 * The registration of an instance. Closing it removes the instance.
 *
 * @param <T> the type of the description of an instance
 */
public final class ServiceRegistration<T> implements AutoCloseable {
  private final KeptKey key;
  private final Codec<T> codec;

  ServiceRegistration(KeptKey key, Codec<T> codec) {
    this.key = key;
    this.codec = codec;
  }

  /** Completes when the instance is registered for the first time. */
  public CompletableFuture<Void> registered() {
    return key.created();
  }

  /**
   * Changes the description of the instance, for example its load. Completes when the cluster has
   * stored this description or a later one. Fails if the cluster refuses the change, or if the
   * registration is closed before.
   *
   * <p>After a value was refused as too large, the last stored one counts again. After any other
   * refusal, the new value is used when the instance is registered again.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> update(T instance) {
    return key.update(codec.encode(instance));
  }

  /** Removes the instance. Completes when the cluster has done so. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    return key.closeAsync();
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    key.close();
  }
}
