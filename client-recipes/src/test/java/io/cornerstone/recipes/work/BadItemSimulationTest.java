package io.cornerstone.recipes.work;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.ItemFailure;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An item whose handler kills its process must not take other items with it. */
class BadItemSimulationTest {
  @ParameterizedTest
  @CsvSource({"QUEUE,2", "QUEUE,3", "QUEUE,10", "TIMERS,2", "TIMERS,3", "TIMERS,10"})
  void onlyTheBadItemBecomesADeadLetter(HandlerKind kind, int deliveriesMax) {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, kind, deliveriesMax);
          service.add("a", "slow 1", "bad", "slow 2", "slow 3");
          service.restartUntilItLives(4, "a");

          assertThat(service.done).containsExactlyInAnyOrder("slow 1", "slow 2", "slow 3");
          assertThat(service.deaths).isEqualTo(deliveriesMax);
          assertThat(service.deadLetters("a")).containsOnlyKeys("bad");
          assertThat(service.deadLetters("a").get("bad"))
              .returns(deliveriesMax, ItemFailure::delivery)
              .returns("unknown", ItemFailure::worker)
              .extracting(ItemFailure::error)
              .asString()
              .contains("has died or lost its session");
        });
  }

  @ParameterizedTest
  @EnumSource
  void twoBadItemsSpareTheItemsOfOtherNamesInTheProcess(HandlerKind kind) {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, kind, 4);
          service.add("a", "bad 1", "slow 1");
          service.add("b", "slow 2");
          service.add("c", "bad 2", "slow 3");
          service.restartUntilItLives(4, "a", "b", "c");

          assertThat(service.done).containsExactlyInAnyOrder("slow 1", "slow 2", "slow 3");
          assertThat(service.deadLetters("a")).containsOnlyKeys("bad 1");
          assertThat(service.deadLetters("b")).isEmpty();
          assertThat(service.deadLetters("c")).containsOnlyKeys("bad 2");
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void oneCrashCostsNoConcurrency(HandlerKind kind) {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, kind, 10);
          service.add("a", numbered("slow", 64));
          service.crashWhileBusy(64, "a");
          service.start(64, "a");
          world.advance(ofSeconds(5));

          assertThat(service.running).hasSize(64);
        });
  }

  /** There are more suspects at the front of the queue than a consumer reads at first. */
  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void newItemsPassTheSuspectsThatWait(HandlerKind kind) {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, kind, 10);
          service.add("a", numbered("slow", 64));
          service.crashWhileBusy(64, "a");
          service.crashWhileBusy(64, "a");
          service.add("a", numbered("new", 60));
          Instance worker = service.start(21, "a");
          world.advance(ofSeconds(5));
          assertThat(service.running).hasSize(21).filteredOn(isSlow()).containsExactly("slow 10");

          world.advance(Service.WORK.multipliedBy(4));
          assertThat(service.done).filteredOn(isSlow().negate()).hasSize(60);
          assertThat(service.running).hasSize(1);

          world.advance(Service.WORK.multipliedBy(62));
          assertThat(service.done).hasSize(124).doesNotHaveDuplicates();
          worker.setClock(service.now().toString()); // The clocks have drifted apart.
          service.add("a", numbered("later", 30));
          world.advance(ofSeconds(5));
          assertThat(service.running).hasSize(21);
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void eachInstanceTakesOneSuspect(HandlerKind kind) {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, kind, 10);
          service.add("a", numbered("slow", 4));
          service.crashWhileBusy(4, "a");
          service.crashWhileBusy(4, "a");
          try (CapturedLog log = new CapturedLog()) {
            service.start(4, "a");
            service.start(4, "a");
            world.advance(ofSeconds(5));

            assertThat(service.running).containsExactlyInAnyOrder("slow 10", "slow 11");
            assertThat(log.lines("is suspected of ending its process")).hasSize(2);
          }
        });
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUE", "TIMERS"})
  void deploymentsMakeNoSuspectsAndClearNone(HandlerKind kind) {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, kind, 2);
          service.add("a", numbered("slow", 4));
          for (int i = 0; i < 4; i++) {
            assertThat(service.deployWhileBusy(4, "a")).isEqualTo(4);
          }
          service.crashWhileBusy(4, "a");
          for (int i = 0; i < 2; i++) {
            assertThat(service.deployWhileBusy(4, "a")).isEqualTo(1);
          }
        });
  }

  @Test
  void anItemInOrderIsNotPassedWhileItWaitsForAnotherSuspect() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.IN_ORDER, 10);
          service.add("a", numbered("a", 4));
          service.add("b", numbered("b", 4));
          service.crashWhileBusy(1, "a", "b");
          service.crashWhileBusy(1, "a", "b");
          service.start(1, "a", "b");
          world.advance(ofSeconds(5));
          assertThat(service.running).hasSize(1);

          world.advance(Service.WORK.multipliedBy(9));
          assertThat(service.done).hasSize(8);
          assertThat(service.done).filteredOn(item -> item.startsWith("a")).isSorted();
          assertThat(service.done).filteredOn(item -> item.startsWith("b")).isSorted();
        });
  }

  @Test
  void aSuspectThatHangsHoldsUpTheOthersOnlyForSomeMinutes() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.QUEUE, 10);
          service.add("a", "hangs");
          service.add("b", "slow");
          service.crashWhileBusy(1, "a", "b");
          service.crashWhileBusy(1, "a", "b");
          Instance instance = service.start(1, "a");
          world.advance(ofSeconds(5));
          try (CapturedLog log = new CapturedLog()) {
            service.handle(instance, 1, "b");
            world.advance(ofMinutes(4));
            assertThat(service.running).containsExactly("hangs");

            world.advance(ofSeconds(80));
            assertThat(service.done).containsExactly("slow");
            assertThat(log.lines("no longer wait for it"))
                .singleElement()
                .asString()
                .contains("a/ready/");
          }
        });
  }

  @Test
  void aSuspectInOrderThatFailsWithoutADeathHoldsUpNoOtherQueue() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.IN_ORDER, 10);
          service.add("a", "fails");
          service.add("b", "slow");
          service.crashWhileBusy(1, "a", "b");
          service.crashWhileBusy(1, "a", "b");
          Instance instance = service.start(1, "a");
          world.advance(ofSeconds(5));
          service.handle(instance, 1, "b");
          world.advance(Service.WORK.multipliedBy(2));

          assertThat(service.done).containsExactly("slow");
        });
  }

  @Test
  void aSingleDeathDoesNotReplaceTheErrorOfAnEarlierDelivery() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.QUEUE, 2);
          service.add("a", "slow");
          world.await(world.await(service.queue("a").take()).fail(new Exception("no mail server")));
          service.crashWhileBusy(1, "a");
          service.start(1, "a");
          world.advance(ofSeconds(5));

          assertThat(requireNonNull(service.deadLetters("a").get("slow")).error())
              .contains("no mail server");
        });
  }

  @Test
  void itemsThatWereGivenBackAreNoSuspects() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.QUEUE, 3);
          service.add("a", numbered("slow", 4));
          for (int round = 0; round < 2; round++) {
            world.await(service.queue("a").takeBatch(4)).forEach(item -> world.await(item.nack()));
          }
          service.start(4, "a");
          world.advance(ofSeconds(5));

          assertThat(service.running).hasSize(4);
        });
  }

  @Test
  void anApplicationThatTakesItemsItselfGetsAllSuspects() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.QUEUE, 10);
          service.add("a", numbered("slow", 4));
          service.crashWhileBusy(4, "a");
          service.crashWhileBusy(4, "a");

          assertThat(world.await(service.queue("a").takeBatch(9)))
              .extracting(Delivery::deliveries)
              .containsExactly(3, 3, 3, 3);
        });
  }

  @Test
  void aRecurringTimerThatHasDiedForGoodIsASuspectAtItsNextTime() {
    Simulation.run(
        1,
        world -> {
          Service service = new Service(world, HandlerKind.TIMERS, 2);
          CoordinatedTimers<String> timers = service.operator.timers("a", Codec.UTF8);
          Schedule recurring = Schedule.every(ofMinutes(4), service.now());
          timers.set("bad", recurring, "bad");
          timers.set("slow", recurring, "slow");
          Instance survivor = service.restartUntilItLives(4, "a");
          world.await(survivor.terminate());
          assertThat(service.done).containsExactly("slow");

          world.advance(ofMinutes(3));
          service.restartUntilItLives(4, "a");
          assertThat(service.done).containsExactly("slow", "slow");
          QueueKeys keys = new TimerKeys("a").queue();
          assertThat(world.await(service.operator.client().kv().get(keys.allLater())).kvs())
              .extracting(kv -> kv.value().utf8())
              .containsExactly("000", "0");
        });
  }

  private static Predicate<String> isSlow() {
    return item -> item.startsWith("slow");
  }

  private static String[] numbered(String word, int count) {
    return IntStream.range(10, 10 + count).mapToObj(i -> word + " " + i).toArray(String[]::new);
  }

  /** A service whose handlers work for 15 seconds. An item named "bad" kills it after a second. */
  private static final class Service {
    static final Duration WORK = ofSeconds(15);

    final Coordinator operator;
    final List<String> running = new ArrayList<>();
    final List<String> done = new ArrayList<>();
    int deaths;

    private final World world;
    private final SimulatedCluster cluster;
    private final HandlerKind kind;
    private final QueueOptions options;
    private int starts;
    private boolean isDoomed;

    Service(World world, HandlerKind kind, int deliveriesMax) {
      this.world = world;
      this.cluster = world.cluster(1);
      this.kind = kind;
      this.options = QueueOptions.DEFAULT.withDeliveriesMax(deliveriesMax);
      this.operator = Instance.start(world, cluster, "operator").coordinator();
    }

    Instant now() {
      return Environment.of(operator.client()).clock().instant();
    }

    WorkQueue<String> queue(String name) {
      return operator.queue(name, Codec.UTF8, options).async();
    }

    void add(String name, String... items) throws InterruptedException {
      for (String item : items) {
        kind.add(operator, name, item);
      }
    }

    Map<String, ItemFailure> deadLetters(String name) throws InterruptedException {
      return kind.deadLetters(operator, name);
    }

    @CanIgnoreReturnValue
    Instance start(int concurrency, String... names) {
      Instance instance =
          Instance.start(world, cluster, "shop-" + ++starts).setClock(now().toString());
      handle(instance, concurrency, names);
      return instance;
    }

    void handle(Instance instance, int concurrency, String... names) {
      for (String name : names) {
        kind.handle(
            instance.coordinator(),
            name,
            options,
            concurrency,
            item -> {
              running.add(item);
              if (item.startsWith("bad")) {
                instance.sleep(ofSeconds(1));
                isDoomed = true;
              }
              instance.sleep(item.equals("hangs") ? Duration.ofDays(1) : WORK);
              running.remove(item);
              if (item.equals("fails")) {
                throw new IllegalStateException("expected by the test");
              }
              done.add(item);
            });
      }
    }

    @CanIgnoreReturnValue
    Instance restartUntilItLives(int concurrency, String... names) {
      while (true) {
        Instance instance = start(concurrency, names);
        Duration enough = world.elapsed().plus(WORK.multipliedBy(4));
        world.await("a death or peace", () -> isDoomed || world.elapsed().compareTo(enough) > 0);
        if (!isDoomed) {
          return instance;
        }
        assertThat(++deaths).isLessThan(30);
        kill(instance);
      }
    }

    void crashWhileBusy(int concurrency, String... names) {
      Instance instance = start(concurrency, names);
      world.advance(ofSeconds(5));
      assertThat(running).hasSize(concurrency * names.length);
      kill(instance);
    }

    /** Returns how many handlers the deployment has cut off. */
    int deployWhileBusy(int concurrency, String... names) {
      Instance instance = start(concurrency, names);
      world.advance(ofSeconds(5));
      world.await(instance.terminate());
      int cutOff = running.size();
      running.clear();
      return cutOff;
    }

    private void kill(Instance instance) {
      instance.process().kill();
      running.clear();
      isDoomed = false;
      world.advance(ofSeconds(15));
    }
  }
}
