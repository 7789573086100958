package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.lock.ContenderView;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.sync.ShardedCounter;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.autopilot.state.Ballot;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.datadir.FileSizes;
import io.cornerstone.server.env.FileDisk;
import io.cornerstone.server.instance.InstanceFiles;
import io.cornerstone.testkit.cluster.TestPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Continues the {@link InstanceFixture} of each release with today's instance and recipes. */
@ParameterizedClass
@ValueSource(
    strings = {
      "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "0.11.0",
      "0.12.0", "0.13.0"
    })
@Timeout(120)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InstanceFixtureIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private static InstanceState saved;
  private static ClusterInstance instance;
  private static Client client;
  private static Coordinator coordinator;

  @TempDir private static Path dir;

  InstanceFixtureIT(String unusedVersion) {}

  @BeforeParameterizedClassInvocation
  static void open(String version) throws Exception {
    Path data = Fixture.unpack(version + ".zip", dir.resolve(version)).resolve("instance");
    saved = new InstanceFiles(new FileDisk(), data, null, FileSizes.DEFAULT).read().orElseThrow();
    instance = InstanceFixture.start(data, TestPorts.some(1).get(0));
    instance.ready().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    client = instance.newClient();
    coordinator = Coordinator.of(client);
  }

  @AfterParameterizedClassInvocation
  static void close() {
    coordinator.close();
    client.close();
    instance.kill();
  }

  @Test
  void theInstanceKeepsItsAgreementAndItsIds() {
    Header header = client.kv().get("any").join().header();

    assertThat(saved.isMember()).isTrue();
    assertThat(saved.id()).isEqualTo(header.memberId());
    assertThat(saved.cluster().clusterId()).isEqualTo(header.clusterId());
    assertThat(saved.cluster().founders()).hasSize(1);
    assertThat(saved.promised()).isEqualTo(new Ballot(1, saved.id()));
    assertThat(saved.accepted().ballot()).isEqualTo(saved.promised());
  }

  @Test
  void holdersStillExclude() throws Exception {
    assertThat(coordinator.lock("lock").async().contenders().join())
        .extracting(ContenderView::description)
        .containsExactly("the report");
    assertThat(coordinator.lock("lock").runIfFree(hold -> {})).isFalse();
    assertThat(coordinator.lock("cohort").runIfFree(hold -> {})).isFalse();
    assertThat(coordinator.readWriteLock("shared").write().runIfFree(hold -> {})).isFalse();
    assertThat(coordinator.readWriteLock("shared").read().runIfFree(hold -> {})).isTrue();
    assertThat(coordinator.semaphore("permits", 3).taking(2).runIfFree(hold -> {})).isFalse();
    assertThat(coordinator.semaphore("permits", 3).runIfFree(hold -> {})).isTrue();
    assertThat(show("permits")).contains("2 of 3");
    assertThat(coordinator.semaphore("permits", 5).taking(4).runIfFree(hold -> {})).isFalse();
    assertThat(coordinator.semaphore("permits", 5).taking(3).runIfFree(hold -> {})).isTrue();
  }

  @Test
  void notesAndRequestsToReleaseAreRead() {
    assertThat(show("lock")).contains("shop", "shop-1", "host-a", "maintenance");
    assertThat(show("stuck")).contains("it hangs", "forced");
    assertThat(show("nightly")).contains("election", "shop-1");
    assertThat(show("jobs")).contains("producer", "consumer", "oldest put");
  }

  @Test
  void membersAndCountersAreRead() throws Exception {
    assertThat(coordinator.service("orders", Codec.UTF8).instances())
        .containsExactly("orders-1:8080");
    assertThat(coordinator.group("workers").members())
        .extracting(GroupMember::value)
        .containsExactly(Bytes.of("worker 1"));
    assertThat(new ShardedCounter(client, "visits", InstanceFixture.SHARDS).get().join())
        .isEqualTo(45);
    coordinator.doubleBarrier("round", 2).enter(PATIENCE); // The first member waits there.
  }

  @Test
  void thePeriodicJobKnowsItsPeriod() {
    KeyValue due = client.kv().get("nightly/" + KeyParts.DUE).join().first().orElseThrow();

    assertThat(client.leases().timeToLive(due.lease()).join().granted())
        .isGreaterThanOrEqualTo(InstanceFixture.DAY);
  }

  @Test
  @Order(Integer.MAX_VALUE) // It ends the session that the other tests see.
  void theQueueContinuesAfterTheOldSession() {
    try (WorkQueue<String> queue =
        new WorkQueue<>(coordinator.sessions(), "jobs", Codec.UTF8, InstanceFixture.QUEUE)) {
      queue.put("duplicate", InstanceFixture.UNIQUE).join();
      queue.put("new").join();
      assertThat(queue.counts().join())
          .extracting(
              QueueCounts::waiting, QueueCounts::taken, QueueCounts::delayed, QueueCounts::dead)
          .containsExactly(3L, 1L, 1L, 1L);
      assertThat(queue.deadLetters().first(10).join())
          .extracting(DeadLetter::payload)
          .containsExactly("dead");
      assertThat(handle(queue)).isEqualTo("urgent 1");
      assertThat(handle(queue)).isEqualTo("unique 1");
      assertThat(handle(queue)).isEqualTo("new 1");

      KeyValue taken = client.kv().get(KeyRange.prefix("jobs/taken/")).join().kvs().get(0);
      client.leases().revoke(taken.lease()).join();

      assertThat(handle(queue)).isEqualTo("in flight 2");
    }
  }

  private static String handle(WorkQueue<String> queue) {
    Delivery<String> item = queue.take(PATIENCE).join();
    item.ack().join();
    return item.payload() + " " + item.deliveries();
  }

  private static String show(String name) {
    String url =
        client.cluster().memberList().join().members().get(0).clientUrls().get(0).toString();
    CommandResult result = new CtlInProcess(url).run("", Map.of(), "recipes", "show", name);
    assertThat(result.exitCode()).as(result.both()).isZero();
    return result.out();
  }
}
