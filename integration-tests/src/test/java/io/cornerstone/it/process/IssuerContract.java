package io.cornerstone.it.process;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.cli.ctl.Ctl;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tokens of another issuer, on a server that can only verify them, so that every login fails. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
@SuppressWarnings("NullAway.Init")
abstract class IssuerContract {
  private static final Duration LONG = Duration.ofHours(1);
  private static final String OLD = EtcdError.AUTH_OLD_REVISION.message();
  private static final String INVALID = EtcdError.INVALID_AUTH_TOKEN.message();

  private final AtomicInteger users = new AtomicInteger();
  private Issuer issuer;
  private TestCluster cluster;
  private Client anonymous;

  abstract TestClusterConfig verifying(Path publicKey);

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    issuer = new Issuer();
    cluster = TestCluster.start(verifying(issuer.writePublicKey(directory.resolve("key.pem"))));
    anonymous = Client.connect(config());
    anonymous.auth().roleAdd("app").join();
    anonymous.auth().roleGrant("app", Permission.readWrite(KeyRange.prefix("app/"))).join();
    anonymous.auth().userAddWithoutPassword("anna").join();
    anonymous.auth().userGrantRole("anna", "app").join();
    anonymous.auth().userAddWithoutPassword("root").join();
    anonymous.auth().userGrantRole("root", "root").join();
    anonymous.auth().enable().join();
  }

  @AfterAll
  void stop() {
    if (cluster != null) {
      anonymous.close();
      cluster.close();
    }
  }

  @Test
  void theRevisionNeedsNoValidToken() {
    String stale = token("anna", LONG);
    changeUsers();
    for (String token : List.of(stale, token("anna", LONG.negated()))) {
      try (Client client = Client.connect(config().withToken(token))) {
        assertThat(client.auth().status().join().authRevision()).isEqualTo(revision());
      }
    }
    assertThat(ctl(Map.of(), "auth", "status")).contains("AuthRevision: " + revision());
  }

  @Test
  void aFixedTokenFailsAtItsFirstRejection() {
    String token = token("anna", LONG);
    // Repeats until this deadline would exceed the time limit of the test.
    try (Client client = Client.connect(config().withToken(token).withCallTimeout(LONG))) {
      client.kv().put("app/fixed", "v").join();
      changeUsers();
      assertThatThrownBy(() -> client.kv().get("app/fixed").join())
          .hasMessageContaining(OLD)
          .hasMessageNotContaining(token);
      assertThat(client.watch().key("app/fixed").listen(event -> {}).ended())
          .succeedsWithin(PATIENCE)
          .isInstanceOf(WatchEnd.Refused.class);
      assertThat(client.config() + " " + client.diagnose().join()).doesNotContain(token);
    }
  }

  /** The supplier reads the revision through the client that waits for it. */
  @Test
  void aChangeOfUsersCostsOneTokenAndNoLock() {
    AtomicInteger asked = new AtomicInteger();
    CompletableFuture<Client> self = new CompletableFuture<>();
    ClientConfig config =
        config()
            .withTokenSupplier(() -> {
              asked.incrementAndGet();
              return issuer.token("anna", self.join().auth().status().join().authRevision(), LONG);
            });
    try (Client client = Client.connect(config)) {
      self.complete(client);
      Hold hold = new Mutex(Session.open(client, LONG).join(), "app/lock").acquire().join();
      assertThat(asked).hasValue(1);

      changeUsers();
      IntStream.range(0, 100)
          .mapToObj(i -> client.kv().put("app/" + i, "v"))
          .toList()
          .forEach(CompletableFuture::join);

      assertThat(asked).hasValue(2);
      assertThat(hold.isHeld()).isTrue();
      assertThat(client.kv().get(hold.key()).join().kvs()).hasSize(1);
    }
  }

  @Test
  void watchersOutliveShortTokensAndAFailureOfTheSupplier() {
    List<String> tokens = new CopyOnWriteArrayList<>();
    AtomicInteger asked = new AtomicInteger();
    ClientConfig config =
        config()
            .withTokenSupplier(() -> {
              if (asked.incrementAndGet() == 2) {
                throw new IllegalStateException("the issuer is down");
              }
              tokens.add(token("anna", Duration.ofSeconds(3)));
              return tokens.getLast();
            });
    try (Client client = Client.connect(config)) {
      List<String> first = new CopyOnWriteArrayList<>();
      client.watch().key("app/w").listen(event -> first.add(event.key().utf8())).created().join();
      client.kv().put("app/w", "v").join();
      try (Client expiring = Client.connect(config().withToken(tokens.get(0)))) {
        Eventually.holds(
            () -> expiring.kv().get("app/w").handle((found, failure) -> failure != null).join());
      }

      List<String> second = new CopyOnWriteArrayList<>();
      Watcher later =
          client.watch().prefix("app/w").listen(event -> second.add(event.key().utf8()));
      later.created().join();
      client.kv().put("app/w", "v").join();
      client.kv().put("app/w-last", "v").join();

      Eventually.holds(() -> first.size() >= 2 && second.size() >= 2);
      assertThat(first).containsExactly("app/w", "app/w");
      assertThat(second).containsExactly("app/w", "app/w-last");
    }
  }

  @Test
  void aTokenFileIsReadAgain(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("token"), token("anna", LONG) + "\r\n");
    ClientConfig read = ClientConfig.fromProperties(Map.of("token-file", file.toString()));
    try (Client client =
        Client.connect(read.withEndpoints(cluster.endpoints()).withCallTimeout(PATIENCE))) {
      client.kv().put("app/file", "1").join();
      changeUsers();
      CompletableFuture<?> put = client.kv().put("app/file", "2");
      Files.writeString(file, token("anna", LONG));
      assertThat(put).succeedsWithin(PATIENCE);
    }
    assertThat(ctl(Map.of(), "--token-file=" + file, "get", "app/file")).isEqualTo("app/file\n2\n");
  }

  @Test
  void ctlTakesATokenAsEtcdctlDoes() {
    String token = token("anna", LONG);
    assertThat(ctl(Map.of(), "--auth-jwt-token=" + token, "put", "app/c", "v")).isEqualTo("OK\n");
    assertThat(ctl(Map.of("ETCDCTL_AUTH_JWT_TOKEN", token), "put", "other", "v"))
        .contains("permission denied");
    assertThat(ctl(Map.of(), "--auth-jwt-token", token("anna", LONG.negated()), "get", "app/c"))
        .isEqualTo("Error: " + INVALID + "\n");
  }

  @Test
  void theConsoleFindsThePermissionsOfTheTokensUser() {
    Client client = Client.connect(config().withToken(token("anna", LONG)));
    try (Viewer viewer = new Viewer(client, InstantSource.system())) {
      assertThat(viewer.user()).isEqualTo("anna");
      Eventually.holds(() -> {
        var _ = viewer.changes(0, key -> true, Duration.ZERO);
        return viewer.readableKey().utf8().equals("app/");
      });
    }
  }

  private void changeUsers() {
    try (Client root = Client.connect(config().withToken(token("root", LONG)))) {
      root.auth().userAddWithoutPassword("user" + users.incrementAndGet()).join();
    }
  }

  private String token(String user, Duration lifetime) {
    return issuer.token(user, revision(), lifetime);
  }

  private long revision() {
    return anonymous.auth().status().join().authRevision();
  }

  private ClientConfig config() {
    return ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()).withCallTimeout(PATIENCE);
  }

  private String ctl(Map<String, String> variables, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--endpoints=" + String.join(",", cluster.endpoints()));
    all.add("--command-timeout=30s");
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(output, true, UTF_8);
    var _ = Ctl.run(all, Console.of(InputStream.nullInputStream(), out, out, variables));
    return output.toString(UTF_8);
  }
}
