package io.cornerstone.spring.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Finds out whether the cluster serves a client. */
public final class ClusterProbe {
  private ClusterProbe() {}

  /** Returns why a linearizable read fails; empty if it succeeds, or only lacks a permission. */
  public static Optional<EtcdException> failure(Client client, Duration timeout) {
    try {
      Waiting.join(client.kv().withTimeout(timeout).get("health"));
      return Optional.empty();
    } catch (CompletionException e) {
      if (e.getCause() instanceof EtcdException failure) {
        return Optional.of(failure).filter(cause -> cause.code() != StatusCode.PERMISSION_DENIED);
      }
      throw e;
    }
  }

  /**
   * Waits until the cluster serves the client.
   *
   * @throws SetupException if it does not in time, or refuses the client
   */
  public static void awaitCluster(Client client, Duration timeout, NoServerHint hint) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw SetupException.invalid("cornerstone.await-cluster", "it must be positive");
    }
    Optional<EtcdException> failure = failure(client, timeout);
    if (failure.isPresent()) {
      throw new SetupException(
          "The cluster did not serve this application within "
              + TimeLimits.millis(timeout)
              + " ms: "
              + failure.get().getMessage(),
          hint.addTo(
              "Check the cluster, cornerstone.endpoints and the credentials. Without cornerstone.await-cluster, the application starts and connects later.",
              failure.get()),
          failure.get());
    }
  }
}
