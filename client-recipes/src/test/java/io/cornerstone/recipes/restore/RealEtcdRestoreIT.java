package io.cornerstone.recipes.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.SnapshotRestore;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.Backup;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios on a real etcd, if there is one on the PATH. */
@EnabledIf("io.cornerstone.testkit.cluster.RealEtcd#isAvailable")
class RealEtcdRestoreIT extends RestoreContract {
  @TempDir private Path directory;

  @Override
  Backend backend() {
    return new Backend.Program(ServerBinary.of(RealEtcd.find().orElseThrow()));
  }

  /** etcd answers no request whose token names a log index that it has not reached. */
  @Test
  void aClientWithoutStreamsReplacesItsTokenOfTheLostLog() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withBackend(backend())
            .withMembers(1)
            .withAccessControl()
            .withFlags("--heartbeat-interval=10", "--election-timeout=50");
    try (TestCluster cluster = TestCluster.start(config)) {
      Backup backup = cluster.faults().backup();
      try (Client writer = cluster.newClient()) {
        Kv kv = writer.kv().withTimeout(TestCluster.PATIENCE);
        Stream.generate(() -> kv.put("k", "lost")).limit(50).toList().forEach(put -> put.join());
      }
      ClientConfig settings = config.clientConfig(cluster.endpoints());
      try (Client client = Client.connect(settings.withConnectTimeout(Duration.ofMillis(500)))) {
        client.kv().withTimeout(TestCluster.PATIENCE).get("k").join();

        cluster.faults().restore(backup);

        Kv kv = client.kv().withTimeout(Duration.ofMillis(300));
        cluster.await("an answer", () -> kv.get("k").handle((r, e) -> e == null).join());
      }
    }
  }

  /** etcdctl cannot raise a revision, so our server does that, and etcdctl restores the result. */
  @Override
  Runnable prepareRaisedRestore(TestCluster cluster) {
    assumeTrue(etcdctl("snapshot", "--help").contains("restore"), "this etcdctl cannot restore");
    Path saved = directory.resolve("saved.db");
    String peerUrl;
    try (Client client = cluster.newClient()) {
      client.maintenance().withTimeout(TestCluster.PATIENCE).snapshot(saved).join();
      peerUrl = client.cluster().memberList().join().members().get(0).peerUrls().get(0);
    }
    return () -> {
      TestMember member = cluster.member(0);
      member.kill();
      Path restored = directory.resolve("restored");
      String output =
          etcdctl(
              "snapshot",
              "restore",
              raised(saved, peerUrl).toString(),
              "--name=" + member.name(),
              "--data-dir=" + restored,
              "--initial-cluster=" + member.name() + "=" + peerUrl,
              "--initial-advertise-peer-urls=" + peerUrl);
      assertThat(restored).as(output).isDirectory();
      try {
        Files.move(member.dataDir(), directory.resolve("lost"));
        Files.move(restored, member.dataDir());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      cluster.restartAll();
    };
  }

  /** The peer URL decides the member id, which etcdctl 3.4 leaves in the file. */
  private Path raised(Path saved, String peerUrl) {
    ServerConfig config =
        ServerConfig.singleMember(directory.resolve("temporary"))
            .withListeners(
                ListenerConfig.DEFAULT
                    .withClientUrls(List.of(URI.create("http://127.0.0.1:0")))
                    .withPeerUrls(List.of(URI.create(peerUrl))));
    SnapshotRestore.from(saved).withRevisionIncrease(Disaster.INCREASE).run(config);
    Path raised = directory.resolve("raised.db");
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      server.ready().join();
      try (Client client = Client.connect(server.clientUrls().get(0).toString())) {
        client.maintenance().withTimeout(TestCluster.PATIENCE).snapshot(raised).join();
      }
    }
    return raised;
  }

  private static String etcdctl(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, RealEtcd.find().orElseThrow().etcdctl().toString());
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
