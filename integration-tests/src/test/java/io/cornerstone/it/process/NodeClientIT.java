package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs a third-party client in another language, {@code etcd3} for Node.js, with keys,
 * transactions, leases, watches, locks, elections and users. The same script runs against the
 * executable jar, and in the long run also against a real etcd.
 *
 * <p>Skipped if {@code node} or {@code npm} is missing, or if npm cannot download the client.
 */
class NodeClientIT {
  private static final String CLIENT = "etcd3@1.1.2";
  private static final Duration INSTALL_TIMEOUT = Duration.ofSeconds(120);
  private static final Duration TIMEOUT = Duration.ofSeconds(120);
  private static final String SCRIPT = "trial.js";

  @TempDir static Path directory;

  @BeforeAll
  static void install() throws IOException {
    try (InputStream script =
        Objects.requireNonNull(NodeClientIT.class.getResourceAsStream("/etcd3/" + SCRIPT))) {
      Files.write(directory.resolve(SCRIPT), script.readAllBytes());
    }
    String npm =
        ("cd '%s' && node --version"
                + " && exec npm install --no-audit --no-fund --ignore-scripts --prefer-offline"
                + " --fetch-retries=0 --fetch-timeout=30000 --prefix . %s")
            .formatted(directory, CLIENT);
    CommandResult result = inShell(npm, INSTALL_TIMEOUT);
    Assumptions.assumeTrue(
        result.exitCode() == 0, "skipped, npm cannot install " + CLIENT + ": " + result.both());
  }

  static List<Target> targets() {
    return Target.withEtcdIf(Boolean.getBoolean("cornerstone.long"));
  }

  @ParameterizedTest
  @MethodSource("targets")
  void theClientWorks(Target target) {
    try (ServerProcess server = target.startQuickly()) {
      String run =
          "cd '%s' && exec node %s %s"
              .formatted(directory, SCRIPT, server.clientUrl().getAuthority());
      CommandResult result = inShell(run, TIMEOUT);
      assertThat(result.out())
          .as(result.err())
          .isEqualTo(
              """
              kv ok
              txn ok
              leases ok
              watches ok
              locks ok
              elections ok
              users ok
              all ok
              """);
      assertThat(result.exitCode()).isZero();
    }
  }

  private static CommandResult inShell(String command, Duration timeout) {
    try {
      return RunningCommand.run(List.of("sh", "-c", command), Map.of(), "", timeout);
    } catch (UncheckedIOException | AssertionError e) { // There is no shell, or it timed out.
      return new CommandResult(1, "", String.valueOf(e.getMessage()));
    }
  }
}
