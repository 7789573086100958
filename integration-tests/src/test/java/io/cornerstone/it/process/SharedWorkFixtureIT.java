package io.cornerstone.it.process;

import static io.cornerstone.it.process.SharedWorkFixture.PARTITIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.JobStatus;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.LimiterState;
import io.cornerstone.recipes.internal.layout.Rate;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.testkit.cluster.TestPorts;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Continues the {@link SharedWorkFixture} of 0.3.0 with today's instance and recipes. */
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SharedWorkFixtureIT {
  private static ClusterInstance instance;
  private static Client client;
  private static Coordinator coordinator;

  @BeforeAll
  static void open(@TempDir Path dir) throws Exception {
    Path data = Fixture.unpack("0.3.0.zip", dir).resolve("instance");
    instance = InstanceFixture.start(data, TestPorts.some(1).get(0));
    instance.ready().get(1, TimeUnit.MINUTES);
    client = instance.newClient();
    coordinator = Coordinator.of(client);
  }

  @AfterAll
  static void close() {
    coordinator.close();
    client.close();
    instance.kill();
  }

  @Test
  void jobsKeepTheirStatesAndHistories() throws Exception {
    JobStatus paused = coordinator.job("paused").status().orElseThrow();
    assertThat(paused.schedule()).isEqualTo("0 2 30 2 * (Europe/Berlin)");
    assertThat(paused.isPaused()).isTrue();
    assertThat(paused.lastSuccess()).isPresent();
    assertThat(paused.instances()).containsExactly("shop-1");

    assertThat(coordinator.job("retrying").status().orElseThrow().nextRun()).isPresent();
    assertThat(coordinator.job("retrying").history())
        .extracting(JobRecord::outcome, JobRecord::instance, JobRecord::detail)
        .containsExactly(
            tuple(Outcome.FAILED, "shop-1", "java.lang.IllegalStateException: no database"));
    assertThat(coordinator.job("running").status().orElseThrow().runningOn()).contains("shop-1");
  }

  @Test
  void spentPermitsAndCompletedWorkStaySo() throws Exception {
    KeyValue stored = client.kv().get(LimiterState.key("partner")).join().first().orElseThrow();
    LimiterState limiter = LimiterState.decode(stored.value()).orElseThrow();
    assertThat(limiter.rate()).isEqualTo(new Rate(1, InstanceFixture.DAY, 1));
    assertThat(limiter.available(Instant.EPOCH.plusNanos(limiter.writtenNanos()))).isZero();
    assertThat(coordinator.once("migration", hold -> {})).isFalse();
  }

  @Test
  void aDeadLetterKeepsItsError() throws Exception {
    assertThat(coordinator.queue("mails", Codec.UTF8).deadLetters(10))
        .singleElement()
        .extracting(letter -> letter.lastFailure().orElseThrow().error())
        .asString()
        .contains("no such mailbox");
  }

  @Test
  @Order(Integer.MAX_VALUE) // It ends the session that the other tests see.
  void workContinuesAfterTheOldSession() throws Exception {
    assertThat(coordinator.ownerOfPartition("tenants", 1)).contains("shop-1");
    BlockingQueue<String> work = new LinkedBlockingQueue<>();
    coordinator.schedule(
        "running", Schedule.onDemand(), run -> work.add("attempt " + run.attempt()));
    coordinator.partitions(
        "tenants",
        PARTITIONS,
        (partition, hold) -> {
          work.add(hold.checkpoint().orElseThrow().utf8());
          new CountDownLatch(1).await();
        });

    KeyValue holder = client.kv().get(KeyRange.prefix("lock/")).join().kvs().get(0);
    client.leases().revoke(holder.lease()).join();

    assertThat(List.of(work.take(), work.take(), work.take()))
        .containsExactlyInAnyOrder("attempt 2", "offset 0", "offset 1");
  }
}
