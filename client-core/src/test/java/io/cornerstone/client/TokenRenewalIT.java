package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.FakeWatchStore;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.protocol.EtcdError;
import io.grpc.Metadata;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens that are replaced before they expire. */
@Timeout(60)
class TokenRenewalIT {
  private static final Bytes KEY = Bytes.of("k");
  private static final Metadata.Key<String> TOKEN =
      Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

  private final FakeWatchStore store = new FakeWatchStore();
  private final FakeEtcd etcd = new FakeEtcd(store);

  @AfterEach
  void close() {
    etcd.close();
  }

  @Test
  void renewsAJwtBeforeItExpiresAlsoForStreams() {
    etcd.tokens = TokenRenewalIT::jwt;
    try (Client client = Client.connect(config())) {
      Events events = new Events();
      await(client.watch().listen(events).created());
      for (int i = 0; i < 3; i++) {
        int before = etcd.logins.get();
        store.put(String.valueOf(i));
        Eventually.holds(() -> etcd.logins.get() > before);
      }
      Eventually.holds(() -> store.opened() >= 3);
      store.put("3");
      events.awaitCount(4);
      assertThat(events.values()).containsExactly("0", "1", "2", "3");
      assertThat(events.wasDisconnected).isFalse();
      assertThat(await(client.diagnose()).endpoints().get(0).failures()).isZero();
      await(client.kv().get(KEY));
      assertThat(claims(lastToken())).contains("anna").doesNotContain("\"n\":1,");
    }
  }

  @ParameterizedTest
  @CsvSource({"e30.e30.c2ln, 1", "simple.7, 4"})
  void aFailedMemberCostsALoginOnlyWithASimpleToken(String token, int logins) {
    etcd.tokens = number -> token;
    try (Client client = Client.connect(config())) {
      Events events = new Events();
      await(client.watch().listen(events).created());
      for (int i = 1; i <= 3; i++) {
        store.failStreams(Status.UNAVAILABLE);
        store.put(String.valueOf(i));
        events.awaitCount(i);
      }
      assertThat(etcd.logins).hasValue(logins);
    }
  }

  @Test
  void renewsAnOpaqueTokenWithAConfiguredLifetime() {
    etcd.tokens = number -> "token." + number;
    try (Client client = Client.connect(config().withTokenTtl(Duration.ofSeconds(2)))) {
      await(client.kv().get(KEY));
      assertThat(tokens()).first().isEqualTo("token.1");
      Eventually.holds(() -> etcd.logins.get() >= 2);
      Eventually.holds(() -> {
        await(client.kv().get(KEY));
        return !Objects.equals(lastToken(), "token.1");
      });
    }
  }

  @Test
  void keepsAnOpaqueTokenWithoutAConfiguredLifetime() {
    etcd.tokens = number -> "token." + number;
    try (Client client = Client.connect(config())) {
      List<?> answers =
          IntStream.range(0, 50)
              .mapToObj(i -> client.kv().get(KEY))
              .map(LiveClientContract::await)
              .toList();
      assertThat(answers).hasSize(50);
      assertThat(etcd.logins).hasValue(1);
    }
  }

  /** After a restore, etcd waits for the log index in a simple token instead of rejecting it. */
  @ParameterizedTest
  @ValueSource(strings = {"late", "cancelled", "snapshot"})
  void replacesATokenThatTheServerLeavesUnanswered(String call, @TempDir Path directory) {
    etcd.tokens = number -> "token." + number;
    try (Client client = Client.connect(config().withConnectTimeout(Duration.ofMillis(500)))) {
      await(client.kv().get(KEY));
      etcd.onGet = (request, responses) -> {};
      Duration brief = Duration.ofMillis(100);

      Eventually.holds(() -> {
        CompletableFuture<?> unanswered =
            switch (call) {
              case "late" -> client.kv().withTimeout(brief).get(KEY);
              case "cancelled" -> client.kv().get(KEY).orTimeout(100, MILLISECONDS);
              default -> client.maintenance().withTimeout(brief).snapshot(directory.resolve("s"));
            };
        await(unanswered.handle((result, failure) -> true));
        return tokens().contains("token.2");
      });
    }
  }

  @Test
  void keepsATokenIfOnlySomeCallsAreSlow() {
    etcd.tokens = number -> "token." + number;
    etcd.onPut = (request, responses) -> {};
    try (Client client = Client.connect(config().withConnectTimeout(Duration.ofMinutes(1)))) {
      await(client.kv().get(KEY));
      Kv hasty = client.kv().withTimeout(Duration.ofMillis(50));

      // The second check of the token begins after the first one has ended.
      Eventually.holds(
          () -> await(hasty.put(KEY, KEY).handle((result, failure) -> etcd.gets.get() >= 3)));

      assertThat(etcd.logins).hasValue(1);
    }
  }

  /** A server takes a call without a token for one of the certificate's user, and refuses none. */
  @Test
  void aClientWithACertificateNoticesThatAccessControlIsOn() {
    TlsFiles tls =
        TlsFiles.DEFAULT.withKeyManager(() -> {
          throw new AssertionError("the fake server has no TLS");
        });
    try (Client client = Client.connect(config().withTls(tls))) {
      await(client.watch().listen(new Events()).created());
      etcd.tokens = number -> "token." + number;

      Eventually.holds(() -> store.opened() >= 2);
      await(client.kv().get(KEY));
      assertThat(lastToken()).isEqualTo("token.1");
    }
  }

  @Test
  void aFailingSupplierIsNamedAndDoesNotGetTheLoad() {
    String token = "eyJhbGciOiJIUzI1NiJ9.eyJ1c2VybmFtZSI6ImFubmEifQ.c2lnbmF0dXJl";
    AtomicInteger asked = new AtomicInteger();
    Supplier<String> failing =
        () -> {
          asked.incrementAndGet();
          throw new IllegalStateException("cannot parse " + token);
        };
    try (Client client = Client.connect(config().withTokenSupplier(failing))) {
      Kv hasty = client.kv().withTimeout(Duration.ofMillis(500));
      Eventually.holds(() -> failureOf(hasty.get(KEY)).contains("cannot parse ***"));

      int before = asked.get();
      IntStream.range(0, 1000)
          .mapToObj(i -> hasty.get(KEY))
          .toList()
          .forEach(call -> assertThat(failureOf(call)).doesNotContain("eyJ"));
      assertThat(asked.get() - before).isLessThan(50);
      assertThat(etcd.logins).hasValue(0);
    }
  }

  @Test
  void aCallThatEndsBetweenTwoRequestsForATokenNamesTheRejection() {
    Status invalid = FakeEtcd.status(EtcdError.INVALID_AUTH_TOKEN);
    etcd.onGet = (request, responses) -> responses.onError(invalid.asRuntimeException());
    try (Client client = Client.connect(config().withTokenSupplier(() -> "expired"))) {
      Kv hasty = client.kv().withTimeout(Duration.ofMillis(300));
      Eventually.holds(
          () -> failureOf(hasty.get(KEY)).contains("has rejected the last token of the supplier"));
    }
  }

  @Test
  void aSupplierThatHangsKeepsOneThreadUntilTheClientCloses() {
    AtomicInteger asked = new AtomicInteger();
    CompletableFuture<Void> interrupted = new CompletableFuture<>();
    Supplier<String> hanging =
        () -> {
          asked.incrementAndGet();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            interrupted.complete(null);
          }
          return "late";
        };
    try (Client client = Client.connect(config().withTokenSupplier(hanging))) {
      Kv hasty = client.kv().withTimeout(Duration.ofMillis(50));
      for (int i = 0; i < 3; i++) {
        Eventually.holds(() ->
            failureOf(hasty.get(KEY)).contains("supplier has not returned") && asked.get() > 0);
      }
      assertThat(asked).hasValue(1);
    }
    await(interrupted);
  }

  private static String failureOf(CompletableFuture<?> call) {
    return await(call.handle((result, failure) -> String.valueOf(failure)));
  }

  /** A token that ends at a whole second. For the client, the last one may expire at once. */
  private static String jwt(int number) {
    long exp = Clock.systemUTC().instant().getEpochSecond() + 3;
    String claims = "{\"username\":\"anna\",\"n\":%d,\"exp\":%d}".formatted(number, exp);
    Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
    return "e30." + encoder.encodeToString(claims.getBytes(StandardCharsets.UTF_8)) + ".c2ln";
  }

  private static String claims(String token) {
    byte[] claims = Base64.getUrlDecoder().decode(token.split("\\.", -1)[1]);
    return new String(claims, StandardCharsets.UTF_8);
  }

  private String lastToken() {
    List<String> tokens = tokens();
    return tokens.getLast();
  }

  /** The tokens of all requests so far. A login, which may come at any time, has none. */
  private List<String> tokens() {
    return etcd.headers.stream()
        .map(headers -> headers.get(TOKEN))
        .filter(Objects::nonNull)
        .toList();
  }

  private ClientConfig config() {
    return ClientConfig.DEFAULT
        .withEndpoints(List.of(etcd.endpoint()))
        .withCredentials(new Credentials("anna", "secret"));
  }
}
