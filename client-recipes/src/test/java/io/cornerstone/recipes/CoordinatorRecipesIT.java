package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.config.LiveConfig;
import io.cornerstone.recipes.group.GroupMember;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Shared locks, groups, topics and double barriers through a coordinator. */
@WithCluster
@Timeout(120)
class CoordinatorRecipesIT {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final Duration BRIEF = Duration.ofMillis(50);

  private Client client;
  private Coordinator anna;
  private Coordinator bert;

  @BeforeEach
  void open(Client client) {
    CoordinatorOptions options = CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofMinutes(1));
    this.client = client;
    this.anna = Coordinator.of(client, options);
    this.bert = Coordinator.of(client, options);
  }

  @AfterEach
  void close() {
    anna.close();
    bert.close();
  }

  @Test
  void aListenerOfAServiceSeesItsOwnChanges() throws Exception {
    CoordinatedService<String> shop = anna.service("shop", Codec.UTF8);
    // The view gets nothing from its watch while this runs in its listener.
    FutureTask<List<Set<String>>> seen =
        new FutureTask<>(() -> {
          CoordinatedEntry<String> own = shop.register("a:1");
          Set<String> registered = Set.copyOf(shop.instances());
          own.update("a:2");
          Set<String> updated = Set.copyOf(shop.instances());
          own.close();
          return List.of(registered, updated, Set.copyOf(shop.instances()));
        });
    shop.onChange(instances -> seen.run());

    bert.service("shop", Codec.UTF8).register("b:1");

    assertThat(seen.get())
        .containsExactly(Set.of("a:1", "b:1"), Set.of("a:2", "b:1"), Set.of("b:1"));
  }

  @Test
  void readersShareALockAndExcludeWriters() throws Exception {
    CoordinatedReadWriteLock own = anna.readWriteLock("catalog");
    CoordinatedReadWriteLock other = bert.readWriteLock("catalog");
    own.read()
        .run(
            WAIT,
            hold -> {
              assertThat(other.read().runIfFree(shared -> {})).isTrue();
              assertThat(inThread(() -> own.read().runIfFree(shared -> {})).get()).isTrue();
              assertThat(inThread(() -> own.write().runIfFree(never -> {})).get()).isFalse();
              assertThat(own.write().runIfFree(never -> {})).isFalse();
              assertThatThrownBy(() -> own.write().run(WAIT, never -> {}))
                  .hasMessageContaining("would wait forever for write lock catalog");
              assertThatThrownBy(() -> other.write().run(BRIEF, never -> {}))
                  .isInstanceOf(TimeoutException.class)
                  .hasMessageStartingWith("write lock catalog was not acquired within 50 ms");
            });
    other.write().run(WAIT, hold -> assertThat(own.async().tryAcquireRead().join()).isEmpty());
  }

  @Test
  void aWriterThatAlsoReadsExcludesOthersUntilItHasReleasedBothSides() throws Exception {
    Lock write = anna.readWriteLock("catalog").asReadWriteLock().writeLock();
    System.gc(); // One side alone keeps the lock of its name.
    ReadWriteLock view = anna.readWriteLock("catalog").asReadWriteLock();
    assertThat(view.writeLock()).isSameAs(write);
    assertThat(write.tryLock()).isTrue();
    assertThatThrownBy(view.readLock()::unlock).isInstanceOf(IllegalMonitorStateException.class);
    assertThat(view.readLock().tryLock()).isTrue();
    write.unlock();
    assertThatThrownBy(write::unlock).isInstanceOf(IllegalMonitorStateException.class);
    assertThat(bert.readWriteLock("catalog").write().runIfFree(never -> {})).isFalse();
    view.readLock().unlock();
    assertThat(inThread(() -> anna.readWriteLock("catalog").write().call(WAIT, hold -> 1)).get())
        .isEqualTo(1);
  }

  @Test
  void aSemaphoreGivesSeveralPermitsOrNone() throws Exception {
    CoordinatedSemaphore other = bert.semaphore("uploads", 3);
    anna.semaphore("uploads", 3)
        .taking(2)
        .run(
            WAIT,
            hold -> {
              assertThat(other.taking(2).runIfFree(never -> {})).isFalse();
              assertThatThrownBy(() -> other.taking(2).run(BRIEF, never -> {}))
                  .hasMessageStartingWith("semaphore uploads was not acquired within 50 ms");
              other.run(WAIT, last -> assertThat(other.async().tryAcquire().join()).isEmpty());
            });
    other.taking(3).run(WAIT, hold -> {});
    assertThatThrownBy(() -> other.taking(4)).hasMessage("permits must be from 1 to 3: 4");
    assertThatThrownBy(() -> anna.semaphore("a", 0)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void theAsynchronousMutexIsTheSameLock() throws Exception {
    try (Hold hold = anna.lock("report").async().acquire().join()) {
      assertThat(hold.isHeld()).isTrue();
      assertThat(bert.lock("report").runIfFree(never -> {})).isFalse();
    }
  }

  @Test
  void aMemberComesBackWithItsLastValue() throws Exception {
    CoordinatedEntry<Bytes> member = anna.group("workers").join(Bytes.of("idle"));
    member.update(Bytes.of("busy"));
    BlockingQueue<List<GroupMember>> changes = new LinkedBlockingQueue<>();
    bert.group("workers").onChange(changes::add);
    GroupMember first = changes.take().get(0);

    client.leases().revoke(first.lease()).join();
    List<GroupMember> members = changes.take();
    assertThat(members.isEmpty() ? changes.take() : members)
        .singleElement()
        .matches(next -> !next.lease().equals(first.lease()) && next.value().utf8().equals("busy"));
    member.close();
    assertThat(bert.group("workers").members()).isEmpty();
  }

  @Test
  void aKeyComesBackAndEndsWithTheCoordinator() throws Exception {
    anna.ephemeralKey("load", Codec.DECIMAL, 1L).update(2L);
    LeaseId lost = client.kv().get("load").join().kvs().get(0).lease();
    client.leases().revoke(lost).join();
    LiveConfig<Long> seen = LiveConfig.open(client, "load", Codec.DECIMAL);
    try (seen) {
      assertThat(seen.ready().get().get()).isEqualTo(2);
    }
    anna.close();
    assertThat(client.kv().get("load").join().kvs()).isEmpty();
  }

  @Test
  void theTimeoutsOfTheAsynchronousRecipesNameTheLockAndItsHolder() throws Exception {
    assertThat(anna.lock("report").asLock().tryLock()).isTrue();
    String holder = anna.sessions().current().orElseThrow().leaseId().hex();
    Mutex mutex = bert.lock("report").async();
    Duration timeout = BRIEF;
    String message;
    do { // The holder is unknown until the cluster has answered.
      timeout = timeout.multipliedBy(2);
      message = catchThrowable(mutex.acquire(timeout)::join).toString();
      assertThat(message)
          .contains(
              "TimeoutException: not acquired within " + Durations.text(timeout) + ": report");
    } while (!message.endsWith("(behind session " + holder + ")"));

    Session session = bert.sessions().current().orElseThrow();
    assertThatThrownBy(new MultiLock(session, List.of("free", "report")).acquire(timeout)::join)
        .hasCauseInstanceOf(TimeoutException.class)
        .hasMessageContaining(": free, report");
  }

  @Test
  void listenersOutliveTheObjectsThatTheyWereAddedTo() throws Exception {
    BlockingQueue<Object> changes = new LinkedBlockingQueue<>();
    CoordinatedEntry<String> instance = anna.service("orders", Codec.UTF8).register("a:1");
    bert.service("orders", Codec.UTF8).onChange(changes::add);
    bert.config("threads", Codec.DECIMAL, 4L).onChange(changes::add);
    System.gc();
    assertThat(bert.config("other", Codec.DECIMAL, 1L).async().get()).isEqualTo(1);

    client.kv().put("threads", "8").join();
    awaitChange(changes, 8L);
    client.kv().delete("threads").join();
    awaitChange(changes, 4L);
    instance.update("a:2");
    awaitChange(changes, List.of("a:2"));
  }

  @Test
  void aQueueDeduplicatesCancelsAndPagesThroughDeadLetters() throws Exception {
    CoordinatedQueue<String> jobs =
        anna.queue("jobs", Codec.UTF8, QueueOptions.DEFAULT.withDeliveriesMax(1));
    ItemOptions once = ItemOptions.DEFAULT.withDeduplicationKey("order-17");
    String id = jobs.put("first", once);
    assertThat(jobs.put("duplicate", once)).isEqualTo(id);
    assertThat(jobs.cancel(id)).isTrue();
    assertThat(jobs.cancel(id)).isFalse();

    List<String> ids = List.of(jobs.put("a"), jobs.put("b"));
    for (int i = 0; i < ids.size(); i++) {
      jobs.async().take().join().nack().join();
    }
    assertThat(jobs.deadLetters(1)).extracting(DeadLetter::itemId).containsExactly(ids.get(0));
    assertThat(jobs.deadLettersAfter(ids.get(0), 5))
        .extracting(DeadLetter::itemId)
        .containsExactly(ids.get(1));
  }

  @Test
  void aTopicDeliversEachMessageAfterTheSubscription() throws Exception {
    BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    CoordinatedTopic<String> prices = anna.topic("prices", Codec.UTF8);
    prices.publish("earlier");
    bert.topic("prices", Codec.UTF8).onMessage(messages::add);
    prices.publish("1");
    prices.publish("2");
    assertThat(List.of(messages.take(), messages.take())).containsExactly("1", "2");
  }

  @Test
  void aDoubleBarrierTimesOutAndServesSeveralRounds() throws Exception {
    CoordinatedDoubleBarrier own = anna.doubleBarrier("step", 2);
    CoordinatedDoubleBarrier other = bert.doubleBarrier("step", 2);
    assertThatThrownBy(() -> anna.doubleBarrier("alone", 2).enter(BRIEF))
        .hasMessage("double barrier alone was not entered by all 2 members within 50 ms");
    for (int round = 0; round < 2; round++) {
      Future<Boolean> partner =
          inThread(() -> {
            other.enter(WAIT);
            other.leave(WAIT);
            return true;
          });
      own.enter(WAIT);
      assertThatThrownBy(() -> own.enter(WAIT)).isInstanceOf(IllegalStateException.class);
      assertThat(partner).isNotDone();
      own.leave(WAIT);
      assertThat(partner.get()).isTrue();
    }
  }

  private static void awaitChange(BlockingQueue<Object> changes, Object expected)
      throws InterruptedException {
    Object change;
    do {
      change = changes.take();
    } while (!change.equals(expected));
  }

  private static <T> Future<T> inThread(Callable<T> work) {
    FutureTask<T> task = new FutureTask<>(work);
    new Thread(task).start();
    return task;
  }
}
