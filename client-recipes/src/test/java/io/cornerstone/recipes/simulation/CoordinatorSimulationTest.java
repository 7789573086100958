package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.CoordinatedEntry;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedService;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A coordinator on simulated time: its blocking calls let that time pass. */
class CoordinatorSimulationTest {
  private static final Duration WAIT = Duration.ofSeconds(30);
  private static final Duration IDLE = Duration.ofSeconds(11);

  /** Far below a round trip. */
  private static final Duration INSTANT = Duration.ofNanos(1_000);

  private record Scene(
      World world, SimulatedCluster cluster, Client admin, TappedClient tap, Coordinator anna) {
    long keys(String prefix) {
      return world.await(admin.kv().get(KeyRange.prefix(prefix))).count();
    }
  }

  private interface Script {
    void run(Scene scene) throws Exception;
  }

  private static void run(Script script) {
    Simulation.run(
        1,
        world -> {
          SimulatedCluster cluster = world.cluster(1);
          TappedClient tap = new TappedClient(cluster.newClient());
          Coordinator anna =
              Coordinator.of(
                  tap.client(), CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofMinutes(5)));
          script.run(new Scene(world, cluster, cluster.newClient(), tap, anna));
        });
  }

  @Test
  void everyWaitIncludesOneAttempt() {
    run(scene -> {
      Coordinator anna = scene.anna();
      World world = scene.world();
      assertThat(anna.lock("view").asLock().tryLock(1, TimeUnit.MICROSECONDS)).isTrue();
      for (CoordinatedAccess access :
          List.of(
              anna.lock("a"),
              anna.cohortLock("b"),
              anna.readWriteLock("c").read(),
              anna.readWriteLock("c").write(),
              anna.semaphore("d", 3),
              anna.semaphore("d", 3).taking(2))) {
        access.run(INSTANT, hold -> {});
      }
      anna.barrier("lowered").await(INSTANT);
      anna.doubleBarrier("alone", 1).enter(INSTANT);
      anna.queue("jobs", Codec.UTF8).put("job", ItemOptions.DEFAULT, INSTANT);
      world.await(anna.queue("jobs", Codec.UTF8).async().take(INSTANT));
      Session session = anna.sessions().current().orElseThrow();
      assertThat(new Mutex(session, "e").asLock().tryLock(1, TimeUnit.MICROSECONDS)).isTrue();
      world.await(new MultiLock(session, List.of("f", "g")).acquire(INSTANT));
      world.await(new Election(anna.client(), "h").campaign(session, Bytes.EMPTY, INSTANT));
    });
  }

  @Test
  void aShortWaitEndsWithTheFirstAnswerOrAfterASecond() {
    run(scene -> {
      Coordinator anna = scene.anna();
      World world = scene.world();
      assertThat(Coordinator.of(scene.admin()).lock("busy").asLock().tryLock()).isTrue();
      anna.barrier("raised").raise();
      Duration start = world.elapsed();

      assertThat(anna.lock("busy").asLock().tryLock(1, TimeUnit.MICROSECONDS)).isFalse();
      assertThatThrownBy(() -> anna.cohortLock("busy").run(INSTANT, hold -> {}))
          .isInstanceOf(TimeoutException.class);
      assertThatThrownBy(() -> anna.barrier("raised").await(INSTANT))
          .isInstanceOf(TimeoutException.class);
      assertThatThrownBy(() -> world.await(anna.queue("empty", Codec.UTF8).async().take(INSTANT)))
          .hasCauseInstanceOf(TimeoutException.class);
      assertThat(world.elapsed().minus(start)).isLessThan(Duration.ofMillis(900));

      scene.cluster().members().get(0).kill();
      Duration outage = world.elapsed();
      assertThat(anna.lock("free").asLock().tryLock(1, TimeUnit.MICROSECONDS)).isFalse();
      assertThat(world.elapsed().minus(outage))
          .isBetween(Duration.ofMillis(900), Duration.ofMillis(1_100));
    });
  }

  @Test
  void withoutASessionALookupStillReadsTheCluster() {
    run(scene -> {
      World world = scene.world();
      world.await(scene.admin().kv().put("threads", "8"));
      world.await(scene.admin().kv().put("orders/a", "a:1"));
      long member = world.await(scene.admin().kv().get("any")).header().memberId();
      world.await(scene.admin().maintenance().raise(new Alarm(member, Alarm.Kind.NO_SPACE)));
      Coordinator late = Coordinator.of(scene.cluster().newClient());
      world.advance(WAIT);

      assertThat(late.sessions().current()).isEmpty();
      assertThat(late.config("threads", Codec.DECIMAL, 4L).get()).isEqualTo(8);
      assertThat(late.service("orders", Codec.UTF8).instances()).containsExactly("a:1");
    });
  }

  @Test
  void inAnOutageOnlyTheFirstLookupWaits() {
    run(scene -> {
      scene.cluster().members().get(0).kill();
      for (int i = 0; i < 10; i++) {
        assertThat(scene.anna().config("key" + i, Codec.DECIMAL, 4L).get()).isEqualTo(4);
      }
      assertThat(scene.world().elapsed())
          .isLessThan(scene.admin().config().callTimeout().multipliedBy(2));
    });
  }

  @Test
  void aQueueLeavesNoKeyWhenItIsIdleAndWorksAgain() {
    run(scene -> {
      CoordinatedQueue<String> kept = scene.anna().queue("jobs", Codec.UTF8);
      kept.put("first");
      scene.anna().queue("jobs", Codec.of(Bytes::of, Bytes::utf8)).put("second");
      assertThat(scene.keys("jobs/writers/")).isOne();
      scene.world().await(kept.async().put("third"));
      scene.world().await(scene.world().await(kept.async().take()).ack());

      scene.world().advance(IDLE);

      assertThat(scene.keys("jobs/writers/") + scene.keys("jobs/consumers/")).isZero();
      kept.put("fourth");
      assertThat(scene.world().await(kept.async().takeBatch(9)))
          .extracting(Delivery::payload)
          .containsExactly("second", "third", "fourth");
    });
  }

  @Test
  void aConfigurationInAFieldIsCurrentInACallbackAfterAnyTime() {
    run(scene -> {
      CoordinatedConfig<Long> threads = scene.anna().config("threads", Codec.DECIMAL, 4L);
      for (int i = 0; i < 300; i++) {
        scene.anna().config("threads", Codec.DECIMAL, 4L).get();
      }
      scene.world().advance(Duration.ofMinutes(11));
      scene.world().await(scene.admin().kv().put("threads", "8"));
      scene.world().advance(Duration.ofSeconds(1));

      assertThat(
              scene
                  .world()
                  .await(
                      CompletableFuture.supplyAsync(
                          threads, scene.anna().client().callbackExecutor())))
          .isEqualTo(8);
    });
  }

  @Test
  void aViewRepeatsTheReadOfNotesAndRemovesInstancesMeanwhile() {
    run(scene -> {
      Coordinator bert = Coordinator.of(scene.admin());
      CoordinatedEntry<String> leaving = bert.service("shop", Codec.UTF8).register("a:1");
      CoordinatedService<String> shop = scene.anna().service("shop", Codec.UTF8);
      CompletableFuture<Void> notes = scene.tap().holdNext("get");
      Coordinator.of(scene.admin())
          .lead("shop", hold -> Deadline.never(scene.admin()).await(new CompletableFuture<>()));
      scene.world().advance(Duration.ofMillis(500));

      leaving.close();
      scene.world().advance(Duration.ofMillis(200));
      assertThat(shop.instances()).isEmpty();
      notes.completeExceptionally(new EtcdException(StatusCode.UNAVAILABLE, null, "no leader"));
      scene.world().advance(IDLE);
      assertThat(shop.instances()).isEmpty();
    });
  }

  @Test
  void aSemaphoreStillWorksBesideALeaderOfTheSameName() {
    run(scene -> {
      LeaderTask task =
          scene
              .anna()
              .lead(
                  "orders", hold -> Deadline.never(scene.admin()).await(new CompletableFuture<>()));
      scene.world().await("a leader", task::isLeader);

      assertThat(scene.anna().semaphore("orders", 10).runIfFree(permit -> {})).isTrue();
    });
  }

  @Test
  void aLockAboveDataWithLeasesTakesFewRequests() {
    run(scene -> {
      World world = scene.world();
      PutOptions attached =
          PutOptions.DEFAULT.withLease(
              world.await(scene.admin().leases().grant(Duration.ofHours(1))).id());
      for (int batch = 0; batch < 40; batch++) {
        world.await(
            scene
                .admin()
                .txn()
                .then(
                    world
                        .random()
                        .longs(100)
                        .mapToObj(id -> Op.put("users/%016x.json".formatted(id), "", attached))
                        .toList())
                .commit());
      }
      scene.tap().calls.clear();

      scene.anna().lock("users").run(WAIT, hold -> {});

      assertThat(scene.tap().calls).filteredOn("commit"::equals).hasSizeLessThan(12);
    });
  }

  @Test
  void oneOfManyConfigurationsIsReadAgainWhenIdleOrKeepsItsLastValue() {
    run(scene -> {
      World world = scene.world();
      for (int i = 0; i < 300; i++) {
        scene.anna().config("k" + i, Codec.DECIMAL, 4L).get();
      }
      world.await(scene.admin().kv().put("threads", "8"));
      CoordinatedConfig<Long> threads = scene.anna().config("threads", Codec.DECIMAL, 4L);
      world.advance(IDLE);
      world.await(scene.admin().kv().put("threads", "16"));
      scene.tap().calls.clear();

      assertThat(world.await(onThread(scene, threads::get))).isEqualTo(16);
      assertThat(scene.tap().calls).containsExactly("get");
      world.advance(IDLE);
      assertThat(threads.get()).isEqualTo(16);
      assertThat(scene.tap().calls).as("an object in a field stays open for longer").hasSize(1);

      world.advance(Duration.ofMinutes(11));
      scene.cluster().members().get(0).kill();
      assertThat(world.await(onThread(scene, threads::get))).isEqualTo(16);
    });
  }

  @Test
  void aListenerOutlastsTheIdleTimeAndLaterLookups() {
    run(scene -> {
      List<Long> seen = new ArrayList<>();
      scene.anna().config("threads", Codec.DECIMAL, 4L).onChange(seen::add);
      scene.world().await(scene.admin().kv().put("threads", "8"));
      assertThat(scene.anna().config("threads", Codec.DECIMAL, 4L).get()).isEqualTo(8);
      scene.world().advance(IDLE);

      scene.world().await(scene.admin().kv().put("threads", "16"));

      scene.world().await("both values", () -> seen.equals(List.of(8L, 16L)));
    });
  }

  @Test
  void aPutThatTimesOutSaysWhetherTheItemMayBeThere() {
    run(scene -> {
      CoordinatedQueue<String> one =
          scene.anna().queue("one", Codec.UTF8, QueueOptions.DEFAULT.withCapacity(1));
      one.put("first", ItemOptions.DEFAULT, WAIT);
      assertThatThrownBy(() -> one.put("second", ItemOptions.DEFAULT, WAIT))
          .isInstanceOf(TimeoutException.class)
          .hasMessageEndingWith("the queue is full");
      scene.world().await(scene.world().await(one.async().take()).ack());
      scene.world().advance(Duration.ofSeconds(2));
      assertThat(scene.keys("one/body/")).isZero();

      scene.tap().nextAnswer("commit"); // The read.
      scene.tap().holdNextAnswer("commit");
      assertThatThrownBy(() -> one.put("third", ItemOptions.DEFAULT, WAIT))
          .isInstanceOf(IndeterminateException.class);
      assertThat(scene.keys("one/body/")).isOne();
    });
  }

  @Test
  void deadLettersAreReplayed() {
    run(scene -> {
      CoordinatedQueue<String> jobs =
          scene.anna().queue("jobs", Codec.UTF8, QueueOptions.DEFAULT.withDeliveriesMax(1));
      for (String payload : List.of("a", "b", "c")) {
        jobs.put(payload);
        scene.world().await(scene.world().await(jobs.async().take()).nack());
      }

      jobs.replay(jobs.deadLetters(3).get(1));
      assertThat(jobs.deadLetters(3)).extracting(DeadLetter::payload).containsExactly("a", "c");
      assertThat(jobs.replayAll()).isEqualTo(2);
      assertThat(scene.world().await(jobs.async().counts())).isEqualTo(new QueueCounts(3, 0, 0, 0));
    });
  }

  @Test
  void threadsHandACohortLockToEachOtherAndShareAShardedCounter() {
    run(scene -> {
      Coordinator anna = scene.anna();
      int[] inside = {0};
      anna.cohortLock("ledger")
          .run(
              WAIT,
              hold -> {
                anna.cohortLock("ledger")
                    .run(WAIT, nested -> assertThat(nested.key()).isEqualTo(hold.key()));
                assertThat(anna.lock("ledger").runIfFree(never -> {})).isFalse();
              });
      scene.tap().calls.clear();

      List<CompletableFuture<Long>> sums =
          IntStream.range(0, 32)
              .mapToObj(i ->
                  onThread(
                      scene,
                      () -> {
                        anna.cohortLock("ledger")
                            .run(
                                WAIT,
                                hold -> {
                                  assertThat(++inside[0]).isOne();
                                  Deadline.after(Duration.ofNanos(10_000), anna.client())
                                      .await(new CompletableFuture<>());
                                  inside[0]--;
                                });
                        return anna.shardedCounter("holds", 4).increment();
                      }))
              .toList();

      assertThat(sums).extracting(sum -> scene.world().await(sum)).doesNotHaveDuplicates();
      assertThat(anna.shardedCounter("holds", 4).get()).isEqualTo(32);
      assertThat(scene.tap().calls).as("requests for 32 holds and additions").hasSizeLessThan(32);
    });
  }

  private static <T> CompletableFuture<T> onThread(Scene scene, Callable<T> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Environment.of(scene.anna().client())
        .startThread(
            "caller",
            () -> {
              try {
                result.complete(call.call());
              } catch (Exception e) {
                result.completeExceptionally(e);
              }
            });
    return result;
  }
}
