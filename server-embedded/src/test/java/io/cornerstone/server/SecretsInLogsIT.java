package io.cornerstone.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.AuthEnableRequest;
import io.cornerstone.protocol.wire.AuthGrpc;
import io.cornerstone.protocol.wire.AuthUserAddRequest;
import io.cornerstone.protocol.wire.AuthUserChangePasswordRequest;
import io.cornerstone.protocol.wire.AuthUserGrantRoleRequest;
import io.cornerstone.protocol.wire.AuthenticateRequest;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses passwords, tokens, keys and values on servers that write every log at every level, and
 * searches the output for them.
 */
@Timeout(value = 120, unit = TimeUnit.SECONDS, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SecretsInLogsIT {
  private static final Path PRIVATE_KEY =
      Path.of("src", "test", "resources", "keys", "p256.pkcs8.pem");
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
  private static final String PASSWORD = "correct-horse-battery";
  private static final String NEW_PASSWORD = "staple-this-instead";
  private static final String KEY = "a-very-secret-key";
  private static final String VALUE = "a-very-secret-value";

  private final List<String> secrets =
      new ArrayList<>(List.of(PASSWORD, NEW_PASSWORD, KEY, VALUE, "$2a$", "$2b$", "$2y$"));
  private final List<String> tokens = new ArrayList<>();
  @TempDir private Path directory;

  @Test
  void noLogContainsSecrets() throws Exception {
    final Path output = directory.resolve("output");
    final Process process = start(directory, output);
    try {
      Waits.until("the members serve", () -> read(output).contains(LoggingMembers.URLS));
      final String[] urls =
          read(output).replaceAll("(?s).*" + LoggingMembers.URLS + "([^\n]*)\n.*", "$1").split(" ");
      use(URI.create(urls[0]), URI.create(urls[1]));
      use(URI.create(urls[2]), URI.create(urls[3]));
      process.getOutputStream().close();
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    final String log = read(output);
    assertThat(log).contains("DEBUG", "FINE");
    assertThat(log).as("the login, without its token").contains(fingerprint(tokens.get(0)));
    for (Path key : List.of(PRIVATE_KEY, tlsFile("key.pem"))) {
      // A short last line could occur by chance.
      Files.readAllLines(key).stream()
          .filter(line -> !line.startsWith("-") && line.length() > 16)
          .forEach(secrets::add);
    }
    secrets.addAll(tokens);
    for (String secret : secrets) {
      assertAbsent(log, secret);
    }
    assertSignedTokensAreNotStored(directory.resolve("signed"));
  }

  /** Otherwise a copy of the data would contain tokens that are still valid. */
  private void assertSignedTokensAreNotStored(Path data) throws IOException {
    final List<Path> files;
    try (Stream<Path> all = Files.walk(data)) {
      files = all.filter(Files::isRegularFile).toList();
    }
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      final String content = Files.readString(file, ISO_8859_1);
      for (String token : tokens) {
        assertThat(content.contains(token)).as(file.toString()).isFalse();
      }
    }
  }

  private static Process start(Path directory, Path output) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx512m",
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=trace",
            "-cp",
            System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
            LoggingMembers.class.getName(),
            directory.toString(),
            PRIVATE_KEY.toString())
        .redirectErrorStream(true)
        .redirectOutput(output.toFile())
        .start();
  }

  private static String read(Path file) {
    try {
      return Files.readString(file, ISO_8859_1); // The last character may be incomplete.
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Logs in at one member and uses the token at both. */
  private void use(URI url, URI other) throws IOException, InterruptedException {
    final ManagedChannel channel = channel(url);
    final ManagedChannel otherChannel = channel(other);
    try {
      final AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
      auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword(PASSWORD).build());
      auth.userGrantRole(
          AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
      auth.authEnable(AuthEnableRequest.getDefaultInstance());
      final String token = login(auth, PASSWORD);
      putAndGet(with(token, channel));
      Waits.until("the other member knows the token", () -> isAccepted(with(token, otherChannel)));
      overHttp(other, token);
      AuthGrpc.newBlockingStub(with(token, channel))
          .userChangePassword(
              AuthUserChangePasswordRequest.newBuilder()
                  .setName("root")
                  .setPassword(NEW_PASSWORD)
                  .build());
      assertThatThrownBy(() -> putAndGet(with(token, channel)))
          .isInstanceOf(StatusRuntimeException.class);
      assertThatThrownBy(() -> putAndGet(with(token + "x", channel)))
          .isInstanceOf(StatusRuntimeException.class);
      assertThatThrownBy(() -> login(auth, PASSWORD)).isInstanceOf(StatusRuntimeException.class);
      putAndGet(with(login(auth, NEW_PASSWORD), channel));
    } finally {
      channel.shutdownNow();
      otherChannel.shutdownNow();
    }
  }

  private Path tlsFile(String name) {
    return directory.resolve("signed/fixtures/client").resolve(name);
  }

  private ManagedChannel channel(URI url) throws IOException {
    final ChannelCredentials credentials =
        url.getScheme().equals("https")
            ? TlsChannelCredentials.newBuilder().trustManager(tlsFile("cert.pem").toFile()).build()
            : InsecureChannelCredentials.create();
    return NettyChannelBuilder.forAddress(url.getHost(), url.getPort(), credentials).build();
  }

  private String login(AuthGrpc.AuthBlockingStub auth, String password) {
    final String token =
        auth.authenticate(
                AuthenticateRequest.newBuilder().setName("root").setPassword(password).build())
            .getToken();
    tokens.add(token);
    return token;
  }

  private static Channel with(String token, Channel channel) {
    final Metadata headers = new Metadata();
    headers.put(TOKEN, token);
    return ClientInterceptors.intercept(
        channel, MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static void putAndGet(Channel channel) {
    final KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(channel);
    final ByteString key = ByteString.copyFromUtf8(KEY);
    kv.put(PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(VALUE)).build());
    assertThat(kv.range(RangeRequest.newBuilder().setKey(key).build()).getCount()).isEqualTo(1);
  }

  private static boolean isAccepted(Channel channel) {
    try {
      putAndGet(channel);
      return true;
    } catch (StatusRuntimeException e) {
      return false;
    }
  }

  private void overHttp(URI url, String token) throws IOException, InterruptedException {
    final String login = "{\"name\":\"root\",\"password\":\"" + PASSWORD + "\"}";
    for (String call : List.of("auth/authenticate " + login, "kv/range {\"key\":\"YQ==\"}")) {
      final String[] parts = call.split(" ", 2);
      final HttpResponse<String> response =
          HttpClient.newHttpClient()
              .send(
                  HttpRequest.newBuilder(url.resolve("/v3/" + parts[0]))
                      .header("Authorization", token)
                      .POST(HttpRequest.BodyPublishers.ofString(parts[1]))
                      .build(),
                  HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
      if (response.body().contains("token")) {
        tokens.add(response.body().replaceAll(".*\"token\":\"([^\"]+)\".*", "$1"));
      }
    }
  }

  private static String fingerprint(String token) {
    return Hashing.sha256().hashString(token, UTF_8).toString().substring(0, 12);
  }

  /** Looks for the text itself, and for the bytes as logs of network data show them. */
  private static void assertAbsent(String log, String secret) {
    final String hex = HexFormat.of().formatHex(secret.getBytes(UTF_8));
    for (String form : List.of(secret, hex)) {
      final int at = log.indexOf(form);
      assertThat(at)
          .as(() -> "found: " + log.substring(Math.max(0, at - 500), at + form.length()))
          .isNegative();
    }
  }
}
