package io.cornerstone.it.process;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.testkit.cluster.ServerBinary;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The program of release 7ecb28c2. {@code -Dcornerstone.released} names its built tree. */
final class Released {
  private static final String PROPERTY = "cornerstone.released";

  private Released() {}

  /** Returns the program, or skips the test. */
  static ServerBinary orSkip() {
    String tree = System.getProperty(PROPERTY, "");
    assumeTrue(!tree.isEmpty(), "-D" + PROPERTY + " is not set");
    return ServerBinary.ofCheckout(Path.of(tree).toAbsolutePath());
  }

  /** Runs the program until it exits. */
  static CommandResult run(String... arguments) {
    return RunningCommand.run(
        orSkip().with(List.of(arguments)), Map.of(), "", Duration.ofMinutes(1));
  }
}
