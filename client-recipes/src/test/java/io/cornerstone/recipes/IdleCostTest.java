package io.cornerstone.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import io.cornerstone.testkit.simulation.internal.ProcessExecutor;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the calls and the timers of a process in a minute in which nothing happens. */
class IdleCostTest {
  private static final CoordinatorOptions OPTIONS =
      CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofSeconds(10));

  /** The simulated connection has three timers for a ping, every 10 s. */
  private static final int TIMERS_OF_PINGS = 19;

  /** A connection with watchers has a timer for a probe every 5 s, and one for its deadline. */
  private static final int TIMERS_OF_PROBES = 25;

  /** A session is renewed three times per TTL, and compares the clocks at least once a second. */
  private static final int TIMERS_OF_A_SESSION = 74;

  /** Jobs read the wall clock each second, and are supervised every 10 s. */
  private static final int TIMERS_OF_JOBS = 62;

  private static final class Bench implements ClientObserver {
    final World world;
    final SimulatedProcess process;
    final Client client;
    final List<String> calls = new ArrayList<>();

    Bench(World world) {
      this.world = world;
      this.process = world.process("idle");
      this.client = process.connect(world.cluster(1));
      var _ = client.observe(this);
    }

    @Override
    public CallObserver callStarted(String method) {
      calls.add(method);
      return outcome -> {};
    }

    @Override
    public void streamOpened(String method, String endpoint, int users) {
      calls.add(method);
    }

    void checkIdleMinute(int timersMax) {
      ProcessExecutor timers = (ProcessExecutor) process.executor();
      world.advance(Duration.ofSeconds(30));
      calls.clear();
      long before = timers.timerFirings();
      world.advance(Duration.ofMinutes(1));
      assertThat(calls).isEmpty();
      assertThat(timers.timerFirings() - before)
          .as("timer firings")
          .isLessThanOrEqualTo(TIMERS_OF_PINGS + timersMax);
    }
  }

  private interface Script {
    void run(Bench bench) throws Exception;
  }

  private static void run(Script script) {
    Simulation.run(
        1,
        world -> {
          SimulatedEtcd.only(); // The timers are counted.
          script.run(new Bench(world));
        });
  }

  @Test
  void aClientWithAWatcherOnlyPingsAndProbes() {
    run(bench -> {
      bench.world.await(bench.client.kv().put("key", "value"));
      bench.world.await(bench.client.watch().listen(event -> {}).created());
      bench.checkIdleMinute(TIMERS_OF_PROBES);
    });
  }

  @Test
  void aHeldLockCostsOnlyItsSessionAndTheWatchOfItsKey() {
    run(bench -> {
      bench.world.await(Coordinator.of(bench.client, OPTIONS).lock("held").async().acquire());
      bench.checkIdleMinute(TIMERS_OF_A_SESSION + TIMERS_OF_PROBES);
    });
  }

  @Test
  void aJavaLockAlsoChecksOnceASecondThatItsThreadLives() {
    run(bench -> {
      Coordinator.of(bench.client, OPTIONS).lock("held").asLock().lock();
      bench.checkIdleMinute(TIMERS_OF_A_SESSION + TIMERS_OF_PROBES + 61);
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10})
  void locksJobsAndListenersShareTheirTimers(int count) {
    run(bench -> {
      Coordinator coordinator = Coordinator.of(bench.client, OPTIONS);
      for (int i = 0; i < count; i++) {
        bench.world.await(coordinator.lock("lock" + i).async().acquire());
        coordinator.schedule("job" + i, Schedule.cron("0 3 * * *", ZoneOffset.UTC), run -> {});
        var _ = coordinator.queue("queue" + i, Codec.UTF8).onItem(2, item -> {});
      }
      bench.checkIdleMinute(TIMERS_OF_A_SESSION + TIMERS_OF_JOBS + TIMERS_OF_PROBES);
    });
  }
}
