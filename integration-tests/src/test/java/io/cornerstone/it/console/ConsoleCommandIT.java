package io.cornerstone.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.console.ConsoleCommand;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.internal.tls.TlsManagers;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The flags of the command. */
class ConsoleCommandIT {
  /** The command on a thread of its own. */
  static final class Run implements AutoCloseable {
    private final CompletableFuture<URI> url = new CompletableFuture<>();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Console process;
    private final CompletableFuture<Integer> exitCode;

    Run(Map<String, String> environment, String... arguments) {
      PrintStream out =
          new PrintStream(output, true, UTF_8) {
            @Override
            public void println(String line) {
              super.println(line);
              if (line.startsWith("Console (")) {
                url.complete(URI.create(line.substring(line.indexOf("http"))));
              }
            }
          };
      process = Console.of(InputStream.nullInputStream(), out, out, environment);
      exitCode =
          CompletableFuture.supplyAsync(
              () -> ConsoleCommand.run(List.of(arguments), process),
              task -> new Thread(task).start());
    }

    URI url() {
      CompletableFuture.anyOf(url, exitCode).join();
      assertThat(url).as(output.toString(UTF_8)).isDone();
      return url.join();
    }

    @Override
    public void close() {
      process.requestStop();
      assertThat(exitCode.join()).isZero();
    }
  }

  private static String failure(int exitCode, String... arguments) {
    Run run = new Run(Map.of(), arguments);
    assertThat(run.exitCode).succeedsWithin(TestCluster.PATIENCE).isEqualTo(exitCode);
    return run.output.toString(UTF_8);
  }

  @Test
  void badFlagsNameTheirCause() {
    assertThat(failure(0, "--help")).contains("--allow-writes", "--cacert").doesNotContain("--hex");
    assertThat(failure(2, "--pasword=secret")).contains("--pasword").doesNotContain("secret");
    assertThat(failure(2, "--dial-timeout=soon")).contains("not a duration");
    assertThat(failure(1, "--listen-addr=2390")).contains("host:port");
    assertThat(failure(1, "--listen-addr=0.0.0.0:0")).contains("needs TLS");
    assertThat(failure(1, "--cert-file=a.pem")).contains("--key-file");
    assertThat(failure(1, "--cert-file=a.pem", "--key-file=a.key")).contains("a.pem");
    assertThat(failure(1, "--allowed-hosts=http://a")).contains("without a scheme");
    assertThat(failure(1, "--public-url=http://a.test")).contains("https", "--proxy-guards-access");
    assertThat(failure(1, "--public-url=https://a.test", "--user=a:b")).contains("remove --user");
    assertThat(failure(1, "--public-url=https://a.test", "--auth-jwt-token=t"))
        .contains("remove --auth-jwt-token");
    assertThat(failure(1, "--proxy-guards-access")).contains("needs --public-url");
    assertThat(failure(1, "--demo", "--user=a:b")).contains("its own cluster");
  }

  @Test
  void usesTlsOnBothSidesAndNeedsALoginBeyondLoopback(@TempDir Path directory) throws Exception {
    ListenerConfig listeners =
        ListenerConfig.DEFAULT
            .withClientUrls(List.of(URI.create("https://127.0.0.1:0")))
            .withPeerUrls(List.of(URI.create("http://127.0.0.1:0")));
    TlsConfig tls = TlsConfig.DEFAULT.withSelfSignedCertificate(Duration.ofDays(1));
    try (EmbeddedServer server =
        EmbeddedServer.start(
            ServerConfig.singleMember(directory).withListeners(listeners).withClientTls(tls))) {
      server.ready().join();
      Path certificate = directory.resolve("fixtures/client/cert.pem");
      String endpoints = "--endpoints=" + server.clientUrls().get(0);
      String cert = "--cert-file=" + certificate;
      String key = "--key-file=" + certificate.resolveSibling("key.pem");
      String open = "--listen-addr=0.0.0.0:0";
      String patient = "--command-timeout=30s";
      String dial = "--dial-timeout=30s";
      assertThat(failure(1, endpoints, cert, key, open, "--user=a:b")).contains("remove --user");
      assertThat(failure(1, endpoints, cert, key, open, patient, dial, "--cacert=" + certificate))
          .contains("access control is off");

      assertThat(
              failure(
                  1,
                  endpoints,
                  patient,
                  dial,
                  "--cacert=" + certificate,
                  "--public-url=https://a.test"))
          .contains("access control is off", "--proxy-guards-access");

      Map<String, String> variables = Map.of("ETCDCTL_CACERT", certificate.toString());
      try (Run run =
          new Run(variables, endpoints, cert, key, patient, dial, "--listen-addr=127.0.0.1:0")) {
        SSLContext trust = SSLContext.getInstance("TLS");
        trust.init(null, new TrustManager[] {TlsManagers.trustFile(certificate)}, null);
        HttpRequest request = HttpRequest.newBuilder(run.url().resolve("api/cluster")).build();
        HttpClient browser = HttpClient.newBuilder().sslContext(trust).build();
        assertThat(run.url()).hasScheme("https");
        assertThat(browser.send(request, HttpResponse.BodyHandlers.ofString()).body())
            .contains("members");
      }
    }
  }
}
