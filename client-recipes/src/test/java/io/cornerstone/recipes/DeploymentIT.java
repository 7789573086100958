package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.layout.JobView;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.Worker;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance that is closed in order harms no item, no caller and no successor. */
@WithCluster
@Timeout(120)
class DeploymentIT {
  /** Longer than a test may take, so that no timeout and no expiry can make one pass. */
  private static final Duration LONG = Duration.ofMinutes(10);

  private static final CoordinatorOptions PATIENT =
      CoordinatorOptions.DEFAULT.withSessionTtl(LONG).withCloseTimeout(LONG);

  @Test
  void anInterruptedItemKeepsItsPlaceAndIsNotCounted(Client client) throws Exception {
    QueueOptions once = QueueOptions.DEFAULT.withDeliveriesMax(1);
    try (Coordinator old = Coordinator.of(client, PATIENT.withCloseTimeout(Duration.ofSeconds(4)));
        Coordinator successor = Coordinator.of(client, PATIENT)) {
      CoordinatedQueue<String> orders = successor.queue("orders", Codec.UTF8, once);
      orders.put("create");
      orders.put("delete");
      CountDownLatch busy = new CountDownLatch(1);
      old.queue("orders", Codec.UTF8, once)
          .onItem(
              1,
              item -> {
                busy.countDown();
                new CountDownLatch(1).await();
              });
      busy.await();

      old.close();

      Delivery<String> first = orders.async().take().get();
      assertThat(first.payload()).isEqualTo("create");
      assertThat(first.deliveries()).isOne();
    }
  }

  @Test
  void anItemThatFailsDuringTheShutdownKeepsItsPlaceAndIsNotCounted(Client client)
      throws Exception {
    QueueOptions once = QueueOptions.DEFAULT.withDeliveriesMax(1);
    try (Coordinator old = Coordinator.of(client, PATIENT);
        Coordinator successor = Coordinator.of(client, PATIENT)) {
      CoordinatedQueue<String> mails = successor.queue("mails", Codec.UTF8, once);
      mails.put("first");
      mails.put("second");
      CompletableFuture<Void> handled = new CompletableFuture<>();
      CountDownLatch locked = new CountDownLatch(1);
      // This work keeps the grace open until the worker has dealt with the failure.
      new Thread(
              new FutureTask<>(() ->
                  old.lock("slow")
                      .call(
                          LONG,
                          hold -> {
                            locked.countDown();
                            return handled.get();
                          })))
          .start();
      locked.await();
      CountDownLatch busy = new CountDownLatch(1);
      Registration worker =
          old.queue("mails", Codec.UTF8, once)
              .onItem(
                  1,
                  item -> {
                    busy.countDown();
                    old.close(); // Returns at once.
                    throw new IllegalStateException("another shutdown hook has closed the pool");
                  });
      busy.await();
      worker.close();
      handled.complete(null);

      Delivery<String> first = mails.async().take().get();
      assertThat(first.payload()).isEqualTo("first");
      assertThat(first.deliveries()).isOne();
    }
  }

  @Test
  void anItemThatFailsWhileTheInstanceUnregistersIsNotTakenThereAgain(Client client)
      throws Exception {
    try (Coordinator old = Coordinator.of(client, PATIENT)) {
      old.service("shop", Codec.UTF8).register("a:1");
      CoordinatedQueue<String> bills = old.queue("bills", Codec.UTF8);
      AtomicInteger calls = new AtomicInteger();
      bills.onItem(
          1,
          item -> {
            calls.incrementAndGet();
            old.close(); // Returns at once.
            throw new IllegalStateException("another shutdown hook has closed the pool");
          });

      try (Coordinator producer = Coordinator.of(client, PATIENT)) {
        producer.queue("bills", Codec.UTF8).put("first");
      }
      old.awaitClose();

      assertThat(calls).hasValue(1);
    }
  }

  @Test
  void anInstanceIsUnregisteredBeforeItRefusesLocks(Client client) throws Exception {
    TappedClient tap = new TappedClient(client);
    try (Coordinator instance = Coordinator.of(tap.client(), PATIENT)) {
      instance.service("orders", Codec.UTF8).register("a:1");
      CompletableFuture<Void> deleted = new CompletableFuture<>();
      CompletableFuture<Void> answer = tap.holdNextAnswer("commit", deleted);
      new Thread(instance::close).start();
      deleted.get();

      try {
        assertThat(instance.lock("cart").runIfFree(hold -> {})).isTrue();
      } finally {
        answer.complete(null);
      }
    }
  }

  @Test
  void aHandlerClosesItsOwnWorkerWithoutWaiting(TestCluster cluster) throws Exception {
    try (Coordinator instance =
        Coordinator.connect(
            ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()).withCallTimeout(LONG),
            PATIENT)) {
      CoordinatedQueue<String> jobs = instance.queue("own", Codec.UTF8);
      BlockingQueue<String> handled = new LinkedBlockingQueue<>();
      for (boolean isAsync : List.of(false, true)) {
        CompletableFuture<AutoCloseable> worker = new CompletableFuture<>();
        Worker.Handler<String> handler =
            item -> {
              worker.get().close();
              handled.add(item.payload());
              return List.of();
            };
        worker.complete(
            isAsync ? Worker.start(jobs.async(), 1, handler) : jobs.startWorker(1, handler));
        jobs.put("job " + isAsync);
        assertThat(handled.take()).isEqualTo("job " + isAsync);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"task", "partition", "handler", "lock"})
  void systemExitInWorkFreesAllAtOnce(String place, TestCluster cluster, Client client)
      throws Exception {
    String prefix = "exit-" + place + "/";

    runUntilExit(cluster, prefix, place);

    assertThat(client.kv().get(KeyRange.prefix(prefix)).join().kvs())
        .allMatch(kv -> kv.lease().isNone());
  }

  @Test
  void systemExitInAJobUsesUpARepeat(TestCluster cluster, Client client) throws Exception {
    String prefix = "exit-job/";

    runUntilExit(cluster, prefix, "job");

    JobKeys job = new JobKeys(prefix, "last");
    JobView view = JobView.of(job, client.kv().get(job.live()).join().kvs()).orElseThrow();
    assertThat(view.attempt().orElseThrow().cutOffs()).isOne();
    assertThat(view.attempt().orElseThrow().shutdowns()).isZero();
  }

  private static void runUntilExit(TestCluster cluster, String prefix, String place)
      throws Exception {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Exiting.class.getName(),
                cluster.endpoints().get(0),
                prefix,
                place)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(child.waitFor()).isEqualTo(Exiting.STATUS);
    } finally {
      child.destroyForcibly();
    }
  }

  /** A process whose work ends it. */
  static final class Exiting {
    static final int STATUS = 17;

    private Exiting() {}

    public static void main(String[] arguments) throws Exception {
      ClientConfig config =
          ClientConfig.DEFAULT
              .withEndpoints(List.of(arguments[0]))
              .withKeyPrefix(arguments[1])
              .withCallTimeout(LONG);
      // Closing waits for the onRevoked of a partition, even if it will never be called.
      Duration closeTimeout = arguments[2].equals("partition") ? Duration.ofSeconds(8) : LONG;
      Coordinator coordinator =
          Coordinator.connect(config, PATIENT.withCloseTimeout(closeTimeout)).closeOnShutdown();
      switch (arguments[2]) {
        case "task" -> coordinator.lead("leader", hold -> System.exit(STATUS));
        case "partition" -> coordinator.partitions("shards", 1, new ExitingListener());
        case "lock" -> coordinator.lock("lock").run(LONG, hold -> System.exit(STATUS));
        case "job" ->
            coordinator.schedule("last", Schedule.onDemand(), run -> System.exit(STATUS)).runNow();
        default -> {
          coordinator.queue("jobs", Codec.UTF8).put("last");
          coordinator.queue("jobs", Codec.UTF8).onItem(1, item -> System.exit(STATUS));
        }
      }
      coordinator.awaitClose();
    }
  }

  private static final class ExitingListener implements Partitions.Listener {
    @Override
    public void onAssigned(int partition, PartitionHold hold) {
      System.exit(Exiting.STATUS);
    }

    @Override
    public void onRevoked(int partition, PartitionHold hold) {}
  }
}
