package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import io.cornerstone.testkit.cluster.Faults;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;

/** The properties are those of another environment, and must have no effect. */
@SpringBootTest(
    classes = TestClusterAnnotationIT.Shop.class,
    webEnvironment = SpringBootTest.WebEnvironment.NONE,
    properties = {
      "cornerstone.username=anna",
      "cornerstone.ssl.bundle=production",
      "cornerstone.embedded.enabled=true"
    })
@AutoConfigureTestCluster(keys = "limits/orders=a=3")
class TestClusterAnnotationIT {
  private static final Set<Coordinator> SEEN = ConcurrentHashMap.newKeySet();

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(CornerstoneAutoConfiguration.class)
  static class Shop {}

  @RepeatedTest(2)
  void sharesKeysAndTheCachedContextWithTheApplication(
      @Autowired Coordinator coordinator, @Autowired Client client) throws InterruptedException {
    assertThat(coordinator.config("limits/orders", Codec.UTF8, "").get()).isEqualTo("a=3");
    assertThat(client.kv().get(KeyRange.prefix("")).join().kvs()).hasSize(1);
    assertThat(client.config().keyPrefix()).startsWith("cornerstone-test/");
    SEEN.add(coordinator);
    assertThat(SEEN).hasSize(1);
  }

  @Nested
  @AutoConfigureTestCluster(faults = true)
  class WithFaults {
    @RepeatedTest(2)
    void endsTheFaultsOfEachTest(
        @Autowired TestCluster cluster, @Autowired Faults faults, @Autowired Client client) {
      client.kv().withTimeout(Duration.ofSeconds(30)).put("a", "b").join();
      var _ = faults.clients(cluster.member(0)).cut();
      assertThatThrownBy(() -> client.kv().withTimeout(Duration.ofMillis(100)).get("a").join())
          .hasCauseInstanceOf(EtcdException.class);
    }
  }
}
