package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Shows the server embedded in a program: it keeps its data after a restart on the same directory.
 * It chooses free ports unless the configuration sets them.
 */
final class ServerInProcess {
  private static final String KEY = "greeting";

  /** Takes the data directory as an argument; without one, uses a temporary directory. */
  void main(String[] arguments) throws IOException {
    Path dataDir =
        arguments.length > 0
            ? Path.of(arguments[0])
            : Files.createTempDirectory("cornerstone-server");
    run(dataDir, System.out);
  }

  static void run(Path dataDir, PrintStream out) {
    ServerConfig config = ServerConfig.singleMember(dataDir);
    try (EmbeddedServer server = EmbeddedServer.start(config);
        Client client = connect(server)) {
      client.kv().put(KEY, "hello").join();
      out.println("is leader: " + server.isLeader());
    }
    try (EmbeddedServer server = EmbeddedServer.start(config);
        Client client = connect(server)) {
      out.println("after a restart: " + client.kv().get(KEY).join().kvs().get(0).value().utf8());
    }
  }

  private static Client connect(EmbeddedServer server) {
    server.ready().join();
    return Client.connect(server.clientUrls().getFirst().toString());
  }
}
