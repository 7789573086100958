package io.cornerstone.it.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.server.AccessConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.JwtConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock is held while a password is changed as the manual says. */
class PasswordRotationIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onOurServer(boolean hasJwts) throws Exception {
    AccessConfig simple = AccessConfig.DEFAULT.withBcryptCost(4);
    AccessConfig access =
        hasJwts ? simple.withJwt(JwtConfig.of("HS256").withPrivateKey(key())) : simple;
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT.withAccess(access))) {
      server.ready().join();
      rotate(server.clientUrls().get(0));
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onEtcd(boolean hasJwts) throws Exception {
    Optional<Judge> judge = Judge.find();
    assumeTrue(judge.isPresent(), Judge.MISSING);
    try (ServerProcess etcd =
        ServerProcess.start(
            new ServerBinary("etcd", List.of(judge.orElseThrow().binary().toString())),
            "--auth-token=" + (hasJwts ? "jwt,sign-method=HS256,priv-key=" + key() : "simple"),
            "--bcrypt-cost=4")) {
      rotate(etcd.clientUrl());
    }
  }

  /** A named pipe without a writer blocks its reader, as a file on a hung disk does. */
  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void aFileWhoseReadHangsLeavesTheLastPassword() throws Exception {
    Path file = Files.writeString(directory.resolve("password"), "first\n");
    AccessConfig access = AccessConfig.DEFAULT.withBcryptCost(4);
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT.withAccess(access))) {
      server.ready().join();
      ClientConfig config =
          ClientConfig.DEFAULT
              .withEndpoints(List.of(server.clientUrls().get(0).toString()))
              .withCallTimeout(PATIENCE)
              .withPasswordFile("root", file);
      Files.delete(file);
      assertThat(new ProcessBuilder("mkfifo", file.toString()).start().waitFor()).isZero();
      try (Client root = Client.connect(config)) {
        root.auth().roleAdd("root").join();
        root.auth().userAdd("root", "first").join();
        root.auth().userGrantRole("root", "root").join();
        root.auth().enable().join();
        assertThat(root.kv().get("any").join().first()).isEmpty();
      } finally {
        new RandomAccessFile(file.toFile(), "rw").close(); // Ends the read.
      }
    }
  }

  private Path key() throws IOException {
    return Files.writeString(directory.resolve("jwt.key"), "0123456789abcdef".repeat(2));
  }

  private void rotate(URI url) throws Exception {
    ClientConfig config =
        ClientConfig.DEFAULT.withEndpoints(List.of(url.toString())).withCallTimeout(PATIENCE);
    Path file = Files.writeString(directory.resolve("password"), "first\n");
    try (Client root = Client.connect(config.withCredentials(new Credentials("root", "first")))) {
      root.auth().roleAdd("root").join();
      for (String user : List.of("root", "app")) {
        root.auth().userAdd(user, "first").join();
        root.auth().userGrantRole(user, "root").join();
      }
      root.auth().enable().join();
      try (Coordinator app = Coordinator.connect(config.withPasswordFile("app", file));
          CoordinatedHold hold = app.lock("held").acquire(PATIENCE)) {
        Files.writeString(file, "second\n");
        root.auth().userChangePassword("app", "first").join(); // Forces a login between the steps.
        app.lock("between").acquire(PATIENCE).close();
        root.auth().userChangePassword("app", "second").join();
        long before = renewals(app);
        Eventually.holds(() -> renewals(app) > before);
        app.lock("after").acquire(PATIENCE).close();
        assertThat(hold.isHeld()).isTrue();
      }
    }
  }

  private static long renewals(Coordinator app) {
    return app.client().diagnose().join().keepAlives().received();
  }
}
