package io.cornerstone.spring;

import static io.cornerstone.spring.AdapterCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.recipes.AfterCommitException;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.spring.AfterCommitIT.Manager;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Writes after a commit do not wait for a cluster that is known to be away. */
@ExtendWith(OutputCaptureExtension.class)
class AfterCommitOutageIT {
  private static final String AT_ONCE = "not sent, because the cluster is unavailable";

  /**
   * A test that needs the probe's verdict before the timeout must leave it time on a busy machine.
   */
  private static final String TIME_FOR_PROBE = "cornerstone.call-timeout=3s";

  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private ApplicationContextRunner runner(int buffer) {
    return cluster
        .runner()
        .withPropertyValues(
            "cornerstone.call-timeout=1s",
            "cornerstone.close-timeout=400ms",
            "cornerstone.after-commit-buffer=" + buffer)
        .withBean(Manager.class, Manager::new);
  }

  private static void commit(ApplicationContext context, Runnable work) {
    new TransactionTemplate(context.getBean(Manager.class))
        .executeWithoutResult(status -> work.run());
  }

  private static CoordinatedQueue<String> queue(ApplicationContext context, int capacity) {
    return context
        .getBean(Coordinator.class)
        .queue(
            "orders" + capacity,
            Codec.UTF8,
            capacity == 0 ? QueueOptions.DEFAULT : QueueOptions.DEFAULT.withCapacity(capacity));
  }

  /** Takes items with a coordinator of its own, so that the application has no traffic. */
  private List<String> take(String queue, int count) {
    try (Coordinator other = Coordinator.of(cluster.client())) {
      var items = other.queue(queue, Codec.UTF8).async();
      List<String> payloads = new ArrayList<>();
      while (payloads.size() < count) {
        List<Delivery<String>> batch = items.takeBatch(count - payloads.size()).join();
        batch.forEach(item -> payloads.add(item.payload()));
        items.ackAll(batch).join();
      }
      return payloads;
    }
  }

  private static boolean succeeds(Runnable write) {
    try {
      write.run();
      return true;
    } catch (AfterCommitException e) {
      return false;
    }
  }

  @Test
  void afterOneTimeoutAllKindsOfWritesFailAtOnceUntilTheClusterIsBack() {
    runner(0)
        .withPropertyValues(TIME_FOR_PROBE)
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          CoordinatedQueue<String> orders = queue(context, 0);
          orders.put("before");
          cluster.beginOutage();
          assertThatThrownBy(() -> commit(context, () -> orders.putAfterCommit("first")))
              .isInstanceOf(AfterCommitException.class)
              .hasMessageNotContaining(AT_ONCE);

          for (Runnable write :
              List.<Runnable>of(
                  () -> orders.putAfterCommit("refused"),
                  () -> coordinator.topic("news", Codec.UTF8).publishAfterCommit(""),
                  () -> coordinator.timers("timers", Codec.UTF8).cancelAfterCommit("a"))) {
            assertThatThrownBy(() -> commit(context, write))
                .hasMessageContaining(AT_ONCE)
                .hasCauseInstanceOf(TimeoutException.class);
          }

          cluster.endOutage();
          eventually(() -> succeeds(() -> orders.putAfterCommit("after")));
          assertThat(cluster.under("orders0/body/"))
              .noneMatch(item -> item.value().utf8().equals("refused"));
        });
  }

  @Test
  void anElectionIsNoOutage(CapturedOutput log) {
    try (TestCluster three = TestCluster.start(3)) {
      runner(0)
          .withPropertyValues(
              "cornerstone.call-timeout=30s",
              "cornerstone.endpoints=" + String.join(",", three.endpoints()))
          .run(context -> {
            CoordinatedQueue<String> orders = queue(context, 0);
            orders.put("before");
            var _ = three.faults().kill(three.awaitLeader());

            IntStream.range(0, 10).forEach(i -> commit(context, () -> orders.putAfterCommit("")));
          });
    }
    assertThat(log).doesNotContain("the cluster takes no writes");
  }

  @Test
  void itemsWaitInOrderThroughThreeOutagesOfWhichOneBeganBeforeTheStart() {
    cluster.beginOutage();
    runner(1_000)
        .run(context -> {
          CoordinatedQueue<String> orders = queue(context, 0);
          for (int outage = 0; outage < 3; outage++) {
            List<String> items = IntStream.range(0, 100).mapToObj(i -> "order " + i).toList();
            cluster.beginOutage();
            for (String item : items) {
              commit(context, () -> orders.putAfterCommit(item));
              if (item.equals("order 90")) {
                cluster.endOutage();
              }
            }
            assertThat(take("orders0", 100)).isEqualTo(items);
          }
        });
  }

  @Test
  void anItemWhoseAnswerIsLostWithTheSessionKeepsItsPlace() {
    runner(10)
        .run(context -> {
          CoordinatedQueue<String> orders = queue(context, 0);
          orders.put("before");
          cluster.dropAnswers();
          commit(context, () -> orders.putAfterCommit("in doubt"));
          commit(context, () -> orders.putAfterCommit("next"));
          cluster.beginOutage();
          var session = context.getBean(Coordinator.class).sessions().current().orElseThrow();
          cluster.client().leases().revoke(session.leaseId()).join();
          // As if the request had been lost instead of its answer.
          cluster.client().kv().delete(KeyRange.prefix("orders0/")).join();
          cluster.endOutage();

          assertThat(take("orders0", 2)).containsExactly("in doubt", "next");
        });
  }

  @Test
  void whatDoesNotFitThrowsAndWhatIsLeftIsLogged(CapturedOutput log) {
    cluster.beginOutage();
    runner(2)
        .run(context -> {
          CoordinatedQueue<String> orders = queue(context, 0);
          commit(context, () -> orders.putAfterCommit("1"));
          commit(context, () -> orders.putAfterCommit("2"));

          assertThatThrownBy(() -> commit(context, () -> orders.putAfterCommit("3")))
              .isInstanceOf(AfterCommitException.class);
        });

    assertThat(log.getAll().lines().filter(line -> line.contains("ERROR")))
        .singleElement()
        .asString()
        .contains("2 for the queue orders0");
  }

  @Test
  void theBufferTakes64OfTheLargestItemsAndNoPlainPut() {
    cluster.beginOutage();
    runner(100)
        .run(context -> {
          CoordinatedQueue<String> orders = queue(context, 0);
          assertThatThrownBy(() -> orders.put("plain", ItemOptions.DEFAULT, Duration.ofMillis(1)))
              .isInstanceOf(TimeoutException.class);
          String largest = "x".repeat(1 << 20);
          for (int i = 0; i < 64; i++) {
            commit(context, () -> orders.putAfterCommit(largest));
          }

          assertThatThrownBy(() -> commit(context, () -> orders.putAfterCommit("x")))
              .isInstanceOf(AfterCommitException.class);
        });
  }

  @Test
  void onlyItemsOfCommittedTransactionsWaitWhateverElseFails() {
    cluster.beginOutage();
    runner(10)
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          CoordinatedQueue<String> orders = queue(context, 0);
          Runnable mixed =
              () -> {
                coordinator.topic("news", Codec.UTF8).publishAfterCommit("");
                coordinator.timers("timers", Codec.UTF8).cancelAfterCommit("a");
                orders.putAfterCommit("1");
                AfterCommitIT.afterCommit(() -> orders.putAfterCommit("2"));
                afterCompletion(() -> orders.putAfterCommit("3"));
              };
          assertThatThrownBy(() -> commit(context, mixed))
              .hasMessageContainingAll("the topic news", "the timers timers")
              .hasMessageNotContaining("the queue");
          assertThatThrownBy(() -> orders.putAfterCommit("its caller can repeat it"))
              .hasMessageStartingWith("no transaction is open");
          Runnable failingCallback =
              () -> {
                AfterCommitIT.afterCommit(() -> List.of().get(0));
                orders.putAfterCommit("4");
              };
          assertThatThrownBy(() -> commit(context, failingCallback))
              .isInstanceOf(IndexOutOfBoundsException.class);

          cluster.endOutage();
          assertThat(take("orders0", 4)).containsExactly("1", "2", "3", "4");
        });
  }

  private static void afterCompletion(Runnable callback) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCompletion(int status) {
            callback.run();
          }
        });
  }

  @Test
  void aFullQueueIsNoOutageAndItsBufferedItemsHoldUpNoOtherQueue() {
    runner(10)
        .withPropertyValues(TIME_FOR_PROBE)
        .run(context -> {
          CoordinatedQueue<String> small = queue(context, 1);
          small.put("1");
          assertThatThrownBy(() -> commit(context, () -> small.putAfterCommit("refused")))
              .hasMessageContaining("the queue is full");

          cluster.beginOutage();
          commit(context, () -> small.putAfterCommit("2"));
          commit(context, () -> queue(context, 0).putAfterCommit("other"));
          cluster.endOutage();

          assertThat(take("orders0", 1)).containsExactly("other");
          assertThat(take("orders1", 2)).containsExactly("1", "2");
        });
  }

  @Test
  void theShutdownSendsWhatTheClusterTakesInTime(CapturedOutput log) {
    runner(100)
        .withPropertyValues("cornerstone.close-timeout=60s", "cornerstone.session-ttl=60s")
        .run(context -> {
          CoordinatedQueue<String> orders = queue(context, 0);
          orders.put("before");
          cluster.beginOutage();
          for (int i = 0; i < 100; i++) {
            commit(context, () -> orders.putAfterCommit("buffered"));
          }
          cluster.endOutage();
        });

    assertThat(cluster.under("orders0/body/")).hasSize(101);
    assertThat(log).doesNotContain("ERROR");
  }

  @Test
  void theShutdownAlsoWaitsForANewSession() {
    cluster.beginOutage();
    runner(10)
        .withPropertyValues("cornerstone.close-timeout=60s")
        .run(context -> {
          commit(context, () -> queue(context, 0).putAfterCommit("buffered"));
          Coordinator coordinator = context.getBean(Coordinator.class);
          Thread closing = new Thread(coordinator::close);
          closing.start();
          eventually(() -> closing.getState() == Thread.State.TIMED_WAITING);

          cluster.endOutage();
          closing.join();
        });

    assertThat(cluster.under("orders0/body/")).hasSize(1);
  }

  @Test
  void aLateAnswerAddsNoSecondItemToAQueueWithACapacity() {
    runner(10)
        .withPropertyValues("cornerstone.session-ttl=60s", TIME_FOR_PROBE)
        .run(context -> {
          CoordinatedQueue<String> orders = queue(context, 100);
          orders.put("before");
          var _ =
              context
                  .getBean(Client.class)
                  .observe(
                      new ClientObserver() {
                        private final AtomicInteger transactions = new AtomicInteger();

                        /** The first one reads the room, and the second one writes. */
                        @Override
                        public CallObserver callStarted(String method) {
                          if (method.endsWith("/Txn") && transactions.incrementAndGet() == 2) {
                            cluster.dropAnswers();
                          }
                          return CallObserver.NONE;
                        }
                      });
          commit(context, () -> orders.putAfterCommit("in doubt"));
          cluster.beginOutage();
          cluster.endOutage();
          orders.put("after");

          assertThat(take("orders100", 3)).containsExactly("before", "in doubt", "after");
        });
  }
}
