package demo;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;

/** Runs the tests of the cluster in a Spring Boot application with actuator and Prometheus. */
@SpringBootTest(
    classes = BootTest.Application.class,
    properties = "management.prometheus.metrics.export.enabled=true")
public class BootTest extends ClusterTest {
  @Autowired private PrometheusMeterRegistry registry;

  public static void main(String[] arguments) {
    run(BootTest.class);
  }

  @Test
  void exportsTheMetricsOfTheClient(Client client) {
    client.observe(new MicrometerObserver(registry));
    Locking.lock(client);
    assertTrue(registry.scrape().contains("etcd_client_calls_seconds_count"));
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
