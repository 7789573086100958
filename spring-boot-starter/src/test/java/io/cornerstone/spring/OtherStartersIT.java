package io.cornerstone.spring;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.spring.cloud.CornerstoneDiscoveryAutoConfiguration;
import io.cornerstone.spring.integration.CornerstoneIntegrationAutoConfiguration;
import io.cornerstone.spring.shedlock.CornerstoneShedLockAutoConfiguration;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.stub.OtherStarters;
import org.springframework.integration.metadata.MetadataStore;
import org.springframework.integration.support.locks.LockRegistry;

/** Adding the starter changes nothing that another library does, unless a property asks. */
class OtherStartersIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private ApplicationContextRunner beside(Class<?>... others) {
    return cluster
        .runner(
            CornerstoneDiscoveryAutoConfiguration.class,
            CornerstoneIntegrationAutoConfiguration.class,
            CornerstoneShedLockAutoConfiguration.class)
        .withConfiguration(AutoConfigurations.of(others))
        .withPropertyValues(
            "spring.application.name=shop",
            "server.address=127.0.0.1",
            "local.server.port=1",
            "cornerstone.discovery.drain-delay=0");
  }

  @Test
  void leavesDiscoveryToTheOtherOne() {
    beside(OtherStarters.Discovering.class, OtherStarters.Registering.class)
        .run(context -> {
          assertThat(context).getBeanNames(Registration.class).containsOnly("otherRegistration");
          assertThat(context)
              .getBeanNames(DiscoveryClient.class)
              .containsOnly("otherDiscoveryClient");
          assertThat(context).doesNotHaveBean(ReactiveDiscoveryClient.class);
        });
    beside(OtherStarters.Discovering.class)
        .run(context -> assertThat(context).doesNotHaveBean(Registration.class));
    assertThat(cluster.under("services/")).isEmpty();
  }

  @Test
  void registersInBothIfAskedTo() {
    beside(OtherStarters.Discovering.class, OtherStarters.Registering.class)
        .withPropertyValues("cornerstone.discovery.enabled=true")
        .run(context -> {
          assertThat(context).hasSingleBean(Registration.class);
          assertThat(context).hasSingleBean(ServiceRegistry.class);
          DiscoveryClient own =
              context.getBean("cornerstoneDiscoveryClient", DiscoveryClient.class);
          eventually(() -> own.getInstances("shop").size() == 1);
        });
  }

  @Test
  void leavesLeadersStoresAndLocksToOthers() {
    beside(OtherStarters.Integrating.class)
        .run(context -> {
          assertThat(context).doesNotHaveBean("cornerstoneLeaderInitiator");
          assertThat(context).getBeanNames(MetadataStore.class).containsOnly("otherStore");
          assertThat(context).getBeanNames(LockProvider.class).containsOnly("otherLockProvider");
        });
    beside(OtherStarters.Integrating.class)
        .withPropertyValues("cornerstone.integration.leader.enabled=true")
        .run(context -> assertThat(context).hasBean("cornerstoneLeaderInitiator"));
  }

  @Test
  void leavesTheCheckpointsOfKinesisWhereTheyAre(@TempDir Path jar) throws IOException {
    Path folder = jar.resolve("org/springframework/cloud/stream/binder/kinesis");
    Files.createFile(Files.createDirectories(folder).resolve("KinesisMessageChannelBinder.class"));
    ApplicationContextRunner runner =
        beside()
            .withClassLoader(
                cluster.closing(
                    new URLClassLoader(
                        new URL[] {jar.toUri().toURL()}, getClass().getClassLoader())));

    runner.run(context ->
        assertThat(context)
            .doesNotHaveBean(MetadataStore.class)
            .doesNotHaveBean(LockRegistry.class));
    runner
        .withPropertyValues("cornerstone.integration.metadata.enabled=true")
        .run(context -> assertThat(context).hasSingleBean(MetadataStore.class));
  }
}
