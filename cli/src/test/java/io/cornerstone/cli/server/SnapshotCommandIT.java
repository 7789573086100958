package io.cornerstone.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.client.Client;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotCommandIT {
  @TempDir private Path temp;
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of("snapshot"));
    all.addAll(List.of(arguments));
    return Main.run(
        all, Map.of(), new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
  }

  private void assertOneLine(String part) {
    assertThat(err.toString(UTF_8).lines()).singleElement().asString().contains(part);
    assertThat(out.toString(UTF_8)).isEmpty();
  }

  @Test
  void aMissingFileIsOneLine() {
    assertThat(run("status", temp.resolve("nix").toString())).isEqualTo(ExitCode.FAILED);
    assertOneLine("nix does not exist");
  }

  @Test
  void aForeignFileIsRefusedAndNothingIsLeftBehind() throws IOException {
    Path file = temp.resolve("foreign");
    Files.write(file, new byte[20_001]);
    Path target = temp.resolve("data");
    assertThat(run("restore", file.toString(), "--data-dir", target.toString()))
        .isEqualTo(ExitCode.FAILED);
    assertOneLine("has no digest at its end");
    err.reset();
    assertThat(run("restore", "--skip-hash-check", file.toString(), "--data-dir=" + target))
        .isEqualTo(ExitCode.FAILED);
    assertOneLine("foreign, byte 0: this is not a database of etcd");
    try (var names = Files.list(temp)) {
      assertThat(names).containsExactly(file);
    }
  }

  @Test
  void reportsTheVersionOfASavedFile() {
    Path file = temp.resolve("saved.db");
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = Client.connect(server.clientUrls().get(0).toString())) {
      server.ready().join();
      client.maintenance().snapshot(file).join();
    }
    assertThat(run("status", file.toString(), "-w", "json")).isEqualTo(ExitCode.OK);
    assertThat(out.toString(UTF_8)).contains("\"version\":\"3.6.0\"");
  }

  @Test
  void aMemberStartsOnTheLogThatARestoreHasWrittenToItsWalDir() {
    Path file = temp.resolve("saved.db");
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = server.newClient()) {
      server.ready().join();
      client.kv().put("key", "value").join();
      client.maintenance().snapshot(file).join();
    }
    Path data = temp.resolve("data");
    Path log = temp.resolve("log");

    assertThat(run("restore", file.toString(), "--data-dir=" + data, "--wal-dir=" + log))
        .isEqualTo(ExitCode.OK);

    StorageConfig storage = StorageConfig.DEFAULT.withDataDir(data).withWalDir(log);
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT.withStorage(storage));
        Client client = server.newClient()) {
      server.ready().join();
      assertThat(client.kv().get("key").join().count()).isOne();
    }
    out.reset();
    assertThat(run("restore", file.toString(), "--data-dir=" + data + "2", "--wal-dir=" + log))
        .isEqualTo(ExitCode.FAILED);
    assertOneLine("already has a log");
  }

  @ParameterizedTest
  @CsvSource({
    "--name=default, 1000000000",
    "--mark-compacted, 1000000000",
    "--bump-revision=5, 5",
    "--bump-revision=5 --mark-compacted, 5",
    "--bump-revision=0, 0",
    "--bump-revision=0 --mark-compacted=false, 0"
  })
  void aRestoreRaisesTheRevisionUnlessToldOtherwise(String flags, long increase) {
    Path file = temp.resolve("saved.db");
    long saved;
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT);
        Client client = server.newClient()) {
      server.ready().join();
      saved = client.kv().put("key", "value").join().header().revision();
      client.maintenance().snapshot(file).join();
    }
    Path data = temp.resolve("data");
    List<String> words = new ArrayList<>(List.of("restore", file.toString(), "--data-dir=" + data));
    words.addAll(List.of(flags.split(" ")));

    assertThat(run(words.toArray(String[]::new))).isEqualTo(ExitCode.OK);

    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.singleMember(data));
        Client client = server.newClient()) {
      server.ready().join();
      assertThat(client.kv().get("key").join().header().revision()).isEqualTo(saved + increase);
    }
  }

  @Test
  void markCompactedMustNotContradictTheIncrease() {
    assertThat(run("restore", "f", "--mark-compacted=false")).isEqualTo(ExitCode.USAGE);
    assertOneLine("pass --bump-revision 0");
    err.reset();
    assertThat(run("restore", "f", "--bump-revision=0", "--mark-compacted"))
        .isEqualTo(ExitCode.USAGE);
    assertOneLine("drop one of the two flags");
  }

  @Test
  void reportsWrongUsageInASingleLine() {
    assertThat(run()).isEqualTo(ExitCode.USAGE);
    assertThat(run("save", "f")).isEqualTo(ExitCode.USAGE);
    assertThat(run("status")).isEqualTo(ExitCode.USAGE);
    assertThat(run("status", "a", "b")).isEqualTo(ExitCode.USAGE);
    assertThat(run("status", "a", "-w", "xml")).isEqualTo(ExitCode.USAGE);
    assertThat(err.toString(UTF_8).lines()).hasSize(5);
  }

  @Test
  void theHelpHasEveryFlag() {
    assertThat(run("--help")).isEqualTo(ExitCode.OK);
    assertThat(out.toString(UTF_8))
        .contains("--initial-cluster '", "--skip-hash-check 'false'", "--write-out 'simple'");
  }
}
