package io.cornerstone.cli.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.TlsConfig;
import io.cornerstone.server.tls.TestAuthority;
import io.cornerstone.server.x509.Pem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Endpoints, keys and transactions as people give them to {@code ctl} and to the client. */
@Timeout(120)
class TypedInputIT {
  @TempDir private static Path directory;
  private static final TestAuthority AUTHORITY = new TestAuthority();
  private static EmbeddedServer server;
  private static String plain;
  private static String encrypted;

  @BeforeAll
  static void start() throws Exception {
    TestAuthority.write(file("s.crt"), file("s.key"), AUTHORITY.issue("server", "127.0.0.1"));
    TestAuthority.write(file("c.crt"), file("c.key"), AUTHORITY.issue("client"));
    Files.writeString(file("ca.pem"), "\uFEFF" + Pem.text(AUTHORITY.certificate()));
    Files.writeString(
        file("both.pem"), Files.readString(file("c.key")) + Files.readString(file("c.crt")));
    plain = "127.0.0.1:" + FreePorts.one();
    encrypted = "127.0.0.1:" + FreePorts.one();
    List<URI> urls = List.of(URI.create("http://" + plain), URI.create("https://" + encrypted));
    server =
        EmbeddedServer.start(
            ServerConfig.DEFAULT
                .withListeners(ListenerConfig.DEFAULT.withClientUrls(urls))
                .withClientTls(
                    TlsConfig.DEFAULT
                        .withCertificate(file("s.crt"), file("s.key"))
                        .withTrustedCa(file("ca.pem"))));
    server.ready().join();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static Path file(String name) {
    return directory.resolve(name);
  }

  @Test
  void aClientWithACaNeverSendsItsPasswordInPlainText() throws IOException {
    try (ServerSocket listener = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
      listener.setSoTimeout(60_000);
      Map<String, String> variables =
          Map.of(
              "ETCDCTL_ENDPOINTS",
              "127.0.0.1:" + listener.getLocalPort(),
              "ETCDCTL_CACERT",
              file("s.crt").toString(),
              "ETCDCTL_USER",
              "root:secret");
      try (Client client = Client.connect(ClientConfig.fromEnvironment(variables))) {
        var _ = client.kv().withTimeout(Duration.ofSeconds(60)).get("k");
        try (Socket connection = listener.accept()) {
          assertThat(connection.getInputStream().read()).as("a TLS handshake").isEqualTo(0x16);
        }
      }
    }
  }

  @Test
  void callsToOneMemberUseTlsToo() {
    TlsFiles files =
        TlsFiles.DEFAULT
            .withTrustedCa(file("ca.pem"))
            .withCertificate(file("both.pem"), file("both.pem"));
    ClientConfig config =
        ClientConfig.DEFAULT.withCallTimeout(Duration.ofSeconds(60)).withTls(files);
    try (Client client = Client.connect(config.withEndpoints(List.of(encrypted)))) {
      assertThat(client.maintenance().status(encrypted).join().header().memberId())
          .isEqualTo(server.memberId());
    }
  }

  @Test
  void connectTakesAListInOneText() {
    try (Client client = Client.connect("127.0.0.1:" + FreePorts.one() + "," + plain)) {
      assertThat(client.kv().withTimeout(Duration.ofSeconds(60)).get("none").join().count())
          .isZero();
    }
  }

  @Test
  void endpointsMayHaveSpacesQuotesAndCapitals() {
    assertThat(ctl("", "--endpoints=" + plain + ", HTTP://" + plain, "put", "e", "1"))
        .isEqualTo("0 OK\n");
    assertThat(ctl(Map.of("ETCDCTL_ENDPOINTS", "\"" + plain + "\"\r"), new byte[0], "get", "e"))
        .isEqualTo("0 e\n1\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rsa.pkcs1.pem", "p256.sec1.pem"})
  void keysMayHaveTheOldFormats(String name) throws IOException {
    Path key = resource(name);
    Path certificate = resource(name.replaceFirst("\\..*", ".certificate.pem"));
    // The files are accepted, so the command gets as far as the port, on which nothing listens.
    assertThat(
            ctl(
                "",
                "--endpoints=127.0.0.1:" + FreePorts.one(),
                "--command-timeout=1ms",
                "--cert=" + certificate,
                "--key=" + key,
                "get",
                "k"))
        .startsWith("1 Error: context deadline exceeded");
  }

  private static Path resource(String name) throws IOException {
    try (InputStream in = TestAuthority.class.getResourceAsStream("/keys/" + name)) {
      return Files.write(file(name), in.readAllBytes());
    }
  }

  @Test
  void anUnusableKeyIsReportedInOneLine() throws Exception {
    for (String type : List.of("PKCS12", "JKS")) {
      KeyStore store = KeyStore.getInstance(type);
      store.load(null, null);
      try (OutputStream out = Files.newOutputStream(file(type))) {
        store.store(out, "secret".toCharArray());
      }
      assertThat(withKey(type)).hasLineCount(1).contains(file(type) + ": the file is not PEM");
    }
    assertThat(withKey("s.key")).hasLineCount(1).contains("does not match the certificate");
    assertThat(withKey("none")).hasLineCount(1).contains("no such file: " + file("none"));
  }

  private static String withKey(String key) {
    return ctl(
        "",
        "--endpoints=" + encrypted,
        "--cert=" + file("c.crt"),
        "--key=" + file(key),
        "get",
        "k");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\uFEFFver(\"none\") = \"0\"\r\n\r\nput r yes\r\n\r\n\r\n",
        "ver(\"none\") = \"0\"\n\nput r yes\n\nput r no\n",
        "ver(\"none\") = \"0\"\n\nput r yes"
      })
  void runsATransactionAsEditorsSaveIt(String text) {
    assertThat(ctl(text, "--endpoints=" + plain, "txn")).isEqualTo("0 SUCCESS\n\nOK\n");
  }

  @Test
  void anIncompleteOrGarbledTransactionDoesNotRun() {
    String at = "--endpoints=" + plain;
    assertThat(ctl("ver(\"a\") = \"0\"\n", at, "txn")).isEqualTo("3 Error: EOF\n");
    assertThat(ctl("\nput never 1\n", at, "txn", "-i")).endsWith("Error: EOF\n");
    assertThat(ctl("\nput never\nput b 1\n", at, "txn")).startsWith("128 Error: put");
    for (Charset charset : List.of(ISO_8859_1, UTF_16LE)) {
      assertThat(ctl(Map.of(), "\nput never ü\n\n\n".getBytes(charset), at, "txn"))
          .isEqualTo("3 Error: the input is not UTF-8: save it as UTF-8\n");
    }
    assertThat(ctl("", at, "get", "never")).isEqualTo("0 ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lease grant 9223372036854775807",
        "lock l --ttl=9223372036854775807 -- true",
        "--user=:secret get k",
        "--endpoints=, endpoint status",
        "--endpoints=a endpoint status",
        "--endpoints=b defrag",
        "--cacert=no-such-ca.pem --endpoints=https://127.0.0.1:1 endpoint health"
      })
  void badInputEndsWithAMessage(String line) {
    Map<String, String> variables =
        line.contains("--endpoints") ? Map.of() : Map.of("ETCDCTL_ENDPOINTS", plain);
    assertThat(ctl(variables, new byte[0], line.split(" ")))
        .contains("Error: ")
        .doesNotContain("Exception", "\tat ");
  }

  @Test
  void aRefusedPasswordInQuotesIsPointedOut() {
    try (EmbeddedServer guarded = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      guarded.ready().join();
      String at = "--endpoints=" + guarded.clientUrls().get(0);
      assertThat(ctl("", at, "user", "add", "root:secret")).startsWith("0 ");
      assertThat(ctl("", at, "auth", "enable")).startsWith("0 ");
      assertThat(ctl("", at, "--user=root:'secret'", "get", "a"))
          .isEqualTo(
              "1 Error: etcdserver: authentication failed, invalid user ID or password;"
                  + " the password is in quotes, which count as part of it\n");
    }
  }

  @Test
  void aRefusedUserWithoutAPasswordIsPointedOut() {
    try (EmbeddedServer guarded = EmbeddedServer.start(ServerConfig.DEFAULT)) {
      guarded.ready().join();
      String url = guarded.clientUrls().get(0).toString();
      assertThat(ctl("", "--endpoints=" + url, "user", "add", "root:secret")).startsWith("0 ");
      assertThat(ctl("", "--endpoints=" + url, "auth", "enable")).startsWith("0 ");
      ClientConfig config =
          ClientConfig.fromProperties(
              Map.of("endpoints", url, "user", "root", "call-timeout", "30s"));
      try (Client client = Client.connect(config)) {
        assertThatThrownBy(() -> client.kv().get("a").join())
            .hasMessageContaining("; the password is empty or not set");
      }
    }
  }

  private static String ctl(String input, String... arguments) {
    return ctl(Map.of(), input.getBytes(UTF_8), arguments);
  }

  /** Returns the exit code and both outputs. */
  private static String ctl(Map<String, String> variables, byte[] input, String... arguments) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(bytes, true, UTF_8);
    List<String> words = new ArrayList<>(List.of("--command-timeout=60s", "--dial-timeout=60s"));
    words.addAll(List.of(arguments));
    int exitCode = Ctl.run(words, Console.of(new ByteArrayInputStream(input), out, out, variables));
    return exitCode + " " + bytes.toString(UTF_8);
  }
}
