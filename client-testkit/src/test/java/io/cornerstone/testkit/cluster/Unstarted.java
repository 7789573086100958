package io.cornerstone.testkit.cluster;

import io.cornerstone.testkit.cluster.process.ProcessCluster;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.util.List;
import java.util.function.UnaryOperator;

/** Creates members without starting them, so that a test can fill their data directories. */
public final class Unstarted {
  private Unstarted() {}

  public static ServerProcess member(ServerBinary binary, String... flags) {
    return cluster(binary, 1, flags).members().get(0);
  }

  public static ProcessCluster cluster(ServerBinary binary, int size, String... flags) {
    return new ProcessCluster(binary, size, List.of(flags), UnaryOperator.identity());
  }
}
