package io.cornerstone.spring;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.cloud.CornerstoneDiscoveryAutoConfiguration;
import io.cornerstone.spring.integration.CornerstoneIntegrationAutoConfiguration;
import io.cornerstone.spring.shedlock.CornerstoneShedLockAutoConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.integration.metadata.ConcurrentMetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/** The properties that move the keys of an adapter, or replace what it finds out by itself. */
class AdapterPromisesIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  @Test
  void shedLockUsesItsPrefix() {
    cluster
        .runner(CornerstoneShedLockAutoConfiguration.class)
        .withPropertyValues("cornerstone.shedlock.prefix=jobs/")
        .run(context -> {
          var report =
              new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO);
          SimpleLock lock = context.getBean(LockProvider.class).lock(report).orElseThrow();
          assertThat(cluster.under("jobs/report")).hasSize(1);
          lock.unlock();
        });
  }

  @Test
  void locksLeadersAndMetadataUseTheirPrefixes() {
    cluster
        .runner(CornerstoneIntegrationAutoConfiguration.class)
        .withPropertyValues(
            "spring.application.name=shop",
            "cornerstone.integration.locks.prefix=a/",
            "cornerstone.integration.leader.prefix=b/",
            "cornerstone.integration.metadata.prefix=c/")
        .run(context -> {
          Lock lock = context.getBean(LockRegistry.class).obtain("key");
          lock.lock();
          try {
            assertThat(cluster.under("a/key/")).hasSize(1);
          } finally {
            lock.unlock();
          }
          eventually(() -> !cluster.under("b/").isEmpty());
          assertThat(cluster.under("leaders/")).isEmpty();
          context.getBean(ConcurrentMetadataStore.class).put("key", "value");
          assertThat(cluster.under("c/key"))
              .singleElement()
              .matches(entry -> entry.lease().isNone());
        });
  }

  @Test
  void thePropertiesOfDiscoveryWinOverThoseOfTheServer() {
    cluster
        .runner(CornerstoneDiscoveryAutoConfiguration.class)
        .withPropertyValues(
            "spring.application.name=shop",
            "server.address=127.0.0.1",
            "local.server.port=8080",
            "cornerstone.discovery.drain-delay=0",
            "cornerstone.discovery.prefix=apps/",
            "cornerstone.discovery.service-name=orders",
            "cornerstone.discovery.host=localhost",
            "cornerstone.discovery.port=8443",
            "cornerstone.discovery.secure=true")
        .run(context -> {
          DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
          eventually(() -> !discovery.getInstances("orders").isEmpty());
          ServiceInstance found = discovery.getInstances("orders").get(0);
          assertThat(found.getUri()).hasToString("https://localhost:8443");
          assertThat(found.getInstanceId()).isEqualTo("localhost:8443");
          assertThat(discovery.getServices()).containsExactly("orders");
          assertThat(cluster.under("apps/orders/")).hasSize(1);
        });
  }
}
