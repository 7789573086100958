package io.cornerstone.manual;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.cornerstone.client.observe.opentelemetry.OpenTelemetryObserver;
import io.micrometer.core.instrument.Tag;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The code of {@code docs/reference/observe.md}. */
@SuppressWarnings("UnusedVariable")
abstract class ObservePage extends Surroundings {
  void example() throws Exception {
    client.observe(
        new MicrometerObserver(
            registry, Tag.of("cluster", "orders"))); // io.micrometer:micrometer-core
    client.observe(new OpenTelemetryObserver(openTelemetry)); // io.opentelemetry:opentelemetry-api
  }

  CompletableFuture<Boolean> isHealthy(Client client) {
    return client
        .kv()
        .withTimeout(Duration.ofSeconds(1))
        .get("health")
        .handle((found, failure) -> failure == null);
  }
}
