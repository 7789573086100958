package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.gateway.Gateway;
import io.cornerstone.cli.gateway.GatewayConfig;
import io.cornerstone.cli.gateway.GatewayEndpoint;
import io.cornerstone.cli.gateway.SrvEndpoints;
import io.cornerstone.cli.log.LogSettings;
import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.cli.settings.LogSetup;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No error or log line of the gateway or the proxy repeats the login of a URL. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GatewayAndProxyLoginsIT {
  private static final String PASSWORD = "hunter2";

  /** Valid URLs, and those that a password has made malformed. */
  private static final List<String> FORMS =
      List.of(
          "http://root:hunter2@ADDRESS",
          "https://root:hunter2@ADDRESS/",
          "root:hunter2@ADDRESS",
          "http://root:hunter2@127.0.0.1",
          "http://root:hunter2@hunter2@ADDRESS",
          "http://root:hunter2/hunter2#@ADDRESS",
          "http://root:hunter2 %hunter2@ADDRESS",
          "http://root:hunter2,hunter2@ADDRESS",
          "[http://root:hunter2@ADDRESS]");

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream stream = new PrintStream(output, true, UTF_8);
  private ServerSocket taken;

  private interface Start {
    void with(String url, String member) throws IOException;
  }

  private record Setting(String name, Start start) {
    @Override
    public String toString() {
      return name;
    }
  }

  @BeforeEach
  void takeAPortAndCaptureTheLog() throws IOException {
    taken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    LogSetup.apply(LogSettings.DEFAULT.withLevel("debug"), stream, stream);
  }

  @AfterEach
  void restore() throws IOException {
    taken.close();
    LogSetup.apply(LogSettings.DEFAULT, System.out, System.err);
  }

  /** The port for clients or for metrics is taken, so the start fails at the latest there. */
  @ParameterizedTest
  @CsvSource({
    "gateway, endpoints",
    "gateway, listen-addr",
    "gateway, discovery-srv",
    "grpc-proxy, endpoints",
    "grpc-proxy, listen-addr",
    "grpc-proxy, metrics-addr",
    "grpc-proxy, advertise-client-url",
    "grpc-proxy, discovery-srv"
  })
  void aFlag(String command, String flag) throws IOException {
    String listen = flag.equals("metrics-addr") ? "127.0.0.1:0" : takenAddress();
    try (FakeEtcd member = new FakeEtcd()) {
      for (String form : FORMS) {
        output.reset();
        List<String> line =
            List.of(
                command,
                "start",
                "--listen-addr=" + listen,
                "--endpoints=" + member.endpoint(),
                "--" + flag + "=" + form.replace("ADDRESS", takenAddress()));

        assertThat(Main.run(line, Map.of(), stream, stream)).as(form).isEqualTo(1);
        assertThat(printed()).as(form).contains("cornerstone-server: ").doesNotContain(PASSWORD);
      }
    }
  }

  static Stream<Setting> settings() {
    GatewayConfig gateway = GatewayConfig.DEFAULT.withListenAddress("127.0.0.1:0");
    return Stream.of(
        new Setting("gateway endpoints", (url, member) -> run(gateway.withEndpoints(List.of(url)))),
        new Setting(
            "gateway host",
            (url, member) ->
                run(gateway.withWeightedEndpoints(List.of(new GatewayEndpoint(url, 1, 0, 0))))),
        new Setting(
            "gateway listen address",
            (url, member) -> run(gateway.withEndpoints(List.of(member)).withListenAddress(url))),
        new Setting("SRV domain", (url, member) -> new SrvEndpoints(url, "").unverified()),
        new Setting("proxy endpoints", (url, member) -> run(proxy(url))),
        new Setting(
            "proxy listen address", (url, member) -> run(proxy(member).withListenAddress(url))),
        new Setting("proxy metrics", (url, member) -> run(proxy(member).withMetricsUrl(url))));
  }

  /** An application logs an exception with its causes. */
  @ParameterizedTest
  @MethodSource("settings")
  void aSetting(Setting setting) {
    try (FakeEtcd member = new FakeEtcd()) {
      for (String form : FORMS) {
        output.reset();
        try {
          setting.start().with(form.replace("ADDRESS", takenAddress()), member.endpoint());
        } catch (IOException | IllegalArgumentException e) {
          e.printStackTrace(stream);
        }
        assertThat(printed()).as(form).isNotEmpty().doesNotContain(PASSWORD);
      }
    }
  }

  @Test
  void aProxyStillStartsWithLoginsAndLogsNone() throws IOException {
    String login = "root:" + PASSWORD + "@";
    try (EmbeddedServer member = EmbeddedServer.start(ServerConfig.DEFAULT);
        GrpcProxy proxy =
            GrpcProxy.start(
                proxy("http://" + login + member.clientUrls().get(0).getAuthority())
                    .withListenAddress(login + "127.0.0.1:0")
                    .withMetricsUrl("http://" + login + "127.0.0.1:0")
                    .withClientTls(TlsConfig.DEFAULT.withAllowedNames(Set.of("a")))
                    .withAdvertisedUrl("http://" + login + takenAddress())
                    .withRegistration("proxies", Duration.ofSeconds(10)))) {
      Eventually.holds(() -> printed().contains("registered the proxy"));

      assertThat(printed()).contains(proxy.endpoint(), takenAddress()).doesNotContain(PASSWORD);
    }
  }

  @Test
  void aProxyDoesNotLogTheLoginThatAMemberAdvertises() throws IOException {
    try (FakeEtcd member = new FakeEtcd()) {
      member.members = List.of("http://root:" + PASSWORD + "@127.0.0.1");
      try (GrpcProxy unused =
          GrpcProxy.start(
              proxy(member.endpoint()).withEndpointSyncInterval(Duration.ofSeconds(1)))) {
        Eventually.holds(() -> printed().contains("announces an invalid address"));
      }
    }

    assertThat(printed().lines().filter(line -> line.contains("announces an invalid address")))
        .noneMatch(line -> line.contains(PASSWORD));
  }

  private static ProxyConfig proxy(String member) {
    return ProxyConfig.DEFAULT.withEndpoints(List.of(member));
  }

  private static void run(ProxyConfig config) throws IOException {
    GrpcProxy.start(config).close();
  }

  private static void run(GatewayConfig config) throws IOException {
    Gateway.start(config).close();
  }

  private String takenAddress() {
    return "127.0.0.1:" + taken.getLocalPort();
  }

  private String printed() {
    return output.toString(UTF_8);
  }
}
