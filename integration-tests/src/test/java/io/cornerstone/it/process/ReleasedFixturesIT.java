package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes the {@link Fixture fixtures}; {@code -Dcornerstone.fixtures=DIR} keeps them. */
class ReleasedFixturesIT {
  @Test
  void theReleaseWritesSmallFixtures(@TempDir Path dir) throws IOException, InterruptedException {
    Path released = dir.resolve("released");
    try (ServerProcess server =
        ServerProcess.start(Released.orSkip(), "--enable-v2", "--bcrypt-cost=4")) {
      String url = server.clientUrl().toString();
      Fixture.fill(url);
      save(url, released);
      Fixture.asRoot(url, "put", "last", "acknowledged"); // Too late for the store.
      server.kill();
      Fixture.copy(server.dataDir(), released.resolve("killed"));
      server.restart();
      Fixture.assertServed(url);
      assertThat(server.stop()).isZero();
      Fixture.copy(server.dataDir(), released.resolve("stopped"));
    }
    Path raised = dir.resolve("raised");
    Fixture.copy(released.resolve("stopped"), raised.resolve("stopped"));
    raise(raised);

    Path target = Path.of(System.getProperty("cornerstone.fixtures", dir.toString()));
    Fixture.pack(released, target.resolve(Fixture.RELEASED));
    Fixture.pack(raised, target.resolve(Fixture.RAISED));
    assertThat(Files.size(target.resolve(Fixture.RELEASED))).isLessThan(20_000);
    assertThat(Files.size(target.resolve(Fixture.RAISED))).isLessThan(20_000);
  }

  private static void raise(Path raised) throws IOException {
    ServerConfig config = ServerConfig.singleMember(raised.resolve("stopped"));
    try (LaterMember member = LaterMember.start(config)) {
      Fixture.asRoot(member.url(), "compaction", "2");
      member.run().kill();
    }
    Fixture.copy(raised.resolve("stopped"), raised.resolve("killed"));
    try (LaterMember member = LaterMember.start(config)) {
      Fixture.assertServed(member.url());
      save(member.url(), raised);
    }
  }

  private static void save(String url, Path directory) throws IOException {
    Path file = Files.createDirectories(directory).resolve("snapshot.db");
    Fixture.asRoot(url, "snapshot", "save", file.toString());
  }
}
