package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.console.web.PublicUrl;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A console that has an identity of its own serves only those who know its printed address. */
@WithCluster
class ConsoleTokenIT {
  private static final Credentials USER = new Credentials("root", "secret");

  static Stream<Named<UnaryOperator<ClientConfig>>> identities() {
    return Stream.of(
        Named.of("a user", config -> config.withCredentials(USER)),
        Named.of(
            "a secret",
            config -> config.withTls(TlsFiles.DEFAULT.withSharedSecret("0123456789abcdef0123"))),
        Named.of(
            "a certificate",
            config ->
                config.withTls(
                    TlsFiles.DEFAULT.withCertificate(Path.of("own.pem"), Path.of("own.key")))));
  }

  @ParameterizedTest
  @MethodSource("identities")
  void onlyThePrintedAddressShowsTheCluster(
      UnaryOperator<ClientConfig> identity, TestCluster cluster) {
    ClientConfig config = identity.apply(RunningConsole.config(cluster));
    try (RunningConsole console = new RunningConsole(config, true);
        RunningConsole other = new RunningConsole(config, true)) {
      assertThat(console.read("keys").has("entries")).isTrue();
      assertThat(get(console, "app.js").statusCode()).isEqualTo(200);

      for (String path : new String[] {"/api/keys", other.url().getPath() + "api/keys"}) {
        assertThat(get(console, path).statusCode()).isEqualTo(403);
        assertThat(get(console, path).body()).contains("address that the console has printed");
      }
      assertThat(console.log()).noneMatch(line -> line.contains(console.url().getPath()));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSocketFileMayProtectItsCluster(boolean hasUser, @TempDir Path folder) {
    ClientConfig config =
        ClientConfig.DEFAULT.withEndpoints(List.of("unix://" + folder.resolve("s")));
    try (RunningConsole console =
        new RunningConsole(hasUser ? config.withCredentials(USER) : config, false)) {
      assertThat(console.url().getPath()).startsWith("/token-");
    }
  }

  @Test
  void theAddressWithoutItsLastSlashLeadsToTheConsole(TestCluster cluster) {
    ClientConfig config = RunningConsole.config(cluster).withCredentials(USER);
    try (RunningConsole console = new RunningConsole(config, false)) {
      String path = console.url().getPath();
      HttpResponse<String> moved = get(console, path.substring(0, path.length() - 1));
      assertThat(moved.statusCode()).isEqualTo(302);
      assertThat(moved.headers().firstValue("Location")).contains(path.substring(1));
      assertThat(get(console, "/token-00").headers().firstValue("Location")).contains("token-00/");
    }
  }

  @Test
  void aConsoleWithoutAnIdentityNeedsNoToken(TestCluster cluster) {
    try (RunningConsole console = new RunningConsole(RunningConsole.config(cluster), false)) {
      assertThat(console.url()).hasPath("/");
      assertThat(get(console, "/api/keys").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aProxyOnLoopbackThatGuardsNothingNeedsTheToken(TestCluster cluster) {
    ClientConfig config = RunningConsole.config(cluster).withCredentials(USER);
    Optional<PublicUrl> proxy = Optional.of(PublicUrl.parse("http://localhost:8080/ops/", false));
    try (RunningConsole console = new RunningConsole(config, false, proxy)) {
      for (String start : List.of("", "/ops")) {
        assertThat(get(console, start + "/api/keys").statusCode()).isEqualTo(403);
        assertThat(get(console, start + console.url().getPath() + "api/keys").statusCode())
            .isEqualTo(200);
      }
    }
  }

  @Test
  void aProxyThatGuardsTheAccessNeedsNoToken(TestCluster cluster) {
    ClientConfig config = RunningConsole.config(cluster).withCredentials(USER);
    Optional<PublicUrl> proxy = Optional.of(PublicUrl.parse("https://ops.test/", true));
    try (RunningConsole console = new RunningConsole(config, false, proxy)) {
      assertThat(get(console, "/api/keys").statusCode()).isEqualTo(200);
    }
  }

  private static HttpResponse<String> get(RunningConsole console, String path) {
    HttpRequest request = HttpRequest.newBuilder(console.url().resolve(path)).build();
    return RunningConsole.HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
  }
}
