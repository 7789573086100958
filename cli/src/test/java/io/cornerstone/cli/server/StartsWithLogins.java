package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;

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

/**
 * The program of {@link GatewayAndProxyLoginsIT}. It puts URLs with a login into each flag and
 * setting that takes an address, and prints the errors and the log under a heading for each. It
 * needs a JVM of its own, because the first use of SLF4J decides where the log goes.
 */
final class StartsWithLogins {
  static final String HEADING = "=== ";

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
  private final FakeEtcd member;
  private final String takenAddress;

  private interface Start {
    void with(String url) throws IOException;
  }

  private StartsWithLogins(int takenPort) {
    LogSetup.apply(LogSettings.DEFAULT, stream, stream); // Before the member uses SLF4J.
    this.member = new FakeEtcd();
    this.takenAddress = "127.0.0.1:" + takenPort;
  }

  public static void main(String[] arguments) throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      StartsWithLogins starts = new StartsWithLogins(taken.getLocalPort());
      starts.flags("gateway", "endpoints", "listen-addr", "discovery-srv");
      starts.flags(
          "grpc-proxy",
          "endpoints",
          "listen-addr",
          "metrics-addr",
          "advertise-client-url",
          "discovery-srv");
      LogSetup.apply(LogSettings.DEFAULT.withLevel("debug"), starts.stream, starts.stream);
      starts.settings();
      starts.runningProxy();
      starts.advertisingMember();
    }
    System.exit(0);
  }

  /** The port for clients or for metrics is taken, so the start fails at the latest there. */
  private void flags(String command, String... flags) {
    for (String flag : flags) {
      String listen = flag.equals("metrics-addr") ? "127.0.0.1:0" : takenAddress;
      row(
          command + " --" + flag,
          url ->
              Main.run(
                  List.of(
                      command,
                      "start",
                      "--listen-addr=" + listen,
                      "--endpoints=" + member.endpoint(),
                      "--" + flag + "=" + url),
                  Map.of(),
                  stream,
                  stream));
    }
  }

  private void settings() {
    GatewayConfig gateway =
        GatewayConfig.DEFAULT
            .withListenAddress("127.0.0.1:0")
            .withEndpoints(List.of(member.endpoint()));
    row("gateway endpoints", url -> run(gateway.withEndpoints(List.of(url))));
    row(
        "gateway host",
        url -> run(gateway.withWeightedEndpoints(List.of(new GatewayEndpoint(url, 1, 0, 0)))));
    row("gateway listen address", url -> run(gateway.withListenAddress(url)));
    row("SRV domain", url -> new SrvEndpoints(url, "").unverified());
    row("proxy endpoints", url -> run(proxy(url)));
    row("proxy listen address", url -> run(proxy(member.endpoint()).withListenAddress(url)));
    row("proxy metrics", url -> run(proxy(member.endpoint()).withMetricsUrl(url)));
  }

  private void row(String name, Start start) {
    for (int form = 0; form < FORMS.size(); form++) {
      try {
        start.with(FORMS.get(form).replace("ADDRESS", takenAddress));
      } catch (IOException | IllegalArgumentException e) {
        e.printStackTrace(stream); // An application logs an exception with its causes.
      }
      print(name + ", form " + form);
    }
  }

  /** These logins have no effect, and do not stop the start. The TLS rule causes a warning. */
  private void runningProxy() throws IOException {
    String login = "root:hunter2@";
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        GrpcProxy _ =
            GrpcProxy.start(
                proxy("http://" + login + server.clientUrls().get(0).getAuthority())
                    .withListenAddress(login + "127.0.0.1:0")
                    .withMetricsUrl("http://" + login + "127.0.0.1:0")
                    .withClientTls(TlsConfig.DEFAULT.withAllowedNames(Set.of("a")))
                    .withAdvertisedUrl("http://" + login + takenAddress)
                    .withRegistration("proxies", Duration.ofSeconds(10)))) {
      awaitLog("registered the proxy");
    }
    print("a proxy that runs");
  }

  private void advertisingMember() throws IOException {
    member.members = List.of("http://root:hunter2@127.0.0.1");
    ProxyConfig config = proxy(member.endpoint()).withEndpointSyncInterval(Duration.ofSeconds(1));
    try (GrpcProxy _ = GrpcProxy.start(config)) {
      awaitLog("announces an invalid address");
    }
    print("the URL of a member");
  }

  private static ProxyConfig proxy(String endpoint) {
    return ProxyConfig.DEFAULT.withEndpoints(List.of(endpoint));
  }

  private static void run(ProxyConfig config) throws IOException {
    GrpcProxy.start(config).close();
  }

  private static void run(GatewayConfig config) throws IOException {
    Gateway.start(config).close();
  }

  private void awaitLog(String text) {
    Eventually.holds(() -> output.toString(UTF_8).contains(text));
  }

  private void print(String heading) {
    System.out.println(HEADING + heading + "\n" + output.toString(UTF_8));
    output.reset();
  }
}
