package io.cornerstone.cli.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.settings.ServerFlags;
import io.cornerstone.cli.settings.ServerSettings;
import io.cornerstone.cli.v2.EtcdWithV2;
import io.cornerstone.cli.v2.V2Http;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clusters that start from a discovery URL on a server with {@code --enable-v2}. */
@Timeout(300)
class V2DiscoveryIT {
  private final Queue<EmbeddedServer> servers = new ConcurrentLinkedQueue<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  @TempDir Path dir;

  @AfterEach
  void stop() {
    threads.shutdownNow();
    servers.forEach(EmbeddedServer::kill);
  }

  @Test
  void ourMembersFormOneCluster() {
    String flag = discovery(3);
    List<CompletableFuture<EmbeddedServer>> members =
        Stream.of("a", "b", "c")
            .map(name -> CompletableFuture.supplyAsync(() -> start(name, flag), threads))
            .toList();
    for (CompletableFuture<EmbeddedServer> member : members) {
      V2Http http = V2Http.of(Waits.get(member, V2Http.TIMEOUT));
      assertThat(member.join().clusterId()).isEqualTo(members.get(0).join().clusterId());
      assertThat(http.send("GET /").body())
          .as("without --enable-v2")
          .isEqualTo("404 page not found\n");
    }
    assertThatThrownBy(() -> start("late", flag)).hasMessage("discovery: cluster is full");
    assertThatThrownBy(() -> start("lost", flag + "x")).hasMessage("discovery: size key not found");
    assertThatThrownBy(() -> start("lost", flag.replace("/v2/", "/v1/")))
        .hasMessageStartingWith("discovery: bad discovery endpoint");
    assertThatThrownBy(() -> start("lost", "--discovery=token"))
        .hasMessage("--discovery must be an http or https URL");
  }

  @Test
  void membersOfEtcdFormOneCluster() throws IOException {
    String flag = discovery(3);
    try (EtcdWithV2 a = new EtcdWithV2(dir, "a", flag);
        EtcdWithV2 b = new EtcdWithV2(dir, "b", flag);
        EtcdWithV2 c = new EtcdWithV2(dir, "c", flag)) {
      for (EtcdWithV2 member : List.of(a, b, c)) {
        String url = member.ready().url().toString();
        Waits.until(
            "the member is known", () -> a.ready().ok("GET /v2/machines").body().contains(url));
      }
    }
  }

  @Test
  void aMemberCanRegisterAgainButNotUnderAnotherName() {
    String flag = discovery(1);
    int port = FreePorts.one();
    assertThat(discover(flags("a", port, flag)).cluster().initialMembers()).containsOnlyKeys("a");
    assertThat(discover(flags("a", port, flag)).cluster().initialMembers()).containsOnlyKeys("a");
    assertThatThrownBy(() -> discover(flags("b", port, flag)))
        .hasMessage("discovery: found duplicate id");
  }

  private String discovery(int size) {
    V2Http service = V2Http.of(start("service", "--enable-v2"));
    service.ok("PUT /_etcd/registry/token/_config/size value=" + size);
    return "--discovery=" + service.url() + "/v2/keys/_etcd/registry/token";
  }

  private EmbeddedServer start(String name, String flag) {
    FlagValues values = flags(name, FreePorts.one(), flag);
    EmbeddedServer server = ProcessRun.startServer(discover(values), values);
    servers.add(server);
    return server;
  }

  private static ServerConfig discover(FlagValues values) {
    return Bootstrap.complete(ServerSettings.toConfig(values), values);
  }

  private FlagValues flags(String name, int port, String flag) {
    return CommandLine.read(
        ServerFlags.table(),
        List.of(
            "--name=" + name,
            "--data-dir=" + dir.resolve(name),
            "--listen-client-urls=http://127.0.0.1:0",
            "--advertise-client-urls=http://127.0.0.1:0",
            "--listen-peer-urls=http://127.0.0.1:" + port,
            "--initial-advertise-peer-urls=http://127.0.0.1:" + port,
            flag),
        Map.of());
  }
}
