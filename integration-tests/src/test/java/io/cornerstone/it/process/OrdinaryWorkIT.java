package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.it.process.OrdinaryWork.Size;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.ServerProcess;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@link OrdinaryWork} that succeeds on the etcd on the {@code PATH} also succeeds on a member with
 * 256 MB of heap, as a process and embedded. Without an etcd, all steps must succeed.
 */
class OrdinaryWorkIT {
  private static final String HEAP = "-Xmx256m";

  @Test
  void anEighthOfTheWorkOnASmallMember() {
    Size size = new Size(8, 4000, 8_000_000, 5_000_000);
    LimitConfig limits = LimitConfig.DEFAULT.withMemoryBudgetBytes(16 << 20);
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT.withLimits(limits));
        Client client = server.newClient(OrdinaryWork.CONFIG)) {
      server.ready().join();
      IntStream.range(0, size.steps()).forEach(new OrdinaryWork(client, size, 1)::step);
    }
  }

  static List<Long> seeds() {
    return SimSeeds.chosenOr(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void whatSucceedsOnEtcdSucceedsWith256Megabytes(long seed, @TempDir Path directory) {
    int steps = RealEtcd.find().map(etcd -> stepsOn(etcd, seed)).orElse(Size.FULL.steps());
    assertThat(steps).as("steps that succeed on etcd").isPositive();

    System.out.println("seed " + seed + " on a process");
    try (ServerProcess member = ServerProcess.start(Target.launcher("off"));
        Client client = connect(member)) {
      IntStream.range(0, steps).forEach(new OrdinaryWork(client, Size.FULL, seed)::step);
      assertThat(member.output()).doesNotContain("OutOfMemoryError");
    }

    CommandResult embedded =
        RunningCommand.run(embedded(seed, steps, directory), Map.of(), "", Duration.ofMinutes(20));
    System.out.println("seed " + seed + " embedded\n" + embedded.out());
    assertThat(embedded.exitCode()).as(embedded.both()).isZero();
  }

  /** The number of steps before the first one that fails. */
  private static int stepsOn(RealEtcd etcd, long seed) {
    System.out.println("seed " + seed + " on etcd");
    int steps = 0;
    try (ServerProcess member = ServerProcess.start(ServerBinary.of(etcd));
        Client client = connect(member)) {
      OrdinaryWork work = new OrdinaryWork(client, Size.FULL, seed);
      for (; steps < Size.FULL.steps(); steps++) {
        work.step(steps);
      }
    } catch (AssertionError e) {
      System.out.println(e + ": " + e.getCause());
    }
    return steps;
  }

  private static Client connect(ServerProcess member) {
    return Client.connect(
        OrdinaryWork.CONFIG.withEndpoints(List.of(member.clientUrl().toString())));
  }

  /** The member shares its heap with the work. */
  private static List<String> embedded(long seed, int steps, Path directory) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        HEAP,
        "-XX:+ExitOnOutOfMemoryError",
        "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + directory,
        "-cp",
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
        OrdinaryWork.class.getName(),
        String.valueOf(seed),
        String.valueOf(steps));
  }
}
