package io.cornerstone.it.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.ServerBinary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The program of a release. {@code -Dcornerstone.released} names the tree that {@code
 * tools/released/test} has built, whose name is the version.
 */
final class Released {
  private static final String PROPERTY = "cornerstone.released";

  private Released() {}

  /** Returns the program, or skips the test. */
  static ServerBinary orSkip() {
    return ServerBinary.ofCheckout(tree());
  }

  static Path jar() {
    return tree().resolve("cli/target/cornerstone-server.jar");
  }

  static String version() {
    return tree().getFileName().toString();
  }

  /** Runs the program until it exits. */
  static CommandResult run(String... arguments) {
    return RunningCommand.run(
        orSkip().with(List.of(arguments)), Map.of(), "", Duration.ofMinutes(1));
  }

  private static Path tree() {
    String tree = System.getProperty(PROPERTY, "");
    assumeTrue(!tree.isEmpty(), "-D" + PROPERTY + " is not set");
    return Path.of(tree).toAbsolutePath().normalize();
  }
}
