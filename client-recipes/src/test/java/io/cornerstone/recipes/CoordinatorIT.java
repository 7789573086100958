package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The coordinator avoids the traps of the asynchronous recipes. */
@WithCluster
@Timeout(120)
class CoordinatorIT {
  private static final Duration WAIT = Duration.ofSeconds(30);

  private Client client;
  private Coordinator anna;
  private Coordinator bert;

  @BeforeEach
  void open(Client client) {
    this.client = client;
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofMinutes(1)).withCloseTimeout(WAIT);
    anna = Coordinator.of(client, options.withInstanceName("anna"));
    bert = Coordinator.of(client, options.withInstanceName("bert"));
  }

  @AfterEach
  void close() {
    anna.close();
    bert.close();
  }

  @Test
  @Tag("smoke")
  void aLostSessionInterruptsWorkAndTheSameLockWorksAgain() throws Exception {
    CoordinatedLock lock = anna.lock("report");
    assertThatThrownBy(() ->
            lock.run(
                WAIT,
                hold -> {
                  client.leases().revoke(anna.sessions().current().orElseThrow().leaseId()).join();
                  new CountDownLatch(1).await();
                }))
        .isInstanceOf(HoldLostException.class);

    lock.run(WAIT, hold -> hold.write(Op.put("last", "done")));
    assertThat(client.kv().get("last").join().kvs()).hasSize(1);
  }

  @Test
  void aLossTellsWhetherTheWorkBegan() throws Exception {
    Hold lost = anna.lock("lost").async().acquire().join();
    CoordinatedHold.Work<Exception> nested = outer -> lost.call(() -> 1);

    assertThatThrownBy(() ->
            lost.call(() -> {
              client.kv().delete(lost.key()).join();
              return new CountDownLatch(1).await(1, TimeUnit.MINUTES);
            }))
        .isInstanceOfSatisfying(
            HoldLostException.class, e -> assertThat(e.hasWorkBegun()).isTrue());
    assertThatThrownBy(() -> lost.call(() -> 1))
        .isInstanceOfSatisfying(
            HoldLostException.class, e -> assertThat(e.hasWorkBegun()).isFalse());
    assertThatThrownBy(() -> anna.lock("outer").run(WAIT, nested))
        .isInstanceOfSatisfying(
            HoldLostException.class, e -> assertThat(e.hasWorkBegun()).isTrue());
  }

  @Test
  void anyHoldCanGuardTheWritesOfWork() throws Exception {
    CoordinatedHold hold = CoordinatedHold.of(client, anna.lock("own").async().acquire().join());

    assertThat(hold.write(Op.put("last", "done")).succeeded()).isTrue();
    hold.close();
    assertThatThrownBy(() -> hold.write(Op.put("last", "late")))
        .isInstanceOf(HoldLostException.class);
  }

  @Test
  @Tag("smoke")
  void anyInstanceCanAskWhoLeads() throws Exception {
    assertThat(bert.leader("scheduler")).isEmpty();
    CountDownLatch leads = new CountDownLatch(1);
    LeaderTask task =
        anna.lead(
            "scheduler",
            hold -> {
              leads.countDown();
              new CountDownLatch(1).await();
            });
    leads.await();

    assertThat(bert.leader("scheduler")).contains("anna");
    task.close();
    assertThat(bert.leader("scheduler")).isEmpty();
  }

  @Test
  void aGuardedWriteThrowsAfterTheLoss() {
    assertThatThrownBy(() ->
            anna.lock("report")
                .run(
                    WAIT,
                    hold -> {
                      client.kv().delete(hold.key()).join();
                      hold.write(Op.put("last", "late"));
                    }))
        .isInstanceOf(HoldLostException.class);
    assertThat(client.kv().get("last").join().kvs()).isEmpty();
  }

  @Test
  void aTimeoutNamesTheHolderAndLeavesNothingBehind() throws Exception {
    bert.lock("other").run(WAIT, hold -> {});
    anna.lock("report")
        .run(
            WAIT,
            hold -> {
              assertThat(bert.lock("report").runIfFree(never -> {})).isFalse();
              assertThatThrownBy(() -> bert.lock("report").run(Duration.ofMillis(100), never -> {}))
                  .isInstanceOf(TimeoutException.class)
                  .hasMessageStartingWith("lock report was not acquired within 100 ms")
                  // The holder is read with a short timeout, which a busy machine can miss.
                  .hasMessageFindingMatch("held by anna|holder cannot be read");
            });
    String result = anna.lock("report").call(WAIT, hold -> "again");
    assertThat(result).isEqualTo("again");
  }

  @Test
  void aLockIsReentrantAndIsReleasedWhenTheWorkThrows() throws Exception {
    Lock view = anna.lock("report").asLock();
    assertThat(anna.lock("report").asLock()).isSameAs(view);
    assertThat(view.tryLock(0, TimeUnit.SECONDS)).isTrue();
    assertThatThrownBy(() ->
            anna.lock("report")
                .run(
                    WAIT,
                    hold -> {
                      throw new IOException("disk");
                    }))
        .isInstanceOf(IOException.class);
    assertThat(bert.lock("report").asLock().tryLock()).isFalse();
    view.unlock();
    bert.lock("report").run(WAIT, hold -> {});
    assertThatThrownBy(view::unlock).isInstanceOf(IllegalMonitorStateException.class);
  }

  @Test
  void anUnusedLockIsNotRetained() {
    WeakReference<Lock> unused = new WeakReference<>(anna.lock("once").asLock());
    assertThat(anna.lock("once").asLock().tryLock()).isTrue();
    System.gc();
    assertThat(unused.get()).as("a held lock stays").isNotNull();
    anna.lock("once").asLock().unlock();
    while (unused.get() != null && !Thread.currentThread().isInterrupted()) {
      System.gc();
    }
    assertThat(unused.get()).isNull();
  }

  @Test
  void aLeaderThatThrowsResignsAndClosingInterruptsTheNextOne() throws Exception {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    anna.lead(
        "leader",
        hold -> {
          events.add("anna");
          throw new AssertionError("on purpose");
        });
    assertThat(events.take()).isEqualTo("anna");
    CountDownLatch leads = new CountDownLatch(1);
    AtomicBoolean wasHeldAtTheEnd = new AtomicBoolean();
    LeaderTask task =
        bert.lead(
            "leader",
            hold -> {
              try {
                leads.countDown();
                new CountDownLatch(1).await();
              } finally {
                wasHeldAtTheEnd.set(hold.isHeld());
              }
            });
    leads.await();
    assertThat(task.isLeader()).isTrue();
    events.clear();

    bert.close();
    bert.awaitClose();
    assertThat(wasHeldAtTheEnd).isTrue();
    assertThat(events.take()).isEqualTo("anna");
    assertThatThrownBy(() -> bert.lock("a").run(WAIT, hold -> {}))
        .hasMessage("the coordinator is closed");
  }

  @Test
  void aSuccessorWaitsForTheRestOfThePeriod() throws Exception {
    BlockingQueue<Long> starts = new LinkedBlockingQueue<>();
    Duration period = Duration.ofMillis(300);
    long before = System.nanoTime();
    anna.runEvery("job", period, hold -> starts.add(System.nanoTime()));
    starts.take();
    anna.close();
    starts.clear();
    bert.runEvery("job", period, hold -> starts.add(System.nanoTime()));
    assertThat(starts.take() - before).isGreaterThanOrEqualTo(period.toNanos());
    assertThat(starts.take() - before).isGreaterThanOrEqualTo(2 * period.toNanos());
  }

  @Test
  void aConfigurationStartsWithItsDefault() throws Exception {
    CoordinatedConfig<Long> threads = anna.config("threads", Codec.DECIMAL, 4L);
    assertThat(threads.get()).isEqualTo(4);
    BlockingQueue<Long> changes = new LinkedBlockingQueue<>();
    threads.onChange(changes::add);
    client.kv().put("threads", "8").join();
    assertThat(changes.take()).isEqualTo(8);
    assertThat(threads.get()).isEqualTo(8);
  }

  @Test
  void closingLetsAHandlerFinishAndUnregisters() throws Exception {
    CoordinatedService<String> seen = bert.service("orders", Codec.UTF8);
    BlockingQueue<List<String>> changes = new LinkedBlockingQueue<>();
    seen.onChange(changes::add);
    anna.service("orders", Codec.UTF8).register("a:1");
    assertThat(changes.take()).containsExactly("a:1");
    assertThat(seen.choose()).contains("a:1");
    BlockingQueue<String> handled = new LinkedBlockingQueue<>();
    anna.queue("jobs", Codec.UTF8).onItem(2, handled::add);
    CoordinatedQueue<String> jobs = bert.queue("jobs", Codec.UTF8);
    jobs.put("photo");
    assertThat(handled.take()).isEqualTo("photo");

    anna.close();
    assertThat(changes.take()).isEmpty();
    assertThat(jobs.async().counts().join()).isEqualTo(new QueueCounts(0, 0, 0, 0));
  }

  @Test
  void aCounterComparesAndSetsAndThrowsUnwrapped() throws Exception {
    CoordinatedCounter counter = anna.counter("count");
    assertThat(counter.increment()).isEqualTo(1);
    assertThat(counter.compareAndSet(0, 5)).isFalse();
    assertThat(bert.counter("count").compareAndSet(1, Long.MAX_VALUE)).isTrue();
    assertThatThrownBy(() -> counter.add(1)).isInstanceOf(ArithmeticException.class);
    assertThat(counter.get()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aBarrierHoldsUntilItIsLowered() throws Exception {
    anna.barrier("migration").raise();
    assertThatThrownBy(() -> bert.barrier("migration").await(Duration.ofMillis(50)))
        .hasMessage("barrier migration was not lowered within 50 ms");
    anna.barrier("migration").lower();
    bert.barrier("migration").await(WAIT);
  }
}
