package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.concurrent.CompletableFuture;

/**
 * A latch for any number of processes: waits until a given number of events have been reported.
 *
 * <pre>{@code
 * CountDown imports = new CountDown(client, "latches/imports");
 * imports.start(3).join();     // Once.
 * imports.countDown().join();  // In three workers.
 * imports.await().join();      // Anywhere.
 * }</pre>
 *
 * <p>The remaining number is stored as decimal text in the key with this name. Thread-safe.
 */
public final class CountDown {
  private static final Log LOG = Log.of(CountDown.class);

  private final Client client;
  private final Bytes key;
  private final SharedValue<Long> value;

  /**
   * Creates a latch object. Sends no request.
   *
   * @param name what the processes agree on; not empty
   */
  public CountDown(Client client, String name) {
    this.client = requireNonNull(client, "client");
    this.key = Bytes.of(Arguments.requireName(name));
    this.value = new SharedValue<>(client, name, new StoredNumber(name));
  }

  /**
   * Sets the number of events to wait for. Only the first call has an effect.
   *
   * @return the number of remaining events
   */
  public CompletableFuture<Long> start(long events) {
    Arguments.requirePositive(events, "events");
    return value.update(missing -> missing.orElse(events));
  }

  /**
   * Reports one event. Has no effect if no event remains. Fails with {@link IllegalStateException}
   * if the latch was not started, and with {@link io.cornerstone.client.IndeterminateException} if
   * it is unknown whether the event was counted.
   *
   * @return the number of remaining events
   */
  public CompletableFuture<Long> countDown() {
    return value.update(missing ->
        Math.max(
            0,
            missing.orElseThrow(() -> new IllegalStateException("the latch was not started")) - 1));
  }

  /**
   * Completes when no event remains. If the latch has not been started, it waits for that, too.
   * Continues to wait after lost connections. To stop waiting, cancel the future or use {@link
   * CompletableFuture#orTimeout}.
   */
  public CompletableFuture<Void> await() {
    return RangeFollower.await(
        client,
        KeyRange.single(key),
        keys -> {
          var kv = keys.get(key);
          return kv != null && isZero(kv.value());
        });
  }

  private boolean isZero(Bytes stored) {
    try {
      return Codec.DECIMAL.decode(stored) == 0;
    } catch (RuntimeException e) {
      LOG.warn("the value of latch {} is not a number; the wait continues", key);
      return false;
    }
  }

  /**
   * Removes the latch, so that its name can be used again. Processes that wait for it continue to
   * wait.
   */
  public CompletableFuture<Void> remove() {
    return value.clear();
  }
}
