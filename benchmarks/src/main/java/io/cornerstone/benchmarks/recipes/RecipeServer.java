package io.cornerstone.benchmarks.recipes;

import static io.cornerstone.benchmarks.recipes.LoadProcess.ADAPTERS_JAR;
import static io.cornerstone.benchmarks.recipes.LoadProcess.CURATOR_JAR;
import static io.cornerstone.benchmarks.recipes.LoadProcess.ONLY_ERRORS;
import static io.cornerstone.benchmarks.recipes.LoadProcess.java;

import io.cornerstone.benchmarks.recipes.RecipePlan.Contestant;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The running server of a contestant.
 *
 * @param stop ends the process and deletes its data
 */
public record RecipeServer(String endpoint, Runnable stop) {
  private static final Path SERVER_JAR = Path.of("cli/target/cornerstone-server.jar");
  private static final Path LAUNCHER = Path.of("bin/cornerstone");
  private static final String SERVER_GC = "-XX:+UseSerialGC";

  /** Throws {@link IllegalArgumentException} if a program of the contestant is missing. */
  static void requirePrograms(Contestant contestant, Path etcd) {
    Path program =
        switch (contestant) {
          case CORNERSTONE -> SERVER_JAR;
          case ETCD -> etcd;
          case CURATOR -> CURATOR_JAR;
          case SPRING, KOTLIN, COROUTINES -> ADAPTERS_JAR;
        };
    if (!Files.isRegularFile(program)) {
      throw new IllegalArgumentException(
          "the contestant " + contestant.argument() + " needs " + program);
    }
  }

  static RecipeServer start(Contestant contestant, Path etcd) throws IOException {
    return switch (contestant) {
      case CORNERSTONE, SPRING, KOTLIN, COROUTINES ->
          start("cornerstone", List.of(LAUNCHER.toAbsolutePath().toString()));
      case ETCD -> start("etcd", List.of(etcd.toString()));
      case CURATOR -> startZooKeeper();
    };
  }

  private static RecipeServer start(String label, List<String> command) {
    ServerProcess process = ServerProcess.start(new ServerBinary(label, command));
    return new RecipeServer(process.clientUrl().toString(), process::close);
  }

  /** Does not wait until the server is ready, since Curator does. */
  public static RecipeServer startZooKeeper() throws IOException {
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
    return new RecipeServer(
        "127.0.0.1:" + port,
        () -> {
          process.destroyForcibly().onExit().join();
          delete(directory);
        });
  }

  static void delete(Path directory) {
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
