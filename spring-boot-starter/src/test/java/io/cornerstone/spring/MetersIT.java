package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.namespace.TestNamespace;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Boot binds the meters when all singletons exist, so usually after the client was created. */
@ExtendWith(OutputCaptureExtension.class)
class MetersIT {
  private final ApplicationContextRunner runner =
      Contexts.embedded()
          .withPropertyValues("cornerstone.await-cluster=30s", "cornerstone.session-ttl=60s");

  @Test
  void appliesTheFiltersOfACompositeRegistry(CapturedOutput log) {
    SimpleMeterRegistry exported = new SimpleMeterRegistry();
    CompositeMeterRegistry registry = new CompositeMeterRegistry().add(exported);
    registry
        .config()
        .commonTags("shop", "north")
        .meterFilter(MeterFilter.denyNameStartsWith("etcd.client.call.attempts"));
    runner.run(context -> {
      context.getBean("cornerstoneMeters", MeterBinder.class).bindTo(registry);
      context.getBean(Client.class).kv().withTimeout(Duration.ofSeconds(30)).get("a").join();
      context.getBean(Coordinator.class).lock("a").run(Duration.ofSeconds(30), hold -> {});
      Contexts.until(() -> exported.find("etcd.recipes.holds").timer() != null);
    });
    assertThat(exported.getMeters().stream().map(Meter::getId))
        .allMatch(id -> "north".equals(id.getTag("shop")))
        .extracting(Meter.Id::getName)
        .contains("etcd.client.calls", "etcd.client.leases")
        .doesNotContain("etcd.client.call.attempts");
    assertThat(log).doesNotContain("A MeterRegistry is being added");
  }

  @Test
  void countsWhatBeganBeforeTheRegistryWasBound() {
    MeterRegistry registry = new SimpleMeterRegistry();
    runner.run(context -> {
      CountDownLatch owned = new CountDownLatch(2);
      var partitions =
          context
              .getBean(Coordinator.class)
              .partitions(
                  "tenants",
                  2,
                  (partition, hold) -> {
                    owned.countDown();
                    new CountDownLatch(1).await();
                  });
      Contexts.until(() -> owned.getCount() == 0);

      context.getBean("cornerstoneMeters", MeterBinder.class).bindTo(registry);

      Contexts.until(() -> gauge(registry, "etcd.recipes.partitions.owned") == 2);
      assertThat(gauge(registry, "etcd.client.leases")).isEqualTo(1);
      Contexts.until(() -> gauge(registry, "etcd.client.watchers") > 0);
      partitions.close();
      Contexts.until(() -> gauge(registry, "etcd.recipes.partitions.owned") == 0);
    });
  }

  @Test
  void showsHoldsAndACampaignFromBeforeTheRegistryWasBound() {
    MeterRegistry registry = new SimpleMeterRegistry();
    try (TestNamespace keys = TestNamespace.open();
        Client other = keys.newClient()) {
      Contexts.on(keys)
          .run(context -> {
            Coordinator coordinator = context.getBean(Coordinator.class);
            Duration wait = Duration.ofSeconds(30);
            try (Coordinator rival = Coordinator.of(other)) {
              rival.lead("scheduler", hold -> new CountDownLatch(1).await()).awaitLeadership(wait);
              coordinator.lead("scheduler", hold -> new CountDownLatch(1).await());
              try (CoordinatedHold _ = coordinator.lock("report").acquire(wait)) {
                context.getBean("cornerstoneMeters", MeterBinder.class).bindTo(registry);

                Contexts.until(() -> gauge(registry, "etcd.recipes.held.oldest.age") > 0);
                assertThat(gauge(registry, "etcd.recipes.held")).isOne();
                Contexts.until(() -> registry.find("etcd.recipes.leading").gauge() != null);
                assertThat(gauge(registry, "etcd.recipes.leading")).isZero();
              }
            }
            Contexts.until(() -> gauge(registry, "etcd.recipes.leading") == 1);
            assertThat(gauge(registry, "etcd.recipes.held")).isZero();
          });
    }
  }

  private static double gauge(MeterRegistry registry, String name) {
    return registry.find(name).gauges().stream().mapToDouble(gauge -> gauge.value()).sum();
  }
}
