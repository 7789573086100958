package io.cornerstone.recipes;

import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIf;

/** The scenarios on a real etcd, if there is one on the PATH. */
@EnabledIf("isInstalled")
class RealEtcdHoldIT extends HoldContract {
  private static ServerProcess etcd;

  static boolean isInstalled() {
    return RealEtcd.isAvailable();
  }

  @BeforeAll
  static void start() {
    // etcd waits for an election timeout at every start.
    etcd =
        ServerProcess.start(
            ServerBinary.of(RealEtcd.find().orElseThrow()),
            "--heartbeat-interval=20",
            "--election-timeout=200");
  }

  @AfterAll
  static void stop() {
    etcd.close();
  }

  @Override
  protected List<String> endpoints() {
    return List.of(etcd.clientUrl().toString());
  }

  @Override
  protected void restart() {
    etcd.kill();
    etcd.restart();
  }
}
