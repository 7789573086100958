package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.maintenance.SnapshotResult;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.SnapshotRestore;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Shows a backup: saves a snapshot of a running cluster to a file, verifies it, and restores it as
 * a new cluster with the data of that time.
 */
final class SnapshotAndRestore {
  private static final URI PEER_URL = URI.create("http://127.0.0.1:2380");
  private static final String KEY = "orders/17";

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(SnapshotAndRestore::run, endpoints);
  }

  static void run(Client client, PrintStream out) throws IOException {
    Path directory = Files.createTempDirectory("cornerstone-backup");
    try {
      client.kv().put(KEY, "paid").join();
      SnapshotResult saved = client.maintenance().snapshot(directory.resolve("backup.db")).join();
      out.println("saved and checked: " + (saved.sizeBytes() == Files.size(saved.file())));
      client.kv().put(KEY, "overwritten by mistake").join();
      restore(saved.file(), directory.resolve("restored"), out);
    } finally {
      delete(directory);
    }
  }

  private static void restore(Path backup, Path dataDir, PrintStream out) {
    // A restore needs the peer URLs, since member ids are derived from them.
    ServerConfig config =
        ServerConfig.singleMember(dataDir)
            .withListeners(ListenerConfig.DEFAULT.withAdvertisedPeerUrls(List.of(PEER_URL)));
    SnapshotRestore.from(backup).run(config);
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      server.ready().join();
      try (Client client = Client.connect(server.clientUrls().getFirst().toString())) {
        out.println("restored: " + client.kv().get(KEY).join().kvs().get(0).value().utf8());
      }
    }
  }

  private static void delete(Path directory) throws IOException {
    List<Path> all;
    try (Stream<Path> files = Files.walk(directory)) {
      all = files.sorted(Comparator.reverseOrder()).toList();
    }
    for (Path file : all) {
      Files.delete(file);
    }
  }
}
