package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.it.process.OrdinaryWork.Size;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * {@link OrdinaryWork} succeeds on a member with 256 MB of heap, as a process and embedded, with
 * the client's default settings. If a step fails, the etcd on the {@code PATH} shows whether the
 * work is ordinary: if the same or an earlier step fails there, the test has no result and is
 * aborted. It passes only if all steps succeed on our member.
 */
class OrdinaryWorkIT {
  private static final String HEAP = "-Xmx256m";
  private static final Pattern FAILED_STEP = Pattern.compile("step (\\d+) failed");

  /** The normal build is busy with other tests, so this form does not test the default timeout. */
  @Test
  void anEighthOfTheWorkOnASmallMember() {
    Size size = new Size(8, 4000, 8_000_000, 5_000_000);
    LimitConfig limits = LimitConfig.DEFAULT.withMemoryBudgetBytes(16 << 20);
    try (EmbeddedServer server = EmbeddedServer.start(ServerConfig.DEFAULT.withLimits(limits));
        Client client =
            server.newClient(ClientConfig.DEFAULT.withCallTimeout(OrdinaryWork.PATIENCE))) {
      server.ready().join();
      new OrdinaryWork(client, size, 1).run();
    }
  }

  static List<Long> seeds() {
    return SimSeeds.chosenOr(3);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("long")
  void whatSucceedsOnEtcdSucceedsWith256Megabytes(long seed, @TempDir Path directory) {
    compare(seed, OrdinaryWork::run, () -> runEmbedded(seed, directory));
  }

  /** A burst of 2,000 puts, a get and a cache of 100 MB, 200,000 deletions, and large items. */
  @Test
  @Tag("long")
  void theLargestCasesSucceedWith256Megabytes() {
    compare(0, OrdinaryWork::runLargest, () -> {});
  }

  private static void compare(long seed, Consumer<OrdinaryWork> work, Runnable embedded) {
    try {
      runOn(Target.launcher("off"), seed, work);
      embedded.run();
    } catch (AssertionError ours) {
      Optional<Throwable> onEtcd =
          RealEtcd.find()
              .map(etcd -> catchThrowable(() -> runOn(ServerBinary.of(etcd), seed, work)));
      onEtcd.ifPresent(failure -> System.out.println(failure + ": " + failure.getCause()));
      OptionalInt limit = onEtcd.map(OrdinaryWorkIT::failedStep).orElse(OptionalInt.empty());
      if (limit.isPresent() && failedStep(ours).orElse(-1) >= limit.getAsInt()) {
        throw new TestAbortedException("etcd failed too, at step " + limit.getAsInt(), ours);
      }
      throw ours;
    }
  }

  /** Empty for other failures, such as that of a start or an exhausted heap. */
  private static OptionalInt failedStep(Throwable failure) {
    Matcher step = FAILED_STEP.matcher(String.valueOf(failure.getMessage()));
    return step.find() ? OptionalInt.of(Integer.parseInt(step.group(1))) : OptionalInt.empty();
  }

  private static void runOn(ServerBinary binary, long seed, Consumer<OrdinaryWork> work) {
    System.out.println("seed " + seed + " on " + binary.label());
    try (ServerProcess member = ServerProcess.start(binary);
        Client client = Client.connect(member.clientUrl().toString())) {
      try {
        work.accept(new OrdinaryWork(client, Size.FULL, seed));
      } finally {
        assertThat(member.output().contains("OutOfMemoryError")).as("an exhausted heap").isFalse();
      }
    }
  }

  private static void runEmbedded(long seed, Path directory) {
    CommandResult result =
        RunningCommand.run(embedded(seed, directory), Map.of(), "", Duration.ofMinutes(20));
    System.out.println("seed " + seed + " embedded\n" + result.out());
    assertThat(result.exitCode()).as(result.both()).isZero();
  }

  /** The member shares its heap with the work. */
  private static List<String> embedded(long seed, Path directory) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        HEAP,
        "-XX:+ExitOnOutOfMemoryError",
        "-XX:TieredStopAtLevel=1",
        "-Djava.io.tmpdir=" + directory,
        "-cp",
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")),
        OrdinaryWork.class.getName(),
        String.valueOf(seed));
  }
}
