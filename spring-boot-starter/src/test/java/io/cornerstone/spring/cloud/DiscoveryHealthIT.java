package io.cornerstone.spring.cloud;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.EtcdException;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.AdapterCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/** The health endpoint of an application with Spring Cloud during an outage of the cluster. */
@ExtendWith(OutputCaptureExtension.class)
class DiscoveryHealthIT {
  private static final String DISCOVERY = "/discoveryComposite/discoveryClient";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private final HttpClient http = HttpClient.newHttpClient();
  private String endpoint = "";

  @Test
  void allIndicatorsTogetherWaitForOneSecond(CapturedOutput log) throws Exception {
    ApplicationContext context = start("cornerstone.call-timeout=3s");
    eventually(() -> health(DISCOVERY).contains("\"services\":[\"orders\"]"));
    cluster.dropAnswers();

    assertDownAfterOneSecond("");
    assertThatThrownBy(context.getBean(DiscoveryClient.class)::getServices)
        .isInstanceOf(EtcdException.class);
    // No check of the cluster has just gone before this one, as in a group or under WebFlux.
    assertDownAfterOneSecond(DISCOVERY);
    assertThat(log.getAll()).doesNotContain("ERROR");

    cluster.beginOutage(); // The connection has lost bytes, so it must end.
    cluster.endOutage();
    eventually(() -> has(DISCOVERY, "UP"));
  }

  @ParameterizedTest
  @CsvSource({"watch-services=true, UP", "register=false, UNKNOWN"})
  void anIndicatorThatDoesNotAskTheClusterKeepsItsStatus(String property, String status)
      throws Exception {
    start("cornerstone.discovery." + property);
    eventually(() -> has(DISCOVERY, status));
    cluster.beginOutage();

    assertThat(has("", "DOWN")).isTrue();
    assertThat(has(DISCOVERY, status)).isTrue();
  }

  @Test
  void ofTwoCoordinatorsTheOneWithThatNameCounts() {
    start(TwoCoordinators.class, "cornerstone.discovery.register=true");
    eventually(() -> has(DISCOVERY, "UP"));
    cluster.beginOutage();
    eventually(() -> has(DISCOVERY, "DOWN"));
  }

  private ApplicationContext start(String property) {
    return start(Application.class, property);
  }

  private ApplicationContext start(Class<?> application, String property) {
    String[] arguments =
        cluster
            .properties(
                property,
                "spring.application.name=orders",
                "spring.main.banner-mode=off",
                "spring.main.lazy-initialization=true",
                "management.endpoint.health.show-details=always",
                "server.address=127.0.0.1",
                "server.port=0")
            .stream()
            .map(each -> "--" + each)
            .toArray(String[]::new);
    ApplicationContext context = cluster.closing(SpringApplication.run(application, arguments));
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    endpoint = "http://127.0.0.1:" + port + "/actuator/health";
    eventually(() -> has("", "UP"));
    return context;
  }

  private void assertDownAfterOneSecond(String path) throws Exception {
    long start = System.nanoTime();
    assertThat(has(path, "DOWN")).isTrue();
    assertThat(Duration.ofNanos(System.nanoTime() - start))
        .isBetween(Duration.ofMillis(900), Duration.ofMillis(1999));
  }

  private boolean has(String path, String status) throws Exception {
    return status.equals(JsonParserFactory.getJsonParser().parseMap(health(path)).get("status"));
  }

  private String health(String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(endpoint + path)).build();
    return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  @EnableAutoConfiguration
  static class Application {}

  @EnableAutoConfiguration
  static class TwoCoordinators {
    @Bean
    Coordinator other(@Value("${cornerstone.endpoints}") String endpoint) {
      return Coordinator.connect(endpoint);
    }

    @Bean
    Coordinator coordinator(@Value("${cornerstone.endpoints}") String endpoint) {
      return Coordinator.connect(endpoint);
    }
  }
}
