package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.CornerstoneException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.json.GsonCodec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A coordinator with a client of its own: closing, outages, clocks and a key prefix. */
@WithCluster
@Timeout(120)
class CoordinatorLifecycleIT {
  /** Longer than a test may take, so that no timeout and no expiry can make one pass. */
  private static final Duration LONG = Duration.ofMinutes(10);

  private static final CoordinatorOptions PATIENT =
      CoordinatorOptions.DEFAULT.withSessionTtl(LONG).withCloseTimeout(LONG);
  private static final CoordinatorOptions HASTY = PATIENT.withCloseTimeout(Duration.ofMillis(200));

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private TestCluster cluster;
  private Client client;
  private ClientConfig config;

  record Photo(String file, int width) {}

  /** A callback executor that is also the clock of the recipes. */
  private record SkewedClock(Executor threads, Duration skew) implements Executor, InstantSource {
    @Override
    public void execute(Runnable task) {
      threads.execute(task);
    }

    @Override
    public Instant instant() {
      return Instant.now().plus(skew);
    }
  }

  @BeforeEach
  void prepare(TestCluster cluster, Client client) {
    this.cluster = cluster;
    this.client = client;
    this.config = ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()).withCallTimeout(LONG);
  }

  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
  }

  @Test
  void closingUnregistersStopsWorkResignsAndReleasesInThatOrder() throws Exception {
    BlockingQueue<String> changed = new LinkedBlockingQueue<>();
    try (Coordinator coordinator =
        Coordinator.connect(config.withKeyPrefix("order/"), PATIENT.withSelfDescription(false))) {
      coordinator.service("service", Codec.UTF8).register("a:1");
      assertThat(coordinator.lock("lock").asLock().tryLock()).isTrue();
      CountDownLatch leads = new CountDownLatch(1);
      coordinator.lead(
          "leader",
          hold -> {
            try {
              block(leads);
            } finally {
              hold.write(Op.put("work", "stopped"));
            }
          });
      leads.await();
      followSecondSegments("order/", changed);
    }
    assertThat(List.of(changed.take(), changed.take(), changed.take(), changed.take()))
        .containsExactly("service", "work", "leader", "lock");
  }

  @Test
  void closingDuringAnOutageEndsAllWorkAndWaits() throws Exception {
    try (FaultProxy proxy = FaultProxy.before(cluster.member(0).endpoint());
        Coordinator coordinator =
            Coordinator.connect(config.withEndpoints(List.of(proxy.endpoint())), HASTY)) {
      CountDownLatch working = new CountDownLatch(2);
      coordinator.service("outage/service", Codec.UTF8).register("a:1");
      coordinator.lead("outage/leader", hold -> block(working));
      CoordinatedLock lock = coordinator.lock("outage/lock");
      Future<?> holder = threads.submit(() -> lock.call(LONG, hold -> block(working)));
      working.await();
      proxy.refuse();
      Future<?> waiter = threads.submit(() -> coordinator.lock("outage/b").call(LONG, hold -> 1));

      coordinator.close();
      for (Future<?> ended : List.of(holder, waiter)) {
        assertThatThrownBy(ended::get).isNotInstanceOf(InterruptedException.class);
      }
    }
  }

  @Test
  void closingEndsTheCallsOfQueuesThatTheCallerHasNotKept() {
    try (FaultProxy proxy = FaultProxy.before(cluster.member(0).endpoint())) {
      proxy.refuse();
      try (Client unconnected = Client.connect(config.withEndpoints(List.of(proxy.endpoint())))) {
        Coordinator coordinator = Coordinator.of(unconnected, HASTY);
        Future<?> put = coordinator.queue("unkept", Codec.UTF8).async().put("item");
        Future<?> take = coordinator.queue("unkept", Codec.UTF8).async().take();
        System.gc();
        coordinator.close();
        cluster.await("both calls end", () -> put.isDone() && take.isDone());
      }
    }
  }

  @Test
  void workThatIgnoresTheInterruptKeepsItsLock() throws Exception {
    CompletableFuture<Boolean> mayEnd = new CompletableFuture<>();
    CountDownLatch holds = new CountDownLatch(1);
    try (Coordinator coordinator = Coordinator.of(client, HASTY)) {
      CoordinatedHold.Computation<Boolean, RuntimeException> deaf =
          hold -> {
            holds.countDown();
            return mayEnd.join();
          };
      var _ = threads.submit(() -> coordinator.lock("deaf").call(LONG, deaf));
      holds.await();
      coordinator.close();
      assertThat(count("deaf/")).isOne();
    } finally {
      mayEnd.complete(true);
    }
  }

  @Test
  void anInterruptedWaitLeavesNoContender() throws Exception {
    try (Coordinator anna = Coordinator.of(client, PATIENT);
        Coordinator bert = Coordinator.of(client, PATIENT)) {
      assertThat(anna.lock("busy").asLock().tryLock()).isTrue();
      Future<Integer> waiter = threads.submit(() -> bert.lock("busy").call(LONG, hold -> 1));
      cluster.await("the second contender waits", () -> count("busy/") == 2);
      waiter.cancel(true);
      cluster.await("the second contender has left", () -> count("busy/") == 1);
    }
  }

  @Test
  void aRefusalArrivesUnwrappedAndSharesItsRootWithALoss() throws Exception {
    try (Coordinator coordinator = Coordinator.of(client, PATIENT)) {
      CoordinatedLock lock = coordinator.lock("refused");
      assertThatThrownBy(
              () -> lock.run(LONG, hold -> hold.write(Op.put("a", "1"), Op.put("a", "2"))))
          .isInstanceOf(EtcdException.class)
          .isInstanceOf(CornerstoneException.class);
      assertThatThrownBy(() ->
              lock.run(
                  LONG,
                  hold -> {
                    client.kv().delete(hold.key()).join();
                    hold.write(Op.put("a", "1"));
                  }))
          .isInstanceOf(HoldLostException.class)
          .isInstanceOf(CornerstoneException.class);
    }
  }

  @Test
  void skewedClocksNeitherHastenNorDelayAJob() throws Exception {
    BlockingQueue<Long> starts = new LinkedBlockingQueue<>();
    Duration period = Duration.ofMillis(300);
    long before = System.nanoTime();
    int runs = 0;
    // The third instance would wait for two days if it compared clocks.
    for (int days : List.of(-1, 1, -1)) {
      Executor clock = new SkewedClock(threads, Duration.ofDays(days));
      try (Coordinator instance =
          Coordinator.connect(config.withCallbackExecutor(clock), PATIENT)) {
        instance.runEvery("skewed", period, hold -> starts.add(System.nanoTime()));
        assertThat(starts.take() - before).isGreaterThanOrEqualTo(runs++ * period.toNanos());
      }
      starts.clear();
    }
  }

  @Test
  void jsonItemsStayUnderTheKeyPrefix() throws Exception {
    try (Coordinator coordinator = Coordinator.connect(config.withKeyPrefix("shop/"), PATIENT)) {
      CoordinatedQueue<Photo> photos = coordinator.queue("photos", GsonCodec.of(Photo.class));
      photos.put(new Photo("a.jpg", 640));
      assertThat(client.kv().get(KeyRange.prefix(Bytes.of("shop/photos/"))).join().kvs())
          .anyMatch(kv -> kv.value().utf8().contains("{\"file\":\"a.jpg\",\"width\":640}"));
      assertThat(count("photos")).isZero();
      BlockingQueue<Photo> handled = new LinkedBlockingQueue<>();
      photos.onItem(1, handled::add);
      assertThat(handled.take()).isEqualTo(new Photo("a.jpg", 640));
    }
  }

  @Test
  void aListenerOfATopicContinuesAfterACompaction() throws Exception {
    BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    try (FaultProxy proxy = FaultProxy.before(cluster.member(0).endpoint());
        Coordinator coordinator =
            Coordinator.connect(config.withEndpoints(List.of(proxy.endpoint())), PATIENT)) {
      coordinator.topic("prices", Codec.UTF8).onMessage(messages::add);
      proxy.refuse();
      client.kv().put("prices", "missed").join();
      client.kv().compact(client.kv().put("other", "").join().revision()).join();
      client.kv().put("prices", "next").join();
      proxy.heal();
      assertThat(messages.take()).isEqualTo("next");
    }
  }

  private static boolean block(CountDownLatch started) throws InterruptedException {
    started.countDown();
    new CountDownLatch(1).await();
    return true;
  }

  private long count(String prefix) {
    return client.kv().get(KeyRange.prefix(Bytes.of(prefix))).join().count();
  }

  private void followSecondSegments(String prefix, BlockingQueue<String> segments) {
    WatchListener listener =
        new WatchListener() {
          @Override
          public void onEvents(WatchBatch batch) {
            batch.events().forEach(event -> segments.add(event.key().utf8().split("/", -1)[1]));
          }

          @Override
          public void onClosed(WatchEnd end) {}
        };
    client.watch().prefix(prefix).listen(listener).created().join();
  }
}
