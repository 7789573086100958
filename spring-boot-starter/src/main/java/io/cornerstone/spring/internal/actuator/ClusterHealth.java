package io.cornerstone.spring.internal.actuator;

import io.cornerstone.client.Client;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.internal.ClusterProbe;
import io.cornerstone.spring.internal.NoServerHint;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/** Up while the cluster answers a linearizable read, which needs a majority of its members. */
public final class ClusterHealth implements HealthIndicator {
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final Supplier<Coordinator> connected;
  private final NoServerHint hint;
  private final AtomicBoolean isFirst = new AtomicBoolean(true);

  /** Null until a check has ended. */
  private volatile @Nullable Read lastRead;

  private record Read(Optional<EtcdException> failure, long endNanos) {}

  ClusterHealth(Supplier<Coordinator> connected, NoServerHint hint) {
    this.connected = connected;
    this.hint = hint;
  }

  /** The first check may be the first use of the client, and also has to connect. */
  @Override
  public Health health() {
    Coordinator coordinator = connected.get();
    Map<String, Object> details = new LinkedHashMap<>();
    Duration timeout =
        isFirst.getAndSet(false) ? coordinator.client().config().callTimeout() : TIMEOUT;
    try {
      Read read = new Read(ClusterProbe.failure(coordinator.client(), timeout), System.nanoTime());
      lastRead = read;
      read.failure()
          .ifPresent(failure -> {
            details.put("error", String.valueOf(failure.getMessage()));
            hint.after(failure).ifPresent(text -> details.put("hint", text));
          });
      details.put(
          "connected",
          Waiting.join(coordinator.client().diagnose()).endpoints().stream()
              .filter(Diagnosis.Endpoint::isConnected)
              .map(Diagnosis.Endpoint::address)
              .toList());
    } catch (CompletionException e) { // The client is closed.
      details.putIfAbsent("error", String.valueOf(e.getMessage()));
    }
    details.put("session", coordinator.sessions().current().isPresent());
    return (details.containsKey("error") ? Health.down() : Health.up())
        .withDetails(details)
        .build();
  }

  /**
   * Returns why the cluster is down, for a further indicator that needs it. Boot may ask its
   * indicators one after the other. So if a check has just failed, this does not wait again.
   */
  public Optional<EtcdException> failure(Client client) {
    Read last = lastRead;
    if (last == null) {
      return ClusterProbe.failure(client, client.config().callTimeout());
    }
    boolean hasJustFailed =
        last.failure().isPresent() && System.nanoTime() - last.endNanos() < TIMEOUT.toNanos();
    return hasJustFailed ? last.failure() : ClusterProbe.failure(client, TIMEOUT);
  }
}
