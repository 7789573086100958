package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The application's own client replaces the starter's, unless that contradicts the settings. */
class OwnClientIT {
  private static final String REMEDY = "defaultCandidate = false";

  private final String ours = "127.0.0.1:" + Ports.free();
  private final String theirs = "127.0.0.1:" + Ports.free();
  private final ApplicationContextRunner runner =
      Contexts.bare().withPropertyValues("cornerstone.close-timeout=200ms");
  private final ApplicationContextRunner configured =
      runner.withPropertyValues("cornerstone.endpoints=" + ours);
  private final ApplicationContextRunner prefixed =
      runner.withPropertyValues("cornerstone.key-prefix=shop/");

  private static Supplier<Client> clientOf(String endpoints, String prefix) {
    return () ->
        Client.connect(ClientConfig.DEFAULT.withEndpoints(endpoints).withKeyPrefix(prefix));
  }

  private static List<String> endpointsOf(ApplicationContext context) {
    return context.getBean(Coordinator.class).client().config().endpoints();
  }

  static class OwnCoordinator {
    @Bean
    Coordinator coordinator(Client client) {
      return Coordinator.of(
          client, CoordinatorOptions.DEFAULT.withCloseTimeout(Duration.ofMillis(200)));
    }
  }

  @Test
  void aClientOfAnotherClusterFailsTheStart() {
    for (ApplicationContextRunner each :
        List.of(configured, configured.withUserConfiguration(OwnCoordinator.class))) {
      each.withBean(Client.class, clientOf(theirs, ""))
          .run(context -> assertThat(Contexts.analysisOf(context)).contains(ours, theirs, REMEDY));
    }
  }

  @Test
  void aClientWithoutThePrefixFailsTheStart() {
    for (String prefix : List.of("", "other/")) {
      prefixed
          .withBean(Client.class, clientOf(theirs, prefix))
          .run(context ->
              assertThat(Contexts.analysisOf(context))
                  .contains("cornerstone.key-prefix", "shop/", "withKeyPrefix", REMEDY));
    }
  }

  @Test
  void aLazyClientOfAnotherClusterNeverGetsACoordinator() {
    configured
        .withBean("lazy", Client.class, clientOf(theirs, ""), bean -> bean.setLazyInit(true))
        .run(context -> {
          for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> endpointsOf(context)).hasMessageContainingAll(ours, theirs);
          }
        });
  }

  @Configuration(proxyBeanMethods = false)
  static class Remedy {
    @Bean(defaultCandidate = false)
    Client other() {
      return clientOf("127.0.0.1:" + Ports.free(), "").get();
    }
  }

  @Test
  void theRemedyLeavesTheStartersClient() {
    configured
        .withUserConfiguration(Remedy.class)
        .run(context -> assertThat(endpointsOf(context)).containsExactly(ours));
  }

  @Test
  void aClientThatAgreesWithTheSettingsReplacesTheStarters() {
    for (ApplicationContextRunner each :
        List.of(
            runner.withBean(Client.class, clientOf(theirs, "any/")),
            configured.withBean(Client.class, clientOf("http://" + ours + "/", "any/")),
            configured.withBean(Client.class, clientOf("root:pw@" + ours, "")),
            configured.withBean(Client.class, clientOf(theirs + "," + ours, "")),
            prefixed.withBean(Client.class, clientOf(theirs, "shop/")),
            prefixed.withBean(Client.class, clientOf(theirs, "shop/eu/")))) {
      assertStarts(each);
    }
  }

  private static void assertStarts(ApplicationContextRunner runner) {
    runner.run(context ->
        assertThat(context.getBean(Coordinator.class).client())
            .isSameAs(context.getBean(Client.class)));
  }

  @Test
  void localhostIsTheLoopbackAddress() {
    String byName = ours.replace("127.0.0.1", "localhost");
    assertStarts(configured.withBean(Client.class, clientOf(byName, "")));
    for (String address : List.of(ours, ours.replace("127.0.0.1", "[::1]"))) {
      assertStarts(
          runner
              .withPropertyValues("cornerstone.endpoints=http://" + byName)
              .withBean(Client.class, clientOf(address, "")));
    }
  }

  @Test
  void emptyEndpointsContradictNoClient() {
    assertStarts(
        runner
            .withPropertyValues("cornerstone.endpoints=")
            .withBean(Client.class, clientOf(theirs, "")));
  }

  @Test
  void aClientOfATestNamespaceHasThePrefixOfThatNamespace() {
    try (TestNamespace keys = TestNamespace.open();
        TestNamespace other = TestNamespace.open()) {
      assertStarts(Contexts.on(keys).withBean(Client.class, keys::newClient));
      Contexts.on(keys)
          .withBean(Client.class, other::newClient)
          .run(context ->
              assertThat(Contexts.analysisOf(context)).contains(keys.prefix(), other.prefix()));
    }
  }

  static class SameName {
    @Bean
    Client cornerstoneClient() {
      return clientOf("127.0.0.1:" + Ports.free(), "").get();
    }
  }

  @Test
  void aClientWithTheNameOfTheStartersIsCheckedToo() {
    prefixed
        .withUserConfiguration(SameName.class)
        .run(context -> assertThat(Contexts.analysisOf(context)).contains("shop/", REMEDY));
  }

  @Test
  void theClientOfAParentContextIsLeftToThatContext() {
    configured.run(parent ->
        prefixed
            .withParent(parent)
            .run(child -> {
              assertThat(child).hasNotFailed();
              assertThat(parent.getBeanFactory().containsSingleton("cornerstoneClient")).isFalse();
            }));
  }
}
