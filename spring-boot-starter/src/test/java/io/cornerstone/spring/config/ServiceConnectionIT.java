package io.cornerstone.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.AdapterCluster;
import io.cornerstone.spring.CornerstoneAutoConfiguration;
import io.cornerstone.spring.CornerstoneConnectionDetails;
import io.cornerstone.spring.test.AutoConfigureTestCluster;
import io.cornerstone.testkit.host.Ports;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.boot.testcontainers.service.connection.ServiceConnectionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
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
    inContextOf(WithField.class, ServiceConnectionIT::assertUsesContainer);
  }

  private static void inContextOf(Class<?> testClass, Consumer<ApplicationContext> check) {
    TestContext test = new TestContextManager(testClass).getTestContext();
    try {
      check.accept(test.getApplicationContext());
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

  private ApplicationContextRunner runner() {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                CornerstoneAutoConfiguration.class, ServiceConnectionAutoConfiguration.class))
        .withUserConfiguration(WithBean.class)
        .withPropertyValues("cornerstone.key-prefix=" + cluster.config().keyPrefix());
  }

  @Test
  void theEmbeddedMemberDoesNotStart(@TempDir Path data) {
    runner()
        .withPropertyValues(
            "cornerstone.embedded.enabled=true",
            "cornerstone.embedded.voters=1",
            "cornerstone.embedded.client-url=http://127.0.0.1:" + Ports.free(),
            "cornerstone.embedded.data-dir=" + data)
        .run(context -> assertThat(endpointsOf(context)).containsExactly(containerEndpoint()));

    assertThat(data).isEmptyDirectory();
  }

  private static List<String> endpointsOf(ApplicationContext context) {
    return context.getBean(Client.class).config().endpoints();
  }

  private static String containerEndpoint() {
    return CONTAINER.getHost() + ":" + CONTAINER.getMappedPort(2379);
  }

  /** Has the name of the starter's parameter, which Spring would prefer. */
  static class OwnDetails {
    @Bean
    CornerstoneConnectionDetails details() {
      List<String> endpoints = List.of("127.0.0.1:" + Ports.free());
      return () -> endpoints;
    }
  }

  static class PrimaryDetails {
    @Bean
    @Primary
    CornerstoneConnectionDetails primaryDetails() {
      return new OwnDetails().details();
    }
  }

  @ContextConfiguration(classes = OwnDetails.class)
  static class WithFieldAndDetails extends WithField {}

  @ContextConfiguration(classes = PrimaryDetails.class)
  static class WithFieldAndPrimaryDetails extends WithField {}

  @ParameterizedTest
  @ValueSource(classes = {OwnDetails.class, PrimaryDetails.class})
  void aBeanOutranksTheDetailsOfTheApplication(Class<?> details) {
    runner()
        .withUserConfiguration(details)
        .run(context -> assertThat(endpointsOf(context)).containsExactly(containerEndpoint()));
  }

  @ParameterizedTest
  @ValueSource(classes = {WithFieldAndDetails.class, WithFieldAndPrimaryDetails.class})
  void aFieldOutranksTheDetailsOfTheApplication(Class<?> testClass) {
    CONTAINER.image = "cornerstone";
    inContextOf(
        testClass,
        context -> {
          assertThat(context.getBeansOfType(CornerstoneConnectionDetails.class)).hasSize(2);
          assertUsesContainer(context);
        });
  }

  @Test
  void aClientOfAnotherClusterFailsTheStart() {
    ClientConfig other = cluster.config().withEndpoints("127.0.0.1:" + Ports.free());
    runner()
        .withBean(Client.class, () -> Client.connect(other))
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll(other.endpoints().getFirst(), containerEndpoint()));
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void onlyACoordinatorOfAnotherClusterGetsAWarning(CapturedOutput output) {
    String warning = "does not use the cluster of the test";
    runner()
        .withBean(
            Client.class, () -> Client.connect(cluster.config().withEndpoints(containerEndpoint())))
        .run(context -> assertThat(context).getBean(Coordinator.class).isNotNull());
    assertThat(output).doesNotContain(warning);

    runner()
        .withBean(Coordinator.class, () -> Coordinator.of(cluster.client()))
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(output).contains(warning + ", but " + cluster.client().config().endpoints());
  }

  @SpringBootTest(
      classes = {Application.class, WithBean.class},
      properties = {"spring.main.web-application-type=none", "spring.main.banner-mode=off"})
  @AutoConfigureTestCluster
  static class WithTestClusterToo {}

  @Test
  void aTestClusterBesideAContainerIsRefused() {
    assertThatThrownBy(() -> inContextOf(WithTestClusterToo.class, _ -> {}))
        .hasStackTraceContaining("both @AutoConfigureTestCluster and a container");
  }
}
