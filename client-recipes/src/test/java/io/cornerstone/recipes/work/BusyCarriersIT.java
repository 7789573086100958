package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.recipes.internal.work.RunningWork;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.WithCluster;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Work is stopped although virtual threads of the application keep all carriers. */
@WithCluster
@Timeout(120)
class BusyCarriersIT {
  private static final Duration WAIT = Duration.ofSeconds(20);
  private static final CoordinatorOptions VIRTUAL =
      CoordinatorOptions.DEFAULT.withThreadFactory(Thread.ofVirtual().factory());

  private volatile boolean isBusy;

  /** A listener of both kinds, whose first callback returns at once or only at its interrupt. */
  private static final class Listener implements LeaderTask.Listener, Partitions.Listener {
    final CompletableFuture<Thread> begun = new CompletableFuture<>();
    final CompletableFuture<Thread> revoked = new CompletableFuture<>();
    private final CountDownLatch mayReturn;

    Listener(boolean isSlow) {
      mayReturn = new CountDownLatch(isSlow ? 1 : 0);
    }

    @Override
    public void onElected(CoordinatedHold hold) {
      begun.complete(Thread.currentThread());
      try {
        mayReturn.await();
      } catch (InterruptedException stop) {
        Thread.currentThread().interrupt();
      }
    }

    @Override
    public void onRevoked(CoordinatedHold hold) {
      revoked.complete(Thread.currentThread());
    }

    @Override
    public void onAssigned(int partition, PartitionHold hold) {
      onElected(hold);
    }

    @Override
    public void onRevoked(int partition, PartitionHold hold) {
      onRevoked(hold);
    }
  }

  @AfterEach
  void freeCarriers() {
    isBusy = false;
  }

  private void occupyCarriers() throws InterruptedException {
    int carriers =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).getParallelism();
    CountDownLatch running = new CountDownLatch(carriers);
    isBusy = true;
    for (int i = 0; i < carriers; i++) {
      Thread.startVirtualThread(() -> {
        running.countDown();
        while (isBusy) {
          Thread.onSpinWait();
        }
      });
    }
    running.await();
  }

  @Test
  void eachKindOfWorkIsStoppedInAnOutage(TestCluster cluster) throws Exception {
    try (ExecutorService callbacks = Executors.newVirtualThreadPerTaskExecutor();
        FaultProxy proxy = FaultProxy.before(cluster.endpoints().get(0));
        Coordinator coordinator =
            Coordinator.connect(
                ClientConfig.DEFAULT
                    .withEndpoints(List.of(proxy.endpoint()))
                    .withCallbackExecutor(callbacks),
                VIRTUAL
                    .withSessionTtl(Duration.ofSeconds(4))
                    .withCloseTimeout(Duration.ofMillis(100)))) {
      Map<String, CompletableFuture<?>> stops = new ConcurrentHashMap<>();
      for (boolean isSlow : List.of(false, true)) {
        Listener leader = new Listener(isSlow);
        Listener owner = new Listener(isSlow);
        coordinator.lead("leader-" + isSlow, leader);
        coordinator.partitions("partitions-" + isSlow, 1, owner);
        CompletableFuture.allOf(leader.begun, owner.begun).get();
        stops.put("a leader, slow: " + isSlow, leader.revoked);
        stops.put("a partition, slow: " + isSlow, owner.revoked);
      }
      stops.put("a stage that call waits for", awaitedStage(coordinator));
      CompletableFuture<Void> work = new CompletableFuture<>();
      var _ = coordinator.lock("async").acquire(WAIT).callAsync(() -> work);
      stops.put("the future of callAsync", work);

      occupyCarriers();
      proxy.refuse();
      CompletableFuture.allOf(stops.values().toArray(CompletableFuture<?>[]::new))
          .exceptionally(cancelled -> null)
          .completeOnTimeout(null, WAIT.toSeconds(), TimeUnit.SECONDS)
          .thenRun(() -> stops.values().removeIf(CompletableFuture::isDone))
          .whenComplete((done, never) -> freeCarriers())
          .get();

      assertThat(stops.keySet()).isEmpty();
    }
  }

  /** Returns a stage for which a virtual thread waits under a lock. */
  private static CompletableFuture<Void> awaitedStage(Coordinator coordinator) throws Exception {
    CompletableFuture<Void> stage = new CompletableFuture<>();
    CompletableFuture<Void> isHeld = new CompletableFuture<>();
    Thread.startVirtualThread(
        new FutureTask<>(() ->
            coordinator
                .lock("stage")
                .call(
                    WAIT,
                    hold -> {
                      isHeld.complete(null);
                      return stage;
                    })));
    isHeld.get();
    return stage;
  }

  @Test
  void noPlatformThreadWaitsForTheListOfWorkBehindAVirtualOne(Client client) throws Exception {
    RunningWork work = new RunningWork(client);
    CompletableFuture<Void> isLocked = new CompletableFuture<>();
    CompletableFuture<Void> mayUnlock = new CompletableFuture<>();
    Execution execution = new Execution(Environment.of(client), WAIT);
    execution.whenStopped(() -> {
      isLocked.complete(null);
      mayUnlock.join();
    });
    RunningWork.Activity activity = work.begin("work", execution);
    execution.detachThread();
    Thread.ofPlatform().start(activity::interrupt);
    isLocked.get();
    Thread first = Thread.startVirtualThread(() -> work.begin("first").end());
    Eventually.holds(() -> first.getState() == Thread.State.WAITING);
    occupyCarriers();
    Thread second = Thread.ofPlatform().start(() -> work.begin("second").end());
    Eventually.holds(() -> LockSupport.getBlocker(second) != null);

    mayUnlock.complete(null);

    assertThat(second.join(WAIT)).isTrue();
  }

  @Test
  void tasksStayVirtualAndNoThreadOfTheFactoryIsLeftUnstarted(Client client) throws Exception {
    Semaphore open = new Semaphore(10);
    ThreadFactory counting =
        task -> {
          open.acquireUninterruptibly();
          return Thread.ofVirtual()
              .unstarted(() -> {
                task.run();
                open.release();
              });
        };
    Listener listener = new Listener(false);
    CompletableFuture<Thread> leader = new CompletableFuture<>();
    CompletableFuture<Thread> owner = new CompletableFuture<>();
    try (Coordinator coordinator = Coordinator.of(client, VIRTUAL.withThreadFactory(counting))) {
      coordinator.lead("listener", listener).awaitLeadership(WAIT);
      coordinator.lead("task", hold -> leader.complete(Thread.currentThread()));
      coordinator.partitions("tasks", 1, (number, hold) -> owner.complete(Thread.currentThread()));

      assertThat(List.of(leader.get(), owner.get())).allMatch(Thread::isVirtual);
    }

    assertThat(List.of(listener.begun.get(), listener.revoked.get())).noneMatch(Thread::isVirtual);
    assertThat(open.tryAcquire(10, WAIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void aFactoryOfPlatformThreadsRunsBothCallbacks(Client client) throws Exception {
    ThreadGroup group = new ThreadGroup("of the application");
    Listener listener = new Listener(false);
    CompletableFuture<ThreadGroup> first = listener.begun.thenApply(Thread::getThreadGroup);
    CompletableFuture<ThreadGroup> last = listener.revoked.thenApply(Thread::getThreadGroup);
    ThreadFactory threads = Thread.ofPlatform().group(group).factory();
    try (Coordinator coordinator = Coordinator.of(client, VIRTUAL.withThreadFactory(threads))) {
      coordinator.lead("platform", listener).awaitLeadership(WAIT);
    }

    assertThat(Stream.of(first.get(), last.get())).containsOnly(group);
  }
}
