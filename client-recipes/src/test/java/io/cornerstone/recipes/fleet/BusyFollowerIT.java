package io.cornerstone.recipes.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.group.GroupListener;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes a group or a service while a listener is busy. A second listener sees each change. */
@WithCluster
class BusyFollowerIT {
  private final CompletableFuture<Void> release = new CompletableFuture<>();
  private final AtomicInteger witnessed = new AtomicInteger(-1);
  private TestCluster cluster;
  private Client client;
  private Coordinator coordinator;
  private LeaseId lease;

  @BeforeEach
  void connect(TestCluster started, Client connected) {
    cluster = started;
    client = connected;
    coordinator = Coordinator.of(client);
    lease = client.leases().grant(Duration.ofHours(1)).join().id();
  }

  @AfterEach
  void close() {
    release.complete(null);
    coordinator.close();
  }

  static Stream<Arguments> bursts() {
    return Stream.of(FollowerKind.SERVICE, FollowerKind.COORDINATED_SERVICE)
        .flatMap(kind -> Stream.of(Arguments.of(kind, 15), Arguments.of(kind, 150)));
  }

  /** The changes that are still on their way at the release can take a few more calls. */
  @ParameterizedTest
  @MethodSource("bursts")
  void aBurstIsReportedInFewCalls(FollowerKind kind, int size) throws InterruptedException {
    String name = kind + "-" + size;
    List<Integer> sizes = new CopyOnWriteArrayList<>();
    kind.listen(
        coordinator,
        name,
        Codec.UTF8,
        all -> {
          sizes.add(all.size());
          release.join();
          client.kv().get(name).join(); // It stays slower than the events.
        });
    kind.listen(coordinator, name, Codec.UTF8, all -> witnessed.set(all.size()));
    join(name, 1);
    cluster.await("the first call", () -> !sizes.isEmpty());
    for (int i = 2; i <= size; i++) {
      join(name, i);
    }

    release.complete(null);

    cluster.await("the last call", () -> sizes.contains(size));
    assertThat(sizes).isSorted().hasSizeBetween(2, 10);
  }

  @Test
  void aMemberThatJoinsAndLeavesDuringALongCallIsReported() {
    List<String> calls = new CopyOnWriteArrayList<>();
    CompletableFuture<Void> called = new CompletableFuture<>();
    coordinator
        .group("short")
        .onChange(
            new GroupListener() {
              @Override
              public void onMembers(List<GroupMember> members) {
                called.complete(null);
                release.join();
              }

              @Override
              public void onJoined(GroupMember member) {
                calls.add("joined " + member.value().utf8());
              }

              @Override
              public void onLeft(GroupMember member) {
                calls.add("left " + member.value().utf8());
              }
            });
    coordinator.group("short").onChange(all -> witnessed.set(all.size()));
    cluster.await("the first calls", () -> called.isDone() && witnessed.get() == 0);
    join("short", 1);
    client.kv().delete(FollowerKind.key("short", lease, 1)).join();
    cluster.await("the departure", () -> witnessed.get() == 0);
    Bytes restless = Bytes.of(FollowerKind.key("short", lease, 0));
    for (int i = 0; i < 1_200; i++) {
      client.kv().put(restless, Bytes.of("load " + i), PutOptions.DEFAULT.withLease(lease)).join();
    }
    join("short", 2);

    release.complete(null);

    cluster.await("the last call", () -> calls.contains("joined host:2"));
    assertThat(calls).startsWith("joined host:1", "left host:1");
  }

  private void join(String name, int number) {
    Bytes key = Bytes.of(FollowerKind.key(name, lease, number));
    client.kv().put(key, Bytes.of("host:" + number), PutOptions.DEFAULT.withLease(lease)).join();
    cluster.await("the change", () -> witnessed.get() == number);
  }
}
