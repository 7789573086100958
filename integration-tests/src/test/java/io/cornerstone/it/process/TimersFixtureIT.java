package io.cornerstone.it.process;

import static io.cornerstone.it.process.TimersFixture.FUTURE;
import static io.cornerstone.it.process.TimersFixture.HALF_DONE;
import static io.cornerstone.it.process.TimersFixture.MONTHLY;
import static io.cornerstone.it.process.TimersFixture.PAST;
import static io.cornerstone.it.process.TimersFixture.TRACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.TimerStatus;
import io.cornerstone.recipes.internal.layout.CheckpointConversion;
import io.cornerstone.recipes.internal.layout.PartitionFailures;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.testkit.cluster.TestPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Continues the {@link TimersFixture} of each release with today's instance and recipes. */
@ParameterizedClass
@ValueSource(
    strings = {
      "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0", "0.12.0", "0.13.0"
    })
@Timeout(120)
class TimersFixtureIT {
  private static CompletableFuture<String> traceOfItem;
  private static ClusterInstance instance;
  private static Client client;
  private static Coordinator coordinator;

  @TempDir private static Path dir;

  private final String version;

  TimersFixtureIT(String version) {
    this.version = version;
  }

  @BeforeParameterizedClassInvocation
  static void open(String version) throws Exception {
    traceOfItem = new CompletableFuture<>();
    Path data = Fixture.unpack(version + ".zip", dir.resolve(version)).resolve("instance");
    instance = InstanceFixture.start(data, TestPorts.some(1).get(0));
    instance.ready().get(1, TimeUnit.MINUTES);
    client = instance.newClient();
    coordinator =
        Coordinator.of(
            client,
            CoordinatorOptions.DEFAULT.withInterceptor(work -> {
              work.traceParent().ifPresent(traceOfItem::complete);
              work.proceed();
            }));
  }

  @AfterParameterizedClassInvocation
  static void close() {
    coordinator.close();
    client.close();
    instance.kill();
  }

  @Test
  void timersKeepTheirStatesAndRun() throws Exception {
    CoordinatedTimers<String> timers = coordinator.timers("reminders", Codec.UTF8);
    assertThat(timers.get("later").orElseThrow().nextRun()).contains(FUTURE);
    assertThat(timers.get("monthly").orElseThrow().schedule()).isEqualTo(MONTHLY);
    TimerStatus<String> dead = timers.get("dead").orElseThrow();
    assertThat(dead.deadLetter()).contains(PAST);
    assertThat(dead.lastFailure().orElseThrow().error()).contains("no such customer");
    assertThat(timers.cancel("monthly")).isTrue(); // Whether it is due depends on today's date.

    BlockingQueue<String> runs = new LinkedBlockingQueue<>();
    timers.onDue(1, timer -> runs.add(timer.key() + ": " + timer.payload()));
    assertThat(runs.take()).isEqualTo("overdue: pay");
    assertThat(timers.replay("dead")).isTrue();
    assertThat(runs.take()).isEqualTo("dead: to nobody");
  }

  @Test
  void aPausedTimerStaysPaused() throws Exception {
    CoordinatedTimers<String> timers = coordinator.timers("paused", Codec.UTF8);
    if (Integer.parseInt(version.split("\\.", -1)[1]) < 13) {
      assertThat(timers.get("holiday")).as("older fixtures have none").isEmpty();
      return;
    }
    assertThat(timers.get("holiday").orElseThrow().isPaused()).isTrue();

    BlockingQueue<String> runs = new LinkedBlockingQueue<>();
    timers.onDue(1, timer -> runs.add(timer.payload()));
    assertThat(timers.resume("holiday")).isTrue();
    assertThat(runs.take()).isEqualTo("greet");
  }

  @Test
  void anItemKeepsItsTrace() throws Exception {
    coordinator.queue("traced", Codec.UTF8).onItem(1, item -> {});

    assertThat(traceOfItem.get()).isEqualTo(TRACE);
  }

  @Test
  void convertedCheckpointsAreCurrent() throws Exception {
    BlockingQueue<String> checkpoints = new LinkedBlockingQueue<>();
    coordinator.partitions(
        "grown",
        2,
        (partition, hold) -> {
          checkpoints.add(hold.checkpoint().orElseThrow().utf8());
          new CountDownLatch(1).await();
        });

    assertThat(List.of(checkpoints.take(), checkpoints.take()))
        .containsExactlyInAnyOrder("offset for 0", "offset for 1");
    KeyValue progress =
        client.kv().get(new PartitionKeys("large").conversionKey()).join().first().orElseThrow();
    assertThat(CheckpointConversion.decode(progress.value())).contains(HALF_DONE);
  }

  @Test
  void aFailingPartitionKeepsItsError() {
    KeyValue stored =
        client.kv().get(new PartitionKeys("failing").failures()).join().first().orElseThrow();

    PartitionFailures failures = PartitionFailures.decode(stored.value()).orElseThrow();
    assertThat(failures.partitions()).containsExactly(0);
    assertThat(failures.errors().get(0).text()).contains("no broker");
  }
}
