package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.testkit.cluster.TestPorts;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Writes the {@link Fixture fixtures} of a release into {@code -Dcornerstone.fixtures=DIR}. */
@EnabledIfSystemProperty(named = "cornerstone.fixtures", matches = ".+")
class ReleasedFixturesIT {
  @Test
  void theReleaseWritesSmallFixtures(@TempDir Path dir) throws Exception {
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
    writeInstance(InstanceFixture.class, released.resolve("instance"));
    pack(released, Released.version() + ".zip");
    restore(released.resolve("snapshot.db"), dir.resolve("restore"));
    writeInstance(WaitNoteFixture.class, dir.resolve("notes/waiting"));
    pack(dir.resolve("notes"), Released.version() + "-waiting.zip");
    RefusalFixture.write(dir.resolve("refusal"), dir);
    pack(dir.resolve("refusal"), Released.version() + "-refused.zip");
  }

  private static void restore(Path snapshot, Path directory) throws IOException {
    String dataDir = "--data-dir=" + directory.resolve("restored");
    CommandResult result =
        Released.run("snapshot", "restore", snapshot.toString(), dataDir, "--bump-revision=0");
    assertThat(result.exitCode()).as(result.both()).isZero();
    pack(directory, Released.version() + "-restored.zip");
  }

  private static void pack(Path directory, String name) throws IOException {
    Path archive = Path.of(System.getProperty("cornerstone.fixtures"), name);
    Fixture.pack(directory, archive);
    assertThat(Files.size(archive)).isLessThan(60_000);
  }

  private static void writeInstance(Class<?> program, Path dataDir) throws URISyntaxException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            String.join(
                File.pathSeparator,
                Released.jar().toString(),
                home(program),
                home(Eventually.class)),
            program.getName(),
            dataDir.toString(),
            TestPorts.some(1).get(0).toString());
    CommandResult result =
        RunningCommand.run(command, Map.of("HOSTNAME", "host-a"), "", Duration.ofMinutes(2));
    assertThat(result.exitCode()).as(result.both()).isZero();
  }

  private static String home(Class<?> type) throws URISyntaxException {
    return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
  }

  private static void save(String url, Path directory) throws IOException {
    Path file = Files.createDirectories(directory).resolve("snapshot.db");
    Fixture.asRoot(url, "snapshot", "save", file.toString());
  }
}
