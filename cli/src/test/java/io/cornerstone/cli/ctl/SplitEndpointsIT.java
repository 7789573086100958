package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ServerConfig;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The commands and the proxy with endpoints of two clusters. */
@Timeout(120)
class SplitEndpointsIT {
  private static final Duration PATIENT = Duration.ofSeconds(30);

  private final EmbeddedServer main = EmbeddedServer.start(ServerConfig.DEFAULT);
  private final EmbeddedServer stray = EmbeddedServer.start(ServerConfig.DEFAULT);

  @BeforeEach
  void awaitServers() {
    main.ready().join();
    stray.ready().join();
  }

  @AfterEach
  void stop() {
    main.close();
    stray.close();
  }

  private static String url(EmbeddedServer server) {
    return server.clientUrls().getFirst().toString();
  }

  private static ClientConfig config(String endpoint) {
    return ClientConfig.DEFAULT.withEndpoints(endpoint).withCallTimeout(PATIENT);
  }

  private static GrpcProxy proxy(String... members) throws Exception {
    return GrpcProxy.start(ProxyConfig.DEFAULT.withEndpoints(List.of(members)));
  }

  private static GrpcProxy proxyAt(String address, EmbeddedServer server) throws Exception {
    return GrpcProxy.start(
        ProxyConfig.DEFAULT.withEndpoints(List.of(url(server))).withListenAddress(address));
  }

  @Test
  void ctlRefusesAllButTheCommandsEndpointAndMember() {
    String options =
        " --dial-timeout=30s --command-timeout=30s --endpoints=" + url(main) + "," + url(stray);

    CtlRun put = CtlRun.of("put a b" + options);

    assertThat(put.exitCode()).isNotZero();
    assertThat(put.err()).contains("different clusters", url(main), url(stray));
    for (String command : List.of("member list", "endpoint status --cluster", "endpoint health")) {
      assertThat(CtlRun.of(command + options).exitCode()).as(command).isZero();
    }
  }

  @Test
  void theProxyRefusesCallsUntilOneClusterIsLeft() throws Exception {
    for (EmbeddedServer server : List.of(main, stray)) {
      try (Client root = Client.connect(config(url(server)))) {
        root.auth().roleAdd("root").join();
        root.auth().userAdd("root", "secret").join();
        root.auth().userGrantRole("root", "root").join();
        root.auth().enable().join();
      }
    }
    try (GrpcProxy proxy = proxy(url(main), url(stray));
        Client anonymous = Client.connect(config(proxy.endpoint()));
        Client root =
            Client.connect(
                config(proxy.endpoint()).withCredentials(new Credentials("root", "secret")))) {
      assertThatThrownBy(() -> anonymous.kv().put("a", "b").join())
          .hasMessageContainingAll("different clusters", url(main), url(stray));

      stray.close();

      root.kv().put("a", "b").join();
    }
  }

  @Test
  void theProxyAsksAnEndpointThatWasDownBeforeItUsesIt() throws Exception {
    String foreign = "127.0.0.1:" + FreePorts.one();
    String own = "127.0.0.1:" + FreePorts.one();
    try (GrpcProxy first = proxy(url(main));
        GrpcProxy proxy = proxy("http://" + foreign, first.endpoint(), "http://" + own);
        Client client = Client.connect(config(proxy.endpoint()));
        Client direct = Client.connect(config(url(stray)))) {
      client.kv().put("a", "b").join();

      try (GrpcProxy _ = proxyAt(foreign, stray);
          GrpcProxy _ = proxyAt(own, main)) {
        first.close();
        for (int i = 0; i < 12; i++) {
          assertThat(client.kv().get("a").join().count()).isOne();
          client.kv().put("a", "b").join();
        }
      }

      assertThat(direct.kv().get("a").join().count()).isZero();
    }
  }

  @Test
  void theProxySendsNothingToTheMinority() throws Exception {
    try (GrpcProxy second = proxy(url(main));
        GrpcProxy proxy = proxy(url(stray), url(main), second.endpoint());
        Client client = Client.connect(config(proxy.endpoint()));
        Client direct = Client.connect(config(url(stray)))) {
      client.watch().key("a").listen(_ -> {}).created().join();
      for (int i = 0; i < 12; i++) {
        client.kv().put("a", "b").join();
      }

      assertThat(direct.kv().get("a").join().count()).isZero();
    }
  }
}
