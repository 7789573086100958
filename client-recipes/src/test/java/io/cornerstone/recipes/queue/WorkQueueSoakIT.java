package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.Isolation;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Producers and consumers under faults: the server is killed, connections are cut, and sessions are
 * revoked. Runs for some seconds, or for {@code -Dcornerstone.soak.seconds=...}; the faults follow
 * from {@code -Dcornerstone.seed=...}.
 */
@WithCluster(isolation = Isolation.CLUSTER)
class WorkQueueSoakIT {
  private static final long SECONDS = Long.getLong("cornerstone.soak.seconds", 3);
  private static final long SEED = Long.getLong("cornerstone.seed", 1);
  private static final Duration TTL = Duration.ofSeconds(3);
  private static final QueueOptions OPTIONS =
      QueueOptions.DEFAULT
          .withCapacity(10)
          .withDeliveriesMax(0)
          .withVisibilityTimeout(Duration.ofMillis(1500));
  private static final int PRODUCERS = 2;
  private static final int CONSUMERS = 3;

  private final QueueHistory history = new QueueHistory();
  private final List<Peer> peers = new ArrayList<>();
  private volatile boolean isProducing = true;

  /** A process of its own: connection, session and queue object. */
  private record Peer(
      FaultProxy proxy, Client client, SessionKeeper sessions, WorkQueue<String> queue) {
    static Peer start(String endpoint) {
      FaultProxy proxy = FaultProxy.before(endpoint);
      ClientConfig config =
          ClientConfig.DEFAULT
              .withEndpoints(List.of(proxy.endpoint()))
              .withCallTimeout(Duration.ofSeconds(5));
      Client client = Client.connect(config);
      SessionKeeper sessions = SessionKeeper.start(client, TTL);
      return new Peer(
          proxy, client, sessions, new WorkQueue<>(sessions, "jobs", Codec.UTF8, OPTIONS));
    }

    void stop() {
      queue.close();
      sessions.close();
      client.close();
      proxy.close();
    }
  }

  @Test
  void keepsItsPromisesUnderFaults(TestCluster cluster, Client control, TestReporter reporter)
      throws Exception {
    String endpoint = cluster.member(0).endpoint();
    ExecutorService threads = Executors.newCachedThreadPool();
    List<CompletableFuture<Void>> producers = new ArrayList<>();
    List<CompletableFuture<Void>> consumers = new ArrayList<>();
    for (int i = 0; i < PRODUCERS + CONSUMERS; i++) {
      Peer peer = Peer.start(endpoint);
      peers.add(peer);
      String name = "p" + i;
      Random random = new Random(SEED + i);
      if (i < PRODUCERS) {
        producers.add(CompletableFuture.runAsync(() -> produce(peer, name), threads));
      } else {
        consumers.add(CompletableFuture.runAsync(() -> consume(peer, random), threads));
      }
    }

    disturb(cluster, new Random(SEED));

    isProducing = false;
    for (CompletableFuture<Void> producer : producers) {
      producer.get(60, TimeUnit.SECONDS);
    }
    awaitEmpty(control);
    peers.forEach(peer -> peer.queue().close());
    for (CompletableFuture<Void> consumer : consumers) {
      consumer.get(60, TimeUnit.SECONDS);
    }
    peers.forEach(Peer::stop);
    threads.shutdown();
    check(control);
    reporter.publishEntry("puts", "" + history.puts());
    reporter.publishEntry("deliveries", "" + history.deliveries());
  }

  private void produce(Peer peer, String name) {
    for (int i = 0; isProducing; i++) {
      String payload = name + "-" + i;
      history.putCalled(payload);
      try {
        peer.queue().put(payload).join();
        history.putDone(payload);
      } catch (CompletionException e) {
        assertThat(e).hasCauseInstanceOf(IndeterminateException.class);
      }
    }
  }

  private void consume(Peer peer, Random random) {
    while (true) {
      Delivery<String> item;
      try {
        item = peer.queue().take().join();
      } catch (IllegalStateException e) {
        return; // The queue is closed, or has cancelled the take.
      }
      history.delivered(item);
      int choice = random.nextInt(20);
      if (choice == 0) {
        item.nack();
      } else if (choice == 1) {
        item.nack(Duration.ofMillis(random.nextInt(300)));
      } else if (choice > 2) { // Else the item is forgotten, and its time runs out.
        finish(item);
      }
    }
  }

  private void finish(Delivery<String> item) {
    try {
      item.ack(Op.put("results/" + item.payload(), "done")).join();
      history.acked(item);
    } catch (CompletionException e) {
      assertThat(e.getCause()).isInstanceOfAny(HoldLostException.class, EtcdException.class);
    }
  }

  /** Each fault comes after some work was done since the last one. */
  private void disturb(TestCluster cluster, Random random) {
    awaitMoreAcks(1);
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    while (System.nanoTime() < until) {
      Peer victim = peers.get(random.nextInt(peers.size()));
      int choice = random.nextInt(12);
      if (choice == 0) {
        cluster.member(0).kill();
        cluster.restartAll();
      } else if (choice < 4) {
        victim
            .sessions()
            .current()
            .ifPresent(session -> {
              var _ = session.client().leases().revoke(session.leaseId());
            });
      } else {
        victim.proxy().cut();
      }
      awaitMoreAcks(1 + random.nextInt(20));
    }
  }

  private void awaitMoreAcks(int count) {
    int enough = history.acks() + count;
    await("work is done", () -> history.acks() >= enough);
  }

  private static void await(String condition, BooleanSupplier isMet) {
    long until = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (!isMet.getAsBoolean()) {
      assertThat(System.nanoTime()).as(condition).isLessThan(until);
      new CompletableFuture<Void>().completeOnTimeout(null, 5, TimeUnit.MILLISECONDS).join();
    }
  }

  private static void awaitEmpty(Client control) {
    KeyRange items = KeyRange.prefix("jobs/body/");
    await("the queue becomes empty", () -> control.kv().get(items).join().count() == 0);
  }

  private void check(Client control) {
    history.requireNothingLost();
    history.requireNothingTwice();
    history.requireOrder();
    var results = control.kv().get(KeyRange.prefix("results/")).join().kvs();
    assertThat(results).allMatch(kv -> kv.version() == 1);
    assertThat(results.stream().map(kv -> kv.key().utf8().substring("results/".length())))
        .containsAll(history.completed());
    await( // The keys of a session that was cut off end with its lease.
        "nothing but the gate and the floor is left",
        () ->
            control.kv().get(KeyRange.prefix("jobs/")).join().kvs().stream()
                .allMatch(kv -> kv.key().utf8().matches("jobs/(gate|floor)")));
  }
}
