package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.spring.internal.Clients;
import io.cornerstone.spring.internal.CornerstoneProperties;
import io.cornerstone.testkit.host.Ports;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.mock.env.MockEnvironment;

@WithCluster
class AutoConfigurationIT {
  @Test
  @Tag("smoke")
  void connectsWithTheProperties(TestNamespace keys, Client other) {
    Contexts.on(keys)
        .withPropertyValues(
            "cornerstone.call-timeout=7s",
            "cornerstone.await-cluster=30s",
            "spring.application.name=shop")
        .run(context -> {
          Client client = context.getBean(Client.class);
          assertThat(client.config().callTimeout()).hasSeconds(7);
          context
              .getBean(Coordinator.class)
              .lock("a")
              .run(
                  Duration.ofSeconds(30),
                  hold -> {
                    hold.write(Op.put("color", "blue"));
                    assertThat(
                            other
                                .kv()
                                .get(KeyRange.prefix("a!about/"))
                                .join()
                                .kvs()
                                .get(0)
                                .value()
                                .utf8())
                        .contains("shop");
                  });
          assertThat(other.kv().get("color").join().kvs()).hasSize(1);
        });
  }

  @Test
  void startsWhileTheClusterIsDown() {
    Contexts.withoutCluster().run(context -> assertThat(context).hasSingleBean(Coordinator.class));
  }

  @Test
  void failsIfToldToWaitForAClusterThatIsDown() {
    Contexts.withoutCluster()
        .withPropertyValues("cornerstone.await-cluster=100ms")
        .run(context ->
            assertThat(Contexts.analysisOf(context)).contains("within 100 ms", "127.0.0.1"));
  }

  @Test
  void canBeSwitchedOff() {
    Contexts.withoutCluster()
        .withPropertyValues("cornerstone.enabled=false")
        .run(context ->
            assertThat(context).doesNotHaveBean(Client.class).doesNotHaveBean(Coordinator.class));
  }

  static class Stock {
    @LeaderOnly("stock")
    public Optional<Long> count() {
      return Optional.of(CurrentHold.get().fencingToken());
    }

    @UnderLock("${absent}")
    public void write() throws InterruptedException {
      CurrentHold.get().write(Op.put("a", "b"));
    }
  }

  @Test
  void runsAnnotatedMethodsWhileSwitchedOff() {
    Contexts.withoutCluster()
        .withPropertyValues("cornerstone.enabled=false")
        .withBean(Stock.class)
        .run(context -> {
          assertThat(context.getBean(Stock.class).count()).contains(0L);
          assertThat(context.getBean(LeaderStatus.class).isLeader("stock")).isTrue();
          assertThat(context).hasSingleBean(QueueListeners.class);
          assertThatThrownBy(context.getBean(Stock.class)::write)
              .hasMessageContaining("cornerstone.enabled=false");
        });
  }

  @Test
  void usesTheClientOfTheApplication(TestNamespace keys) {
    Client own = keys.newClient();
    Contexts.bare()
        .withBean(Client.class, () -> own)
        .run(context -> assertThat(context.getBean(Coordinator.class).client()).isSameAs(own));
  }

  @Test
  void usesTheCoordinatorOfTheApplication(Client client) {
    Coordinator own = Coordinator.of(client);
    Contexts.withoutCluster()
        .withBean(Coordinator.class, () -> own)
        .run(context -> assertThat(context.getBean(Coordinator.class)).isSameAs(own));
  }

  @Test
  void prefersConnectionDetailsToProperties(TestNamespace keys) {
    Contexts.withoutCluster()
        .withBean(CornerstoneConnectionDetails.class, () -> keys::endpoints)
        .run(context ->
            assertThat(context.getBean(Client.class).config().endpoints())
                .isEqualTo(keys.endpoints()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          endpoints=ftp://a:1        | cornerstone.endpoints is invalid
          endpoints=                 | at least one endpoint
          call-timeout=0             | cornerstone.call-timeout is invalid
          connect-timeout=-1s        | cornerstone.connect-timeout is invalid
          member-sync-interval=-1s   | cornerstone.member-sync-interval is invalid
          stop-margin=4s             | cornerstone.stop-margin is invalid: a stop margin of 4 s needs
          session-ttl=0              | cornerstone.session-ttl is invalid
          history-retention=0        | cornerstone.history-retention is invalid
          close-timeout=0            | cornerstone.close-timeout is invalid
          instance-name=             | cornerstone.instance-name is invalid
          await-cluster=0            | cornerstone.await-cluster is invalid
          ready-timeout=-1s          | cornerstone.ready-timeout is invalid
          call-timeout=5             | cornerstone.call-timeout is invalid: 5 has no unit
          sessionTtl=${absent:10}    | cornerstone.session-ttl is invalid: 10 has no unit
          embedded.history-kept=5    | cornerstone.embedded.history-kept is invalid
          discovery.drain-delay=1    | cornerstone.discovery.drain-delay is invalid
          password=hush              | needs cornerstone.username
          ssl.server-name=etcd:2379  | without a scheme or a port
          ssl.bundle=missing         | no bundle named missing
          endpoint=a:1               | cornerstone.endpoint is unknown
          embedded.jion=a:1          | cornerstone.embedded.jion is unknown
          embedded.peers[0]=a:1      | cornerstone.embedded.peers is unknown
          embeded.enabled=true       | cornerstone.embeded is unknown
          ssl.bundel=a               | cornerstone.ssl.bundel is unknown
          endpoint[0]=a:1            | cornerstone.endpoint is unknown
          """)
  void explainsAWrongSetting(String setting, String explanation) {
    Contexts.withoutCluster()
        .withPropertyValues("cornerstone." + setting)
        .run(context ->
            assertThat(Contexts.analysisOf(context)).contains(explanation).doesNotContain("hush"));
  }

  @Test
  void refusesAServerNameWithOnlyPlainEndpoints() throws IOException {
    try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      // The host is 127.0.0.1 as one number, which the client takes for another machine.
      String remote = "http://2130706433:" + own.getLocalPort();
      Contexts.withoutCluster()
          .withPropertyValues("cornerstone.endpoints=" + remote, "cornerstone.ssl.server-name=a")
          .run(context ->
              assertThat(Contexts.analysisOf(context))
                  .contains("in cornerstone.endpoints", "remove cornerstone.ssl.server-name"));
    }
  }

  @Test
  void acceptsOtherSpellingsAndTheGroupsOfAdapters() {
    Contexts.withoutCluster()
        .withPropertyValues(
            "cornerstone.sessionTtl=3s",
            "cornerstone.key_prefix=a/",
            "cornerstone.discovery.enabled=false")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void hasTheDefaultsOfTheLibrary() {
    MockEnvironment environment = new MockEnvironment();
    TestPropertyValues.of("cornerstone.endpoints=127.0.0.1:" + Ports.free()).applyTo(environment);
    ClientConfig config;
    try (Client client = Clients.connect(Binder.get(environment))) {
      config = client.config();
    }
    assertThat(config)
        .usingRecursiveComparison()
        .ignoringFields("endpoints")
        .isEqualTo(ClientConfig.DEFAULT);
    CornerstoneProperties properties =
        CornerstoneProperties.bind(Binder.get(new MockEnvironment()));
    assertThat(properties.sessionTtl()).isEqualTo(CoordinatorOptions.DEFAULT.sessionTtl());
    assertThat(properties.closeTimeout()).isEqualTo(CoordinatorOptions.DEFAULT.closeTimeout());
    assertThat(properties.embedded().enabled()).isFalse();
  }
}
