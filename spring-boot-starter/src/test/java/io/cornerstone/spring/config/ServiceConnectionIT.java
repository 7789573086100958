package io.cornerstone.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import io.cornerstone.testkit.host.Ports;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.testcontainers.containers.GenericContainer;

/** Boot's support for Testcontainers is real here. The container is a stand-in for the cluster. */
class ServiceConnectionIT {
  private static final StandIn CONTAINER = new StandIn();

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  /** Needs no engine, and maps the client port to the cluster of the test. */
  private static final class StandIn extends GenericContainer<StandIn> {
    String image = "cornerstone";
    String endpoint = "";

    StandIn() {
      super("stand-in:1");
    }

    @Override
    public String getDockerImageName() {
      return image;
    }

    @Override
    public void start() {}

    @Override
    public void stop() {}

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public String getHost() {
      return address().getHost();
    }

    @Override
    public Integer getMappedPort(int port) {
      assertThat(port).isEqualTo(2379);
      return address().getPort();
    }

    private URI address() {
      return URI.create(endpoint.contains("//") ? endpoint : "//" + endpoint);
    }

    @Override
    public String toString() {
      return image;
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration({
    ServiceConnectionAutoConfiguration.class,
    CornerstoneAutoConfiguration.class,
    CornerstoneConfigAutoConfiguration.class
  })
  static class Application {}

  @SpringBootTest(
      classes = Application.class,
      properties = {
        "spring.main.web-application-type=none",
        "spring.main.banner-mode=off",
        "spring.config.import=cornerstone:config/shop/"
      })
  @ContextConfiguration(initializers = OtherEndpoints.class)
  static class WithField {
    @ServiceConnection static final GenericContainer<?> FIELD = CONTAINER;
  }

  /** The application's own properties name another cluster, which does not answer. */
  static class OtherEndpoints
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    static String prefix = "";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
      TestPropertyValues.of(
              "cornerstone.endpoints=127.0.0.1:" + Ports.free(), "cornerstone.key-prefix=" + prefix)
          .applyTo(context);
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class WithBean {
    @Bean
    @ServiceConnection(name = "etcd")
    GenericContainer<?> etcd() {
      return CONTAINER;
    }
  }

  @BeforeEach
  void startContainer() {
    CONTAINER.endpoint = cluster.config().endpoints().getFirst();
    OtherEndpoints.prefix = cluster.config().keyPrefix();
    cluster.put("config/shop/shop.limit", "7");
  }

  private static void assertUsesContainer(ApplicationContext context) {
    assertThat(context.getEnvironment().getProperty("shop.limit")).isEqualTo("7");
    assertThat(context.getBean(Client.class).kv().get("config/shop/shop.limit").join().kvs())
        .hasSize(1);
    assertThat(context.getBean(CornerstoneConnectionDetails.class).getSslBundle()).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cornerstone:0.14.0",
        "gcr.io/etcd-development/etcd:v3.6.14",
        "quay.io/coreos/etcd:v3.6.14",
        "registry.k8s.io/etcd:3.6.4-0"
      })
  void aFieldReplacesTheEndpointsAlsoForImports(String image) {
    CONTAINER.image = image;
    TestContext test = new TestContextManager(WithField.class).getTestContext();
    try {
      assertUsesContainer(test.getApplicationContext());
    } finally {
      test.markApplicationContextDirty(DirtiesContext.HierarchyMode.EXHAUSTIVE);
    }
  }

  private SpringApplicationBuilder withBean(List<String> properties) {
    return new SpringApplicationBuilder(Application.class, WithBean.class)
        .registerShutdownHook(false)
        .properties(properties.toArray(String[]::new))
        .properties(
            "spring.main.web-application-type=none",
            "spring.main.banner-mode=off",
            "spring.config.import=cornerstone:config/shop/");
  }

  @Test
  void aBeanConnectsByTheNameInItsAnnotation() {
    try (ConfigurableApplicationContext context =
        withBean(List.of("cornerstone.key-prefix=" + cluster.config().keyPrefix())).run()) {
      assertUsesContainer(context);
    }
  }

  @Test
  void aBeanIsRefusedIfTheImportsCameFromOtherEndpoints() {
    assertThatThrownBy(() -> withBean(cluster.properties()).run().close())
        .hasMessageContaining("They would not be those of the container");
  }
}
