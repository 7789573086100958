package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.JobOptions;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Interceptors, thread factories and blocked sockets, on real threads. */
@WithCluster
@Timeout(120)
class WorkThreadsIT {
  private static final Schedule NEVER = Schedule.onDemand();
  private static final JobOptions RETRY = JobOptions.DEFAULT.withRetries(1, Duration.ZERO);

  private static final class OwnThread extends Thread {
    OwnThread(Runnable task) {
      super(task);
      setDaemon(true);
    }
  }

  @Test
  void eachKindIsWrappedAndRunsOnANamedThreadOfTheFactory(Client client) throws Exception {
    Set<String> seen = ConcurrentHashMap.newKeySet();
    ClassLoader original = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader loader = new URLClassLoader(new URL[0], original)) {
      WorkInterceptor interceptor =
          work -> {
            Thread thread = Thread.currentThread();
            if (work.attempt() == 1 && thread.getContextClassLoader() == loader) {
              String where = thread instanceof OwnThread ? thread.getName() : "the caller";
              seen.add(work.kind() + " " + work.name() + " on " + where);
            }
            work.proceed();
          };
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT.withInterceptor(interceptor).withThreadFactory(OwnThread::new);
      Thread.currentThread().setContextClassLoader(loader);
      try (Coordinator coordinator = Coordinator.of(client, options)) {
        startEachKind(coordinator);

        Eventually.holds(() -> seen.size() >= 7);
      }
    } finally {
      Thread.currentThread().setContextClassLoader(original);
    }
    assertThat(seen)
        .containsExactlyInAnyOrder(
            "job bills on cornerstone-job-bills",
            "periodic-job sweep on cornerstone-periodic-job-sweep",
            "queue mails on cornerstone-queue-mails",
            "partition tenants on cornerstone-partition-tenants-0",
            "leader stock on cornerstone-leader-stock",
            "queue orders on cornerstone-leader-stock",
            "once setup on the caller");
  }

  private static void startEachKind(Coordinator coordinator) throws InterruptedException {
    coordinator.schedule("bills", NEVER, run -> {}).runNow();
    coordinator.runEvery("sweep", Duration.ofDays(1), hold -> {});
    coordinator.queue("mails", Codec.UTF8).put("hello");
    coordinator.queue("mails", Codec.UTF8).onItem(1, mail -> {});
    coordinator.partitions("tenants", 1, (partition, hold) -> new CountDownLatch(1).await());
    coordinator.queue("orders", Codec.UTF8).put("7");
    coordinator.lead(
        "stock", hold -> coordinator.queue("orders", Codec.UTF8).handleInOrder(order -> {}));
    coordinator.once("setup", hold -> {});
  }

  @Test
  void anInterceptorCannotHideAFailure(Client client) throws Exception {
    WorkInterceptor swallows =
        work -> {
          try {
            work.proceed();
          } catch (IOException e) {
            assertThat(work.isCutOff()).isFalse();
          }
        };
    WorkInterceptor movesAway =
        work ->
            CompletableFuture.runAsync(
                    () -> assertThatThrownBy(work::proceed).hasMessageContaining("own thread"))
                .join();

    assertThatThrownBy(() -> onceThrough(client, swallows)).hasMessage("no bank");
    assertThatThrownBy(() -> onceThrough(client, work -> {})).hasMessageContaining("proceed");
    assertThatThrownBy(() -> onceThrough(client, movesAway)).hasMessageContaining("not called");
  }

  @Test
  void workRunsOnADaemonThreadByDefault(Client client) throws Exception {
    try (Coordinator coordinator = Coordinator.of(client)) {
      CompletableFuture<Thread> thread = new CompletableFuture<>();
      coordinator.schedule("bills", NEVER, run -> thread.complete(Thread.currentThread())).runNow();

      assertThat(thread.get().isDaemon()).isTrue();
    }
  }

  @Test
  void eachItemGetsANewThreadOfTheFactory(Client client) throws Exception {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    try (Coordinator coordinator =
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withThreadFactory(OwnThread::new))) {
      var mails = coordinator.queue("mails", Codec.UTF8);
      mails.put("first");
      mails.put("second");
      mails.onItem(1, mail -> threads.add(Thread.currentThread()));
      Eventually.holds(() -> threads.size() >= 2);
    }
    assertThat(threads).doesNotHaveDuplicates();
  }

  @Test
  void interceptorsNest(Client client) {
    List<String> order = new CopyOnWriteArrayList<>();
    WorkInterceptor outer =
        work -> {
          order.add("outer " + work.name());
          work.proceed();
        };
    WorkInterceptor inner =
        work -> {
          order.add("inner " + work.name());
          work.proceed();
        };

    assertThatThrownBy(() -> onceThrough(client, outer.around(inner))).hasMessage("no bank");
    assertThat(order).containsExactly("outer setup", "inner setup");
  }

  private static void onceThrough(Client client, WorkInterceptor interceptor) throws Exception {
    try (Coordinator coordinator =
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withInterceptor(interceptor))) {
      coordinator.once(
          "setup",
          hold -> {
            throw new IOException("no bank");
          });
    }
  }

  @Test
  void aTaskThatWasStoppedCanCleanUpWithOnce(Client client) throws Exception {
    CoordinatorOptions patient = CoordinatorOptions.DEFAULT.withCloseTimeout(Duration.ofMinutes(1));
    try (Coordinator coordinator = Coordinator.of(client, patient)) {
      CountDownLatch leads = new CountDownLatch(1);
      AtomicBoolean hasRun = new AtomicBoolean();
      var task =
          coordinator.lead(
              "stock",
              hold -> {
                try {
                  leads.countDown();
                  new CountDownLatch(1).await();
                } finally {
                  hasRun.set(coordinator.once("stocktaking", own -> {}));
                }
              });
      leads.await();

      task.close();

      assertThat(hasRun).isTrue();
    }
  }

  @Test
  void aFactoryWithoutAThreadFailsOneAttempt(Client client) throws Exception {
    AtomicBoolean hasRefused = new AtomicBoolean();
    ThreadFactory factory = task -> hasRefused.getAndSet(true) ? new OwnThread(task) : null;
    try (Coordinator coordinator =
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withThreadFactory(factory))) {
      CoordinatedJob job = coordinator.schedule("bills", NEVER, RETRY, run -> {});
      job.runNow();

      assertThat(awaitTwoLines(job))
          .containsExactly(JobRecord.Outcome.SUCCEEDED, JobRecord.Outcome.FAILED);
    }
  }

  @Test
  void aTimeoutEndsAReadFromARegisteredSocket(Client client) throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        Coordinator coordinator = Coordinator.of(client)) {
      JobOptions options = RETRY.withTimeout(Duration.ofMillis(200));
      CoordinatedJob job = coordinator.schedule("bills", NEVER, options, run -> read(silent));
      job.runNow();

      assertThat(awaitTwoLines(job)).containsOnly(JobRecord.Outcome.TIMED_OUT);
    }
  }

  @Test
  void aLostLockEndsAReadFromARegisteredSocket(Client client) throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        Coordinator coordinator = Coordinator.of(client)) {
      assertThatThrownBy(() ->
              coordinator
                  .lock("report")
                  .run(
                      Duration.ofMinutes(1),
                      hold -> {
                        client.kv().delete(hold.key()).join();
                        read(silent);
                      }))
          .isInstanceOf(HoldLostException.class)
          .hasCauseInstanceOf(SocketException.class);
    }
  }

  private static void read(ServerSocket server) throws IOException {
    try (Socket socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
      CurrentWork.onStop(socket);
      assertThat(socket.getInputStream().read()).as("an answer").isNegative();
    }
  }

  private static List<JobRecord.Outcome> awaitTwoLines(CoordinatedJob job) throws Exception {
    Eventually.holds(() -> linesOf(job).size() == 2);
    return linesOf(job);
  }

  private static List<JobRecord.Outcome> linesOf(CoordinatedJob job) {
    try {
      return job.history().stream().map(JobRecord::outcome).toList();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
