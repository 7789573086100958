package io.cornerstone.it.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FreePorts;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the classes that a fresh JVM loads until its first lock, which is most of the CPU time of
 * a start, and its threads at rest. The JDK's classes differ between its versions, and do not
 * count. The limits of an instance are those of a leader. Raise a limit only for something that a
 * first lock needs.
 *
 * <p>A slow machine adds the classes of a watch, and for an instance those of calls that fail
 * during an election: together about 65 of the client. So the plain client has the closer limit for
 * these.
 */
final class FootprintIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** What a lock does not need. */
  private static final Pattern UNNEEDED =
      Pattern.compile(
          String.join(
              "|",
              "protocol\\.wire\\.(Auth|Lock|Election|Health)Grpc$",
              "\\.(Gateway|HealthRoutes|GrpcAuth|JvmGauges|RecorderEvents.*)$",
              "RecipeRecorder\\$",
              "protobuf\\.(DescriptorProtos|TextFormat|util\\.)",
              "\\.gson\\.",
              "\\.tcnative\\.",
              "\\.handler\\.ssl\\.Jdk"));

  /** The most threads of each name. A busy callback pool keeps four for half a minute. */
  private static final Map<String, Integer> CLIENT_THREADS =
      Map.of("cornerstone-client-loop", 1, "cornerstone-callback", 4, "cornerstone-network", 3);

  /**
   * One of each. They serve sockets, wait for a failure, have a timer, or check a leader's quorum.
   */
  private static final List<String> INSTANCE_THREADS =
      List.of(
          "socket-instance",
          "socket",
          "supervisor",
          "stop",
          "autopilot",
          "lookup",
          "upkeep",
          "raft",
          "apply",
          "watch",
          "peer",
          "read");

  @TempDir private Path folder;

  @Test
  void anInstance() throws Exception {
    final List<String> all =
        Stream.generate(() -> "127.0.0.1:" + FreePorts.one()).limit(3).toList();
    final String addresses = String.join(",", all);
    final Map<String, Integer> threads = new TreeMap<>(CLIENT_THREADS);
    INSTANCE_THREADS.forEach(name -> threads.put(name, 1));
    try (ClusterInstance second = Program.instance(addresses, all.get(1), folder.resolve("2"));
        ClusterInstance third = Program.instance(addresses, all.get(2), folder.resolve("3"))) {
      check(
          Map.of(
              "io.cornerstone.server.", 1480,
              "io.cornerstone.protocol.", 260,
              "io.cornerstone.client.", 420,
              "io.cornerstone.recipes.", 369,
              "io.grpc.", 1550,
              "com.google.", 430,
              "", 107),
          threads,
          List.of(addresses, all.get(0), folder.resolve("1").toString()));
      second.kill();
      third.kill();
    }
  }

  @Test
  void aPlainClient() throws Exception {
    try (EmbeddedServer server =
        EmbeddedServer.start(ServerConfig.singleMember(folder.resolve("1")))) {
      server.ready().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      check(
          Map.of(
              "io.cornerstone.protocol.", 190,
              "io.cornerstone.client.", 376,
              "io.cornerstone.recipes.", 368,
              "io.grpc.", 1320,
              "com.google.", 301,
              "", 99),
          CLIENT_THREADS,
          List.of(server.clientUrls().get(0).toString()));
    }
  }

  /**
   * @param classesMax limits by prefix of the name; the empty prefix stands for all other classes
   */
  private void check(
      Map<String, Integer> classesMax, Map<String, Integer> threadsMax, List<String> arguments)
      throws Exception {
    final Path classLog = folder.resolve("classes");
    final Path output = folder.resolve("output");
    final List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ActiveProcessorCount=8",
                "-Xlog:class+load:file=" + classLog.getFileName() + ":none:filecount=0",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName()));
    command.addAll(arguments);
    final Process child =
        new ProcessBuilder(command)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      Eventually.holds(
          "the first lock", PATIENCE, () -> !child.isAlive() || !threads(output).isEmpty());
      assertThat(child.isAlive()).as("%s", lines(output)).isTrue();
      checkClasses(lines(classLog), classesMax);
      Eventually.holds(
          "few threads",
          PATIENCE,
          () -> surplus(threads(output), threadsMax).isEmpty(),
          () -> "too many: " + surplus(threads(output), threadsMax));
    } finally {
      child.destroyForcibly().waitFor();
    }
  }

  private static void checkClasses(List<String> log, Map<String, Integer> limits) {
    final List<String> loaded =
        log.stream()
            .map(line -> line.split(" ", 2)[0])
            .takeWhile(name -> !name.equals(Locked.class.getName()))
            .filter(name -> !name.matches("(javax?|jdk|sun|com\\.sun)\\..*"))
            .sorted()
            .toList();
    final SoftAssertions softly = new SoftAssertions();
    softly.assertThat(loaded).contains(Coordinator.class.getName());
    softly.assertThat(loaded.stream().filter(UNNEEDED.asPredicate())).as("unneeded").isEmpty();
    limits.forEach((prefix, limit) -> {
      final List<String> group =
          loaded.stream().filter(name -> group(name, limits.keySet()).equals(prefix)).toList();
      System.out.printf("classes %s*: %d of %d%n", prefix, group.size(), limit);
      softly
          .assertThat(group.size())
          .as("classes, with their nested classes and lambdas: %s", byOuterClass(group))
          .isLessThanOrEqualTo(limit);
    });
    softly.assertAll();
  }

  private static String group(String name, Set<String> prefixes) {
    return prefixes.stream().filter(p -> !p.isEmpty() && name.startsWith(p)).findAny().orElse("");
  }

  private static Map<String, Integer> byOuterClass(List<String> names) {
    final Map<String, Integer> counts = new TreeMap<>();
    names.forEach(name -> counts.merge(name.split("\\$", 2)[0], 1, Integer::sum));
    return counts;
  }

  private static Map<String, Integer> surplus(List<String> names, Map<String, Integer> limits) {
    final Map<String, Integer> counts = new TreeMap<>();
    names.forEach(name -> counts.merge(name.replaceFirst("-\\d.*", ""), 1, Integer::sum));
    counts.entrySet().removeIf(kind -> kind.getValue() <= limits.getOrDefault(kind.getKey(), 0));
    return counts;
  }

  /** Returns the latest complete list that the program has printed. */
  private static List<String> threads(Path output) {
    return lines(output).stream()
        .filter(line -> line.startsWith("threads [") && line.endsWith("]"))
        .map(line -> List.of(line.substring(9, line.length() - 1).split(", ")))
        .reduce(List.of(), (earlier, later) -> later);
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  /** Its loading marks the first lock in the log of classes. */
  private static final class Locked {}

  /** Takes a lock, and then prints its new threads until it is killed or its parent has ended. */
  static final class Program {
    static ClusterInstance instance(String addresses, String own, Path data) {
      return ClusterInstance.start(
          JoinConfig.of(addresses),
          ServerConfig.singleMember(data)
              .withListeners(
                  ListenerConfig.DEFAULT.withPeerUrls(List.of(URI.create("http://" + own)))));
    }

    public static void main(String[] args) throws Exception {
      final Set<Thread> ofJvm = Thread.getAllStackTraces().keySet();
      final Client client;
      if (args.length == 1) {
        client =
            Client.connect(
                ClientConfig.DEFAULT
                    .withEndpoints(List.of(args[0]))
                    .withCallTimeout(PATIENCE)
                    .withConnectTimeout(PATIENCE));
      } else {
        final ClusterInstance instance = instance(args[0], args[1], Path.of(args[2]));
        instance.ready().join();
        client = instance.newClient();
      }
      Coordinator.of(client, CoordinatorOptions.DEFAULT.withSessionTtl(PATIENCE))
          .lock("first")
          .run(PATIENCE, hold -> {});
      var _ = new Locked();
      final ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
      while (parent.isAlive()) {
        System.out.println(
            "threads "
                + Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> !ofJvm.contains(thread))
                    .map(Thread::getName)
                    // The JDK's threads for delays and for asynchronous stages.
                    .filter(name -> !name.matches("CompletableFutureDelay.*|ForkJoinPool.*"))
                    // Java 27 frees all direct buffers on this one.
                    .filter(name -> !name.startsWith("InnocuousThread"))
                    .toList());
        Thread.sleep(200);
      }
    }
  }
}
