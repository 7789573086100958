package io.cornerstone.testkit.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.SnapshotRestore;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.env.Disk;
import io.cornerstone.testkit.host.MemberAddress;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Client and server on a file system like that of Windows: drive letters, backslashes, no colons in
 * names, no POSIX attributes, directories that cannot be opened, and the rules of {@link
 * WindowsDisk}.
 */
class WindowsFilesIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final FileSystem files = Jimfs.newFileSystem(Configuration.windows());
  private final WindowsDisk disk = new WindowsDisk();
  private final List<ServerRun> runs = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    runs.forEach(ServerRun::kill);
    files.close();
  }

  @Test
  void aSnapshotIsSavedOverAnOlderOneAndRestored() throws Exception {
    Path backups = Files.createDirectories(files.getPath("C:\\My Backups"));
    Path backup = backups.resolve("backup.db");
    ServerConfig first = members("first").get(0);
    start(first).ready().get(PATIENCE.toSeconds(), SECONDS);
    try (Client client = connect(first)) {
      client.maintenance().snapshot(backup).join();
      client.kv().put("a", "saved").join();
      client.maintenance().snapshot(backup).join();
    }
    assertThat(disk.list(backups)).containsExactly("backup.db");

    ServerConfig second = members("second").get(0);
    SnapshotRestore.from(backup).run(second);

    try (EmbeddedServer _ = EmbeddedServer.start(second);
        Client client = connect(second)) {
      assertThat(client.kv().get("a").join().first().orElseThrow().value().utf8())
          .isEqualTo("saved");
    }
  }

  @Test
  void aMemberCatchesUpBySnapshotDefragmentsAndRestarts() throws Exception {
    List<ServerConfig> members = members("m1", "m2", "m3");
    ServerRun first = start(members.get(0));
    start(members.get(1));
    first.ready().get(PATIENCE.toSeconds(), SECONDS);
    try (Client client = connect(members.get(0))) {
      for (int i = 0; i < 20; i++) {
        client.kv().put("key/" + i % 10, "value " + i).join();
      }
    }

    ServerConfig late = members.get(2);
    ServerRun run = start(late);
    run.ready().get(PATIENCE.toSeconds(), SECONDS);
    try (Client client = connect(late)) {
      client.kv().compact(client.kv().get("key/0").join().header().revision()).join();
      client.maintenance().defragment(late.listeners().clientUrls().get(0).toString()).join();
    }
    run.close();
    assertThat(disk.openFiles()).noneMatch(file -> file.startsWith(run.dataDir()));
    start(late).ready().get(PATIENCE.toSeconds(), SECONDS);

    try (Client client = connect(late)) {
      GetOptions own = GetOptions.DEFAULT.withSerializable();
      assertThat(client.kv().get(KeyRange.prefix("key/"), own).join().count()).isEqualTo(10);
    }
    assertThat(disk.list(run.dataDir().resolve("member\\store")))
        .as("the store of the snapshot has replaced the first one")
        .isNotEmpty()
        .doesNotContain("0".repeat(16));
    assertThat(disk.refused()).isEmpty();
  }

  private List<ServerConfig> members(String... names) {
    List<MemberAddress> addresses = List.of(names).stream().map(MemberAddress::free).toList();
    Map<String, List<URI>> peers = new TreeMap<>();
    addresses.forEach(member -> peers.put(member.name(), List.of(URI.create(member.peerUrl()))));
    return addresses.stream().map(address -> member(address, peers)).toList();
  }

  private ServerConfig member(MemberAddress address, Map<String, List<URI>> peers) {
    ServerConfig config = ServerConfig.DEFAULT;
    return config
        .withName(address.name())
        .withCluster(config.cluster().withInitialMembers(peers))
        .withListeners(
            config
                .listeners()
                .withClientUrls(List.of(URI.create(address.clientUrl())))
                .withPeerUrls(List.of(URI.create(address.peerUrl()))))
        .withStorage(
            config
                .storage()
                .withDataDir(files.getPath("C:\\Program Data", address.name()))
                .withSnapshotCount(5)
                .withSnapshotCatchUpEntries(1));
  }

  private ServerRun start(ServerConfig config) {
    ServerRun run =
        ServerRun.start(
            config,
            new ServerSeams() {
              @Override
              public Disk disk() {
                return disk;
              }
            });
    runs.add(run);
    return run;
  }

  private static Client connect(ServerConfig member) {
    String endpoint = member.listeners().clientUrls().get(0).toString();
    return Client.connect(
        ClientConfig.DEFAULT.withEndpoints(List.of(endpoint)).withCallTimeout(PATIENCE));
  }
}
