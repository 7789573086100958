package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Asks over HTTP, as a monitor does. */
@SpringBootTest(
    classes = ActuatorIT.Shop.class,
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "server.address=127.0.0.1",
      "spring.application.name=shop",
      "spring.cloud.discovery.enabled=false",
      "management.endpoints.web.exposure.include=*",
      "management.endpoint.health.show-details=always",
      "management.endpoint.health.probes.enabled=true"
    })
@AutoConfigureTestCluster(faults = true)
class ActuatorIT {
  private final HttpClient http = HttpClient.newHttpClient();
  private final String base;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {}

  ActuatorIT(@Autowired Environment environment) {
    base = "http://127.0.0.1:" + environment.getProperty("local.server.port") + "/actuator/";
  }

  private HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create(base + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void isDownButAliveWithoutTheCluster(@Autowired TestCluster cluster) throws Exception {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> {
          HttpResponse<String> health = get("health/cornerstone");
          assertThat(health.statusCode()).isEqualTo(200);
          assertThat(health.body()).contains("\"UP\"", cluster.endpoints().get(0));
        });

    var _ = cluster.faults().clients(cluster.member(0)).cut();
    assertThat(get("health/cornerstone").body())
        .contains("\"DOWN\"", "\"error\"")
        .doesNotContain("embedded");
    assertThat(get("health/liveness").statusCode()).isEqualTo(200);
    assertThat(get("health/readiness").statusCode()).isEqualTo(200);
  }

  private void awaitBody(String path, String pattern) {
    await()
        .atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(get(path).body()).containsPattern(pattern));
  }

  @Test
  void listsWhatTheInstanceHoldsAndLeads(@Autowired Coordinator coordinator) throws Exception {
    try (LeaderTask task = coordinator.lead("stock", hold -> new CountDownLatch(1).await())) {
      coordinator
          .lock("report")
          .run(
              Duration.ofSeconds(30),
              hold -> awaitBody("cornerstone", "holds[^]]*report.*leads[^]]*stock"));
    }
    awaitBody("cornerstone", "holds\":\\[],\"leads(?!.*stock)");
    awaitBody("metrics/etcd.recipes.holds", "report");
  }

  @Test
  void hasTheMetersOfTheClient(@Autowired Client client) {
    client.kv().withTimeout(Duration.ofSeconds(30)).put("a", "b").join();
    awaitBody("metrics/etcd.client.calls", "Put");
    awaitBody("metrics/etcd.client.leases", "\"value\":1\\.0");
  }
}
