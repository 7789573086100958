package io.cornerstone.benchmarks.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.benchmarks.PeerResult;
import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The server of a contestant, and the process that runs {@link RecipeLoad} against it. */
final class RecipeProcesses implements AutoCloseable {
  private static final Path SERVER_JAR = Path.of("cli/target/cornerstone-server.jar");
  private static final Path CURATOR_JAR =
      Path.of("benchmarks/baselines/curator/target/peer-curator.jar");
  private static final String SERVER_GC = "-XX:+UseSerialGC";
  private static final String ONLY_ERRORS = "-Dorg.slf4j.simpleLogger.defaultLogLevel=error";

  private final Server server;
  private final Process load;

  private record Server(String endpoint, Runnable stop) {}

  private RecipeProcesses(Server server, Process load) {
    this.server = server;
    this.load = load;
  }

  /** Throws {@link IllegalArgumentException} if a program of the contestant is missing. */
  static void requirePrograms(Contestant contestant, Path etcd) {
    Path program =
        switch (contestant) {
          case CORNERSTONE -> SERVER_JAR;
          case ETCD -> etcd;
          case CURATOR -> CURATOR_JAR;
        };
    if (!Files.isRegularFile(program)) {
      throw new IllegalArgumentException(
          "the contestant " + contestant.argument() + " needs " + program);
    }
  }

  static RecipeProcesses start(Contestant contestant, Path etcd) throws IOException {
    Server server =
        switch (contestant) {
          case CORNERSTONE ->
              start("cornerstone", java(SERVER_GC, "-jar", SERVER_JAR.toAbsolutePath().toString()));
          case ETCD -> start("etcd", List.of(etcd.toString()));
          case CURATOR -> startZooKeeper();
        };
    boolean isCurator = contestant == Contestant.CURATOR;
    List<String> command =
        java(
            "-XX:+UseG1GC",
            ONLY_ERRORS,
            "-cp",
            isCurator ? CURATOR_JAR.toString() : System.getProperty("java.class.path"),
            isCurator
                ? "io.cornerstone.benchmarks.curator.CuratorRecipes"
                : CornerstoneRecipes.class.getName(),
            server.endpoint());
    try {
      return new RecipeProcesses(
          server,
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
    } catch (IOException e) {
      server.stop().run();
      throw e;
    }
  }

  private static List<String> java(String... arguments) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return Stream.concat(Stream.of(java, "-Xms512m", "-Xmx512m"), Stream.of(arguments)).toList();
  }

  private static Server start(String label, List<String> command) {
    ServerProcess process = ServerProcess.start(new ServerBinary(label, command));
    return new Server(process.clientUrl().toString(), process::close);
  }

  /** Does not wait until the server is ready, since Curator does. */
  private static Server startZooKeeper() throws IOException {
    int port;
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    Path directory = Files.createTempDirectory("zookeeper-");
    Path settings =
        Files.write(
            directory.resolve("zoo.cfg"),
            List.of(
                "clientPortAddress=127.0.0.1",
                "clientPort=" + port,
                "dataDir=" + directory.toString().replace('\\', '/'),
                "tickTime=2000",
                "maxClientCnxns=0", // Any number of connections.
                "admin.enableServer=false"));
    List<String> command =
        java(
            SERVER_GC,
            ONLY_ERRORS,
            "-cp",
            CURATOR_JAR.toString(),
            "org.apache.zookeeper.server.ZooKeeperServerMain",
            settings.toString());
    Process process = new ProcessBuilder(command).inheritIO().start();
    return new Server(
        "127.0.0.1:" + port,
        () -> {
          process.destroyForcibly().onExit().join();
          delete(directory);
        });
  }

  private static void delete(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Runs one line, and waits for its result. */
  PeerResult measure(RecipeLine line, Duration duration) throws IOException {
    Writer orders = load.outputWriter(UTF_8);
    orders.write(line.name() + " " + duration.toMillis() + "\n");
    orders.flush();
    BufferedReader answers = load.inputReader(UTF_8);
    for (String answer = answers.readLine(); answer != null; answer = answers.readLine()) {
      Optional<PeerResult> result = PeerResult.parse(answer);
      if (result.isPresent()) {
        return result.get();
      }
      System.err.println(answer);
    }
    throw new IllegalStateException("the load has failed in the line " + line.argument());
  }

  @Override
  public void close() {
    load.destroy();
    load.onExit().join();
    server.stop().run();
  }
}
