package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.SmartLifecycle;

/** How annotated methods end in a shutdown, and in a pause. */
@WithCluster
@Timeout(120)
class WorkEndIT {
  private static final String VIRTUAL = "spring.threads.virtual.enabled=true";

  /** Its work throws when the test says so, as if its pool of connections had closed. */
  static class Doomed {
    private final Semaphore begun = new Semaphore(0);
    private final CountDownLatch poolClosed = new CountDownLatch(1);

    @QueueListener("plain")
    public void receive(String item) throws InterruptedException {
      work();
    }

    @QueueListener(value = "forgiven", errorHandler = "forgiving")
    public void receiveForgiven(String item) throws InterruptedException {
      work();
    }

    @ScheduledJob(value = "bills", onDemand = true)
    public void bill() throws InterruptedException {
      work();
    }

    void work() throws InterruptedException {
      begun.release();
      poolClosed.await();
      throw new PermanentFailureException("the pool is closed");
    }
  }

  /** Ends the work when it stops, and waits for what follows. */
  private record Pool(Doomed doomed, Coordinator other, int phase) implements SmartLifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {
      doomed.poolClosed.countDown();
      for (String queue : List.of("plain", "forgiven", "own")) {
        Contexts.until(() -> counts(other, queue).taken() == 0);
      }
      Contexts.until(() -> !other.job("bills").history().isEmpty());
    }

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }

  private static QueueCounts counts(Coordinator coordinator, String queue) {
    return coordinator.queue(queue, Codec.UTF8).async().counts().join();
  }

  @Test
  void workThatThrowsBeforeTheListenersStopIsCutOff(TestNamespace keys, Client client) {
    assertCutOff(keys, client, SmartLifecycle.DEFAULT_PHASE);
  }

  @Test
  void workThatThrowsAfterTheListenersHaveStoppedIsCutOff(TestNamespace keys, Client client) {
    assertCutOff(keys, client, 0);
  }

  private static void assertCutOff(TestNamespace keys, Client client, int phase) {
    Doomed doomed = new Doomed();
    try (Coordinator other = Coordinator.of(client)) {
      Contexts.on(keys)
          .withPropertyValues("cornerstone.close-timeout=1s", VIRTUAL)
          .withBean(Doomed.class, () -> doomed)
          .withBean(Pool.class, () -> new Pool(doomed, other, phase))
          .withBean("forgiving", QueueErrorHandler.class, () -> (item, failure) -> {})
          .run(context -> {
            Coordinator coordinator = context.getBean(Coordinator.class);
            coordinator.queue("own", Codec.UTF8).onItem(1, item -> doomed.work());
            List<String> queues = List.of("plain", "forgiven", "own");
            for (String queue : queues) {
              other.queue(queue, Codec.UTF8).put("\"7\"");
            }
            Contexts.until(() -> other.job("bills").status().isPresent());
            coordinator.job("bills").runNow();
            doomed.begun.acquire(4);

            context.close();

            for (String queue : queues) {
              assertThat(counts(other, queue)).as(queue).isEqualTo(new QueueCounts(1, 0, 0, 0));
              assertThat(client.kv().get(KeyRange.prefix(queue + "/ready/")).join().kvs())
                  .allMatch(kv -> kv.value().utf8().equals("0"));
            }
            assertThat(other.job("bills").history())
                .map(JobRecord::outcome)
                .containsExactly(JobRecord.Outcome.CUT_OFF);
          });
    }
  }

  @Test
  void aCoordinatorThatOutlivesTheContextGoesOnWorking(TestNamespace keys, Client client)
      throws InterruptedException {
    try (Coordinator shared = Coordinator.of(client)) {
      Contexts.on(keys)
          .withBean(
              "shared",
              Coordinator.class,
              () -> shared,
              definition -> definition.setDestroyMethodName(""))
          .run(context -> assertThat(context).hasNotFailed());
      Contexts.on(keys)
          .withInitializer(context -> context.getBeanFactory().registerSingleton("shared", shared))
          .run(context -> assertThat(context).hasNotFailed());

      Set<String> handled = ConcurrentHashMap.newKeySet();
      shared.queue("mails", Codec.UTF8).onItem(1, handled::add);
      shared.queue("mails", Codec.UTF8).put("hello");

      Contexts.until(() -> handled.contains("hello"));
    }
  }

  @Test
  void aListenerThatThrowsAfterAPauseHasFailed(TestNamespace keys) {
    Doomed doomed = new Doomed();
    Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=200ms")
        .withBean(Doomed.class, () -> doomed)
        .withBean("forgiving", QueueErrorHandler.class, () -> (item, failure) -> {})
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          coordinator.queue("plain", Codec.UTF8).put("\"7\"");
          doomed.begun.acquire();

          context.getBean(QueueListeners.class).pause("plain");
          doomed.poolClosed.countDown();

          Contexts.until(() -> counts(coordinator, "plain").dead() == 1);
        });
  }

  /** Its work ignores the interrupt, as a read from a socket does. */
  static class Deaf {
    private static final Semaphore BEGUN = new Semaphore(0);
    private static final Set<String> ENDED = ConcurrentHashMap.newKeySet();

    @QueueListener("mails")
    public void receive(String item) {
      read("listener");
    }

    @ScheduledJob(value = "bills", every = "1s")
    public void bill() {
      read("job");
    }

    @Partitioned(value = "tenants", count = "1")
    public void serve(int partition) {
      read("partition");
    }

    @UnderLock("report")
    public void report() {
      read("lock");
    }

    @LeaderOnly("stock")
    public void count() {
      read("leader");
    }

    private static void read(String kind) {
      Semaphore socket = new Semaphore(0);
      CurrentWork.onStop(socket::release);
      BEGUN.release();
      socket.acquireUninterruptibly();
      ENDED.add(kind);
    }
  }

  @Test
  void theShutdownRunsWhatEachKindOfMethodHasRegistered(TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=1s", VIRTUAL)
        .withBean(Deaf.class)
        .run(context -> {
          Deaf deaf = context.getBean(Deaf.class);
          context.getBean(Coordinator.class).queue("mails", Codec.UTF8).put("\"7\"");
          Contexts.until(() -> context.getBean(LeaderStatus.class).isLeader("stock"));
          for (Runnable call : List.<Runnable>of(deaf::report, deaf::count)) {
            Thread caller = new Thread(call);
            caller.setDaemon(true);
            caller.start();
          }
          Deaf.BEGUN.acquire(5);

          context.stop();

          Contexts.until(() -> Deaf.ENDED.containsAll(List.of("job", "partition", "leader")));
        });

    Contexts.until(() -> Deaf.ENDED.containsAll(List.of("listener", "lock")));
  }
}
