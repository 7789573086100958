package io.cornerstone.server.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.Waits;
import io.cornerstone.server.autopilot.cluster.Location;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemberKeeperIT {
  private final ServerRun server = ServerRun.start(ServerConfig.DEFAULT, ServerSeams.SYSTEM);
  private final SimEvents events = new SimEvents();
  private final SimScheduler threads =
      new SimScheduler(
          events,
          new Random(TestSeeds.vary(1)),
          new SimClock(events, 0, 1),
          () -> {},
          Assertions::fail);
  private CompletableFuture<Void> stopped = new CompletableFuture<>();
  private Runnable whileAsked = () -> {};

  @AfterEach
  void close() {
    server.close();
  }

  /** A broken member may lose its vote, and cannot be the survivor of a recovery. */
  @Test
  void aMemberThatCatchesUpAfterAFailureIsNotBroken() throws IOException {
    Waits.until("a leader", () -> server.leaderId() != 0);
    final MemberKeeper keeper = keeperOfAMemberThatNeverServes();
    keeper.runNow();

    stopped.completeExceptionally(new IOException("the disk is full"));
    stopped = new CompletableFuture<>();
    runUntilTheMemberIsPresent(keeper, false);
    assertThat(keeper.condition()).isEqualTo(Report.Condition.BROKEN);

    runUntilTheMemberIsPresent(keeper, true);
    assertThat(keeper.condition()).isEqualTo(Report.Condition.IDLE);
  }

  @Test
  void aFailureDuringAReportIsNotForgotten() throws IOException {
    Waits.until("a leader", () -> server.leaderId() != 0);
    final MemberKeeper keeper = keeperOfAMemberThatNeverServes();
    keeper.runNow();
    whileAsked =
        () -> {
          stopped.completeExceptionally(new IOException("the disk is full"));
          runUntilTheMemberIsPresent(keeper, false);
        };

    keeper.condition();

    assertThat(keeper.condition()).isEqualTo(Report.Condition.BROKEN);
  }

  private void runUntilTheMemberIsPresent(MemberKeeper keeper, boolean isPresent) {
    while (keeper.member().isPresent() != isPresent) {
      assertThat(events.runNext(60 * SimEvents.SECOND)).isTrue();
    }
  }

  private MemberKeeper keeperOfAMemberThatNeverServes() {
    final Host.Hosted hosted =
        stub(
            Host.Hosted.class,
            Map.of(
                "member",
                server::member,
                "isServing",
                () -> {
                  whileAsked.run();
                  return false;
                },
                "stopped",
                () -> stopped,
                "equals",
                () -> true));
    return new MemberKeeper(
        stub(Host.class, Map.of("start", () -> hosted)),
        new InstanceFiles(new SimDisk(), Path.of("/data"), null, FileSizes.DEFAULT),
        new Profile(1, "a", "http://a:1", 3, true, "", Location.UNKNOWN, true),
        threads.serial("keeper"),
        Duration.ofSeconds(1),
        () -> {});
  }

  private static <T> T stub(Class<T> type, Map<String, Supplier<?>> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) ->
                answers.getOrDefault(method.getName(), () -> null).get()));
  }
}
