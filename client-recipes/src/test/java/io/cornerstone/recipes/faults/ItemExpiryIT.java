package io.cornerstone.recipes.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code expire} with the name of a queue or of timers. */
@WithCluster
class ItemExpiryIT {
  private static CoordinatedQueue<String> queue(Holder holder) {
    return holder.coordinator.queue("work", Codec.UTF8);
  }

  @BeforeEach
  void deleteEarlierItems(Client client) {
    client.kv().delete(KeyRange.all()).join();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "shop/"})
  void endsTheSessionOfTheItemThatWasTakenFirst(String prefix, TestCluster cluster)
      throws Exception {
    try (Holder first = Holder.of(cluster, prefix, Holder.LONG_TTL);
        Holder second = Holder.of(cluster, prefix, Holder.LONG_TTL)) {
      queue(second).put("a");
      queue(second).put("b");
      Delivery<String> older = queue(first).take();
      Delivery<String> newer = queue(second).take();

      cluster.faults().expire("work");

      assertThat(older.isHeld()).isFalse();
      assertThat(newer.isHeld()).isTrue();
      Delivery<String> again = queue(second).take();
      assertThat(again.payload()).isEqualTo("a");
      assertThat(again.deliveries()).isEqualTo(2);
    }
  }

  @Test
  void repeatsTheRunOfATimer(TestCluster cluster) throws Exception {
    List<Integer> attempts = new CopyOnWriteArrayList<>();
    try (Holder holder = Holder.of(cluster)) {
      var timers = holder.coordinator.timers("work", Codec.UTF8);
      timers.set("a", Schedule.at(Instant.now()), "");
      timers.onDue(
          1,
          timer -> {
            attempts.add(timer.attempt());
            new CountDownLatch(timer.attempt() == 1 ? 1 : 0).await();
          });
      cluster.await("the first attempt", () -> !attempts.isEmpty());

      cluster.faults().expire("work");

      cluster.await("the second attempt", () -> attempts.equals(List.of(1, 2)));
    }
  }

  @Test
  void aLockOfTheSameNameComesFirst(TestCluster cluster) throws Exception {
    try (Holder consumer = Holder.of(cluster);
        Holder locker = Holder.of(cluster)) {
      queue(consumer).put("a");
      Delivery<String> item = queue(consumer).take();
      CoordinatedHold lock = locker.wants(Holder.Kind.LOCK, "work").awaitHold();

      cluster.faults().expire("work");

      assertThat(lock.isHeld()).isFalse();
      assertThat(item.isHeld()).isTrue();
    }
  }

  @Test
  void anUnnoticedLossLetsTwoConsumersHaveOneItem(TestCluster cluster) throws Exception {
    try (Holder first = Holder.of(cluster);
        Holder second = Holder.of(cluster)) {
      queue(first).put("a");
      Delivery<String> item = queue(first).take();

      try (Fault _ = cluster.faults().expireUnnoticed("work")) {
        assertThat(queue(second).take().itemId()).isEqualTo(item.itemId());
        assertThat(item.isHeld()).isTrue();
      }
      assertThat(item.isHeld()).isFalse();
    }
  }

  @Test
  void aQueueWithoutATakenItemHasNoHolder(TestCluster cluster) throws Exception {
    try (Holder holder = Holder.of(cluster)) {
      queue(holder).put("a");
      holder.wants(Holder.Kind.LOCK, "work/taken").awaitHold();

      assertThatIllegalStateException()
          .isThrownBy(() -> cluster.faults().expire("work"))
          .withMessageContaining("work has no holder");
    }
  }
}
