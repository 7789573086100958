package io.cornerstone.recipes.internal.quota;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a coordinator asks for the size of the store, and what it logs. */
class QuotaCheckSimulationTest {
  private static final Duration INTERVAL = Duration.ofMinutes(10);

  private final CapturedLog log = new CapturedLog();
  private int requests;
  private int percent;
  private boolean isDenied;

  @AfterEach
  void restore() {
    log.close();
  }

  private Coordinator start(World world) {
    return start(world, CoordinatorOptions.DEFAULT);
  }

  /** Its store is as full as the test says. */
  private Coordinator start(World world, CoordinatorOptions options) {
    requests = 0;
    log.clear();
    Client real = world.cluster(1).newClient();
    Maintenance maintenance =
        Reflection.newProxy(
            Maintenance.class,
            (proxy, method, arguments) -> {
              requests++;
              return real.maintenance().status().thenApply(this::filled);
            });
    return Coordinator.of(
        Reflection.newProxy(
            Client.class,
            (proxy, method, arguments) ->
                method.getName().equals("maintenance")
                    ? maintenance
                    : method.invoke(real, arguments)),
        options);
  }

  private StatusResult filled(StatusResult real) {
    if (isDenied) {
      throw new EtcdException(StatusCode.PERMISSION_DENIED, null, "refused");
    }
    return new StatusResult(
        real.header(),
        real.version(),
        real.leaderId(),
        false,
        real.raft(),
        new StatusResult.Storage(percent, percent, 100, ""),
        real.errors());
  }

  @Test
  void jobsCauseOneRequestInEachInterval() {
    Simulation.run(
        1,
        world -> {
          percent = 49;
          start(world).schedule("job", Schedule.every(Duration.ofSeconds(30)), run -> {});
          world.advance(INTERVAL.plusMinutes(2));
          assertThat(requests).isOne();
          assertThat(log.lines("quota")).noneMatch(line -> line.contains("WARN"));

          percent = 50;
          world.advance(INTERVAL.multipliedBy(2));
          assertThat(requests).isEqualTo(2);
          assertThat(log.lines("fills 50% of its quota"))
              .singleElement()
              .asString()
              .contains("WARN", "--auto-compaction-retention");
        });
  }

  @Test
  void aCoordinatorThatOnlyWritesAsksToo() {
    Simulation.run(
        1,
        world -> {
          Coordinator coordinator = start(world);
          world.advance(INTERVAL.plusMinutes(1));
          coordinator.timers("watchdogs", Codec.UTF8).set("t", Schedule.every(INTERVAL), "");
          assertThat(requests).isOne();
          world.advance(INTERVAL.plusMinutes(1));
          coordinator.counter("hits").increment();
          assertThat(requests).isEqualTo(2);
          world.advance(INTERVAL.plusMinutes(1));
          coordinator.queue("mail", Codec.UTF8).put("x");
          assertThat(requests).isEqualTo(3);
        });
  }

  @Test
  void anIdleCoordinatorDoesNotAskAndADenialDisturbsNothing() {
    Simulation.run(
        1,
        world -> {
          isDenied = true;
          Coordinator coordinator = start(world);
          for (int expected = 0; expected < 2; expected++) {
            world.advance(INTERVAL.plusMinutes(1));
            assertThat(requests).isEqualTo(expected);
            coordinator.rateLimiter("api", 1, Duration.ofSeconds(1)).acquire();
            assertThat(requests).isOne();
          }
          assertThat(log.lines("WARN")).isEmpty();
        });
  }

  @Test
  void aSpanThatIsTooLongForTheQuotaIsNamed() {
    Simulation.run(
        1,
        world -> {
          percent = 80;
          Coordinator coordinator =
              start(world, CoordinatorOptions.DEFAULT.withHistoryRetention(Duration.ofHours(5)));
          world.advance(INTERVAL.plusMinutes(1));
          coordinator.counter("hits").increment();
          world.advance(Duration.ofSeconds(1));
          assertThat(log.lines("WARN")).singleElement().asString().contains("80%", "keeps 5 h");
        });
  }
}
