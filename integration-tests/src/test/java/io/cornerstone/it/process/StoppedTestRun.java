package io.cornerstone.it.process;

import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** A process that writes a key of a test to a running cluster, and waits to be stopped. */
final class StoppedTestRun {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  private StoppedTestRun() {}

  static List<String> command(String endpoint) {
    return List.of(
        System.getProperty("java.home") + "/bin/java",
        "-Xmx64m",
        "-XX:TieredStopAtLevel=1",
        "-cp",
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
        StoppedTestRun.class.getName(),
        endpoint);
  }

  public static void main(String[] args) throws IOException {
    PrintStream out = System.out;
    TestNamespace keys =
        TestNamespace.open(
            TestClusterConfig.DEFAULT.withBackend(new Backend.Endpoints(List.of(args[0]))));
    keys.newClient().kv().withTimeout(PATIENCE).put("left", "behind").join();
    out.println("written");
    var _ = System.in.read(); // Returns when the parent process ends.
  }
}
