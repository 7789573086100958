package io.cornerstone.recipes.queue;

import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIf;

/** The queue on a real etcd, if there is one on the PATH. */
@EnabledIf("io.cornerstone.testkit.cluster.RealEtcd#isAvailable")
class RealEtcdWorkQueueIT extends WorkQueueContract {
  private static ServerProcess etcd;

  @BeforeAll
  static void start() {
    etcd = ServerProcess.start(ServerBinary.of(RealEtcd.find().orElseThrow()));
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
