package io.cornerstone.benchmarks.recipes;

import io.cornerstone.benchmarks.Peer;
import io.cornerstone.benchmarks.PeerTable;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Compares our server, client and recipes with ZooKeeper and Curator. Each round starts a new
 * server of one system, with one member that syncs its log to disk, and a client process with the
 * load. The systems take turns, and each round starts with the other one; the table shows the
 * medians. Both servers run with the same JVM flags.
 *
 * <pre>
 * mvn -q -ntp -Dquick -DskipTests -Pbaselines verify
 * java -cp benchmarks/target/cornerstone-benchmarks.jar \
 *     io.cornerstone.benchmarks.recipes.RecipeComparison [rounds] [seconds per line]
 * </pre>
 */
public final class RecipeComparison {
  private static final List<String> SERVER_JVM =
      List.of(
          Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-Xms512m",
          "-Xmx512m",
          "-XX:+UseSerialGC");

  private final Path root;
  private final Path curatorJar;

  /** A running server. */
  private record Server(String endpoint, AutoCloseable process) implements AutoCloseable {
    @Override
    public void close() throws Exception {
      process.close();
    }
  }

  private record Contestant(Peer peer, Callable<Server> server) {}

  private RecipeComparison(Path root) {
    this.root = root;
    this.curatorJar = root.resolve("benchmarks/baselines/curator/target/peer-curator.jar");
  }

  /** Runs three rounds with 5 s per line, unless the arguments set other values. */
  public static void main(String[] arguments) throws Exception {
    int rounds = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 3;
    int seconds = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 5;
    new RecipeComparison(Path.of("").toAbsolutePath()).run(rounds, seconds);
  }

  private void run(int rounds, int seconds) throws Exception {
    List<Contestant> contestants = new ArrayList<>(contestants());
    PeerTable table =
        new PeerTable(contestants.stream().map(contestant -> contestant.peer().name()).toList());
    for (int round = 1; round <= rounds; round++) {
      for (Contestant contestant : contestants) {
        Peer peer = contestant.peer();
        System.out.println(peer.name() + ", round " + round);
        try (Server server = contestant.server().call()) {
          peer.run(List.of(server.endpoint(), seconds + "000"), System.out)
              .forEach(result -> table.add(peer.name(), result));
        }
      }
      Collections.reverse(contestants);
    }
    table.print(System.out);
  }

  private List<Contestant> contestants() {
    return List.of(
        new Contestant(
            new Peer(
                "Cornerstone",
                root.resolve("benchmarks/target/cornerstone-benchmarks.jar"),
                CornerstoneRecipes.class.getName()),
            this::startCornerstone),
        new Contestant(
            new Peer("Curator", curatorJar, "io.cornerstone.benchmarks.curator.CuratorRecipes"),
            this::startZooKeeper));
  }

  private Server startCornerstone() {
    List<String> command = new ArrayList<>(SERVER_JVM);
    command.addAll(List.of("-jar", root.resolve("cli/target/cornerstone-server.jar").toString()));
    ServerProcess process = ServerProcess.start(new ServerBinary("cornerstone", command));
    return new Server(process.clientUrl().toString(), process);
  }

  /** Does not wait until the server is ready, since Curator does. */
  private Server startZooKeeper() throws IOException {
    int port;
    try (ServerSocket socket = new ServerSocket(0)) {
      port = socket.getLocalPort();
    }
    Path directory = Files.createTempDirectory("zookeeper-");
    List<String> command = new ArrayList<>(SERVER_JVM);
    command.addAll(
        List.of(
            "-Dzookeeper.admin.enableServer=false",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
            "-cp",
            curatorJar.toString(),
            "org.apache.zookeeper.server.ZooKeeperServerMain",
            Integer.toString(port),
            directory.toString(),
            "2000", // The default interval of its clock, in milliseconds.
            "0")); // Any number of connections.
    Process process = new ProcessBuilder(command).inheritIO().start();
    return new Server(
        "127.0.0.1:" + port,
        () -> {
          process.destroyForcibly().waitFor();
          delete(directory);
        });
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }
}
