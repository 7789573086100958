package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.test.ApplicationInstances;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** No log line, error or answer of Actuator repeats the password in a URL. */
@WithCluster
@ExtendWith(OutputCaptureExtension.class)
class LoginInUrlIT {
  private static final String PASSWORD = "S3cretPw";
  private static final String LOGIN = "root:" + PASSWORD + "@";

  /** Nothing listens there. */
  private final String address = "127.0.0.1:" + Ports.free();

  @Configuration(proxyBeanMethods = false)
  static class Empty {}

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {
    @ScheduledJob(value = "export", onDemand = true)
    public void export() {}
  }

  static class OwnClient {
    @Bean
    Client client(Environment environment) {
      return Client.connect(environment.getRequiredProperty("own.endpoint"));
    }
  }

  /** Each property that takes a URL, with valid and malformed ones. */
  static Stream<Arguments> urls() {
    return Stream.of("endpoints", "embedded.client-url", "embedded.peer-url", "embedded.join")
        .flatMap(property ->
            Stream.of(
                    "http://root:%s@%s",
                    "https://root:%s@%s",
                    "root:%s@%s",
                    "ftp://root:%s@%s",
                    "http://root:a %s@%s",
                    "http://root:a/%s@%s",
                    "http://root:%s,a@%s",
                    "http://root:a@%s@%s")
                .map(form -> Arguments.of(property, form)));
  }

  @ParameterizedTest
  @MethodSource("urls")
  void aFailedStartHidesIt(String property, String form, TestNamespace keys, CapturedOutput log) {
    for (String needsCluster :
        List.of("cornerstone.await-cluster=50ms", "spring.config.import=cornerstone:config/")) {
      Throwable failure =
          catchThrowable(() ->
              Contexts.application(keys, Empty.class)
                  .run(
                      "--cornerstone." + property + "=" + form.formatted(PASSWORD, address),
                      "--cornerstone.embedded.enabled=" + property.startsWith("embedded"),
                      "--cornerstone.embedded.voters=1",
                      "--cornerstone.call-timeout=50ms",
                      "--" + needsCluster)
                  .close());

      assertThat(failure).hasStackTraceContaining("SetupException");
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        assertThat(cause.toString()).doesNotContain(PASSWORD);
      }
    }
    assertThat(log.getAll()).contains("APPLICATION FAILED TO START").doesNotContain(PASSWORD);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void actuatorHidesIt(boolean hasServer, TestNamespace keys, CapturedOutput log) throws Exception {
    String used = hasServer ? URI.create(keys.endpoints().get(0)).getAuthority() : address;
    try (var context =
        new SpringApplicationBuilder(Shop.class)
            .registerShutdownHook(false)
            .run(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.cloud.discovery.enabled=false",
                "--management.endpoints.web.exposure.include=*",
                "--management.endpoint.health.show-details=always",
                "--cornerstone.endpoints=http://" + LOGIN + used,
                "--cornerstone.key-prefix=" + keys.prefix(),
                "--cornerstone.call-timeout=" + (hasServer ? "30s" : "200ms"),
                "--cornerstone.close-timeout=200ms")) {
      String base = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
      assertThat(get(base + "/actuator/health")).contains(used).doesNotContain(PASSWORD);
      for (String endpoint : List.of("cornerstone", "configprops", "env")) {
        assertThat(get(base + "/actuator/" + endpoint))
            .containsAnyOf("export", "endpoints")
            .doesNotContain(PASSWORD);
      }
      Contexts.until(() -> hasServer || log.getAll().contains("no server has answered"));
    }
    assertThat(log.getAll()).doesNotContain(PASSWORD);
  }

  private static String get(String url) throws Exception {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }

  @Test
  void theRefusalOfAnotherClientHidesBothLogins(CapturedOutput log) {
    String own = "127.0.0.1:" + Ports.free();
    Contexts.bare()
        .withUserConfiguration(OwnClient.class)
        .withPropertyValues(
            "cornerstone.endpoints=" + LOGIN + address, "own.endpoint=" + LOGIN + own)
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains("[" + own + "]", "[" + address + "]")
                .doesNotContain(PASSWORD));

    assertThat(log.getAll()).doesNotContain(PASSWORD);
  }

  @Test
  @WithCluster
  void theWarningOfATestHidesIt(TestCluster cluster, CapturedOutput log) {
    try (var context =
        ApplicationInstances.start(
            cluster,
            OwnCoordinator.class,
            "spring.main.web-application-type=none",
            "own.endpoint=" + LOGIN + address)) {
      assertThat(log.getAll())
          .contains("does not use the cluster of the test, but [" + address + "]")
          .doesNotContain(PASSWORD);
    }
  }

  static class OwnCoordinator {
    @Bean
    Coordinator coordinator(Environment environment) {
      return Coordinator.connect(environment.getRequiredProperty("own.endpoint"));
    }
  }
}
