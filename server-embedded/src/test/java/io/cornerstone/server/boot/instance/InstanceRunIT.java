package io.cornerstone.server.boot.instance;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.autopilot.local.InstanceStatus;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an instance does after an error. */
class InstanceRunIT extends RunningInstances {
  private static final HookedDisk.Hook LACKS_HEAP =
      (operation, path) -> {
        throw new OutOfMemoryError("on purpose");
      };

  @TempDir private Path directory;

  private ServerConfig kept(int index) {
    return ServerConfig.singleMember(directory.resolve("data" + index)).withRaft(FAST);
  }

  private Instance alone() {
    start(1, join(1), this::kept);
    put(all.get(0), "before");
    return all.get(0);
  }

  private static void fail(Instance instance) {
    instance.run().parts().taskFailed("any", new OutOfMemoryError("on purpose"));
  }

  private static void awaitRestart(Instance instance, Runnable failure) {
    final InstanceParts failed = instance.run().parts();
    failure.run();
    Waits.until(
        "the restart",
        DEADLINE,
        () -> !instance.run().parts().equals(failed) && instance.run().obstacle().isEmpty());
    put(instance, "after");
    assertThat(count(instance, "before")).isOne();
    assertThat(instance.run().stopped()).isNotDone();
  }

  /** Fails the instance, and holds its restart until the result is completed. */
  private static CompletableFuture<Void> holdRestart(Instance instance) {
    final CompletableFuture<Void> isStarting = new CompletableFuture<>();
    final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();
    instance
        .disk()
        .once(
            "open",
            "instance",
            (operation, path) -> {
              isStarting.complete(null);
              mayGoOn.join();
            });
    fail(instance);
    get(isStarting);
    return mayGoOn;
  }

  private static void markAsStopped(Instance instance, long memberId) throws IOException {
    final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    final DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(1);
    out.writeLong(memberId);
    out.writeUTF("on purpose");
    final CRC32C checksum = new CRC32C();
    checksum.update(bytes.toByteArray());
    out.writeInt((int) checksum.getValue());
    Files.write(instance.run().dataDir().resolve("instance.stopped"), bytes.toByteArray());
  }

  @Test
  void aStopThatLacksHeapIsRepeatedAndTheInstanceStartsAgainWithItsClients() {
    final Instance instance = alone();
    final AtomicInteger attempts = new AtomicInteger();
    instance
        .run()
        .parts()
        .resources()
        .push(() -> {
          if (attempts.incrementAndGet() == 1) {
            throw new OutOfMemoryError("on purpose");
          }
        });

    awaitRestart(instance, () -> fail(instance));

    assertThat(attempts).hasValue(2);
    instance.client().close();
    instance.run().close();
    assertThat(instance.run().stopped()).isCompleted();
    assertThat(instance.run().obstacle()).isEqualTo("the instance has stopped");
    Waits.until(
        "the end of the threads",
        DEADLINE,
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(one -> one.getName().endsWith("-m0")));
    InstanceRun.start(join(1), kept(0)).kill();
  }

  @ParameterizedTest
  @ValueSource(strings = {".wal", "store"})
  void aLackOfHeapWhileTheMemberOpensItsFilesLeavesNoLock(String file) {
    final Instance instance = alone();
    instance.disk().once("size", file, LACKS_HEAP);

    awaitRestart(instance, () -> fail(instance));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aLackOfHeapInAnAppendCostsNeitherTheIdNorAWrite(boolean isTemporary) {
    final JoinConfig join = join(2).withSecret("0123456789abcdef-of-a-test");
    start(
        2, join, i -> (isTemporary ? ServerConfig.DEFAULT : kept(i)).withRaft(RaftConfig.DEFAULT));
    final Instance instance = all.get(0);
    put(instance, "before");
    final Map<String, Long> before = voters(instance);

    awaitRestart(
        instance,
        () -> {
          instance.disk().once("write", ".wal", LACKS_HEAP);
          put(all.get(1), "during");
        });

    assertThat(count(instance, "during")).isOne();
    assertThat(voters(instance)).hasSize(2).isEqualTo(before);
  }

  @Test
  void thePortOfANetworkThreadThatAnErrorHasEndedIsBoundAgain() {
    final Instance instance = alone();
    final Error unprintable =
        new OutOfMemoryError("on purpose") {
          @Override
          public void printStackTrace(PrintStream out) {
            throw new OutOfMemoryError("on purpose, while Netty logs the first one");
          }
        };
    final Runnable task =
        () -> {
          throw unprintable;
        };

    awaitRestart(instance, () -> instance.run().parts().peerLoop().onEachThread(() -> task));
  }

  @Test
  void anInstanceThatCannotStartAgainReportsItsEndAndFreesItsDirectory() throws IOException {
    final RaftConfig hasty = FAST.withTiming(Duration.ofMillis(4), Duration.ofMillis(40));
    final Instance instance = add(join(2), kept(0).withRaft(hasty), new HookedDisk());
    instance
        .disk()
        .set((operation, path) -> {
          throw new NoClassDefFoundError("on purpose");
        });

    fail(instance);

    assertThat(instance.run().stopped())
        .failsWithin(DEADLINE)
        .withThrowableThat()
        .withRootCauseInstanceOf(NoClassDefFoundError.class);
    assertThat(instance.run().ready()).isCompletedExceptionally();
    assertThat(instance.run().tolerance()).containsEntry("voters", -1);
    new ServerSocket(ports.get(0), 1, InetAddress.getLoopbackAddress()).close();
    InstanceRun.start(join(2), kept(0)).kill();
  }

  @Test
  void anInstanceMayBeClosedWhileItStartsAgain() {
    final Instance instance = alone();
    final CompletableFuture<Void> mayGoOn = holdRestart(instance);

    final Thread closer = new Thread(instance.run()::close);
    closer.start();
    Waits.until("the close", DEADLINE, () -> closer.getState() == Thread.State.WAITING);
    mayGoOn.complete(null);

    get(instance.run().stopped());
    InstanceRun.start(join(1), kept(0)).kill();
  }

  @Test
  void stayReadyDoesNotMakeAStoppedInstanceReadyWhileItStartsAgain() throws IOException {
    final String stopped = "another cluster goes on";
    start(1, join(1).withStaysReady(true), this::kept);
    final Instance instance = all.get(0);
    put(instance, "before");
    markAsStopped(instance, requireNonNull(voters(instance).get("m0")));
    fail(instance);
    Waits.until("the stop", DEADLINE, () -> instance.run().obstacle().contains(stopped));

    final CompletableFuture<Void> mayGoOn = holdRestart(instance);
    final String obstacle = instance.run().obstacle();
    mayGoOn.complete(null);

    assertThat(obstacle).isEqualTo(InstanceStatus.STARTING.obstacle());
  }

  /** A standby stores no stop, so its new parts know nothing of it. */
  @Test
  void stayReadyDoesNotMakeAnInstanceReadyThatHasForgottenItsStop() throws IOException {
    start(3, join(3).withStaysReady(true), this::kept);
    final Instance instance = all.get(0);
    final long memberId = requireNonNull(voters(instance).get("m0"));
    all.subList(1, 3).forEach(other -> other.run().kill());
    markAsStopped(instance, memberId);
    fail(instance);
    Waits.until("the stop", DEADLINE, () -> instance.run().obstacle().contains("another cluster"));

    Files.delete(instance.run().dataDir().resolve("instance.stopped"));
    fail(instance);

    Waits.until("the restart", DEADLINE, () -> instance.run().obstacle().contains("no leader"));
  }
}
