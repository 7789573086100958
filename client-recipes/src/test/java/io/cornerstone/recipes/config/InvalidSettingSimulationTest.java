package io.cornerstone.recipes.config;

import static io.cornerstone.client.codec.Codec.DECIMAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedConfig;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** An instance that starts while the codec refuses the stored setting. */
class InvalidSettingSimulationTest {
  private static final long DEFAULT = 4;
  private static final Duration SETTLED = Duration.ofSeconds(20);

  private record Scene(World world, Client admin, SimulatedProcess process, Coordinator app) {
    CoordinatedConfig<Long> lookUp() throws InterruptedException {
      return app.config("threads", DECIMAL, DEFAULT);
    }

    CoordinatedConfig<Long> lookUpInAnOutage() throws InterruptedException {
      world.isolate(process);
      CoordinatedConfig<Long> config = lookUp();
      assertThat(config.get()).isEqualTo(DEFAULT);
      world.heal();
      world.advance(SETTLED);
      return config;
    }

    void put(String value) {
      world.await(admin.kv().put("threads", value));
      world.advance(SETTLED);
    }
  }

  private interface Script {
    void run(Scene scene) throws Exception;
  }

  private static void run(Script script) {
    Simulation.run(
        1,
        world -> {
          var cluster = world.cluster(1);
          SimulatedProcess process = world.process("app");
          Coordinator app = Coordinator.of(process.connect(cluster));
          script.run(new Scene(world, cluster.newClient(), process, app));
        });
  }

  @Test
  void aLookupThrowsUntilTheValueIsCorrectedAndLeavesNoWatcher() {
    run(scene -> {
      scene.put("8");
      scene.put("many");

      for (int i = 0; i < 2; i++) {
        assertThatThrownBy(scene::lookUp)
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContainingAll("threads", "store a valid value")
            .hasCauseInstanceOf(IllegalArgumentException.class);
      }
      scene.world.advance(SETTLED);
      assertThat(scene.world.await(scene.app.client().diagnose()).watches().users()).isZero();

      scene.put("9");
      assertThat(scene.lookUp().get()).isEqualTo(9);
    });
  }

  @Test
  void aStartInAnOutageKeepsTheDefaultUntilTheValueIsCorrected() {
    run(scene -> {
      scene.put("many");
      CoordinatedConfig<Long> config = scene.lookUpInAnOutage();
      assertThat(config.get()).isEqualTo(DEFAULT);
      assertThatThrownBy(scene::lookUp).isInstanceOf(IllegalStateException.class);

      scene.put("9");
      assertThat(config.get()).isEqualTo(9);
      assertThat(scene.world.await(config.async().ready()).get()).isEqualTo(9);
    });
  }

  @Test
  void aValueThatWasReadAfterAStartInAnOutageServesALaterLookup() {
    run(scene -> {
      scene.put("8");
      assertThat(scene.lookUpInAnOutage().get()).isEqualTo(8);
      scene.put("many");

      assertThat(scene.lookUp().get()).isEqualTo(8);
    });
  }

  @Test
  void theDefaultOfAnAbsentKeyServesALaterLookup() {
    run(scene -> {
      CoordinatedConfig<Long> running = scene.lookUp();
      scene.put("many");

      assertThat(scene.lookUp().get()).isEqualTo(DEFAULT);
      assertThat(scene.lookUp().get()).isEqualTo(DEFAULT);
      assertThat(running.get()).isEqualTo(DEFAULT);
    });
  }

  @Test
  void theAsynchronousRecipeIsNotReady() {
    run(scene -> {
      scene.put("many");
      var config = LiveConfig.openWithDefault(scene.admin, "threads", DECIMAL, DEFAULT);
      var ready = config.ready();
      scene.world.await("the answer", ready::isDone);

      assertThatThrownBy(ready::join).hasCauseInstanceOf(IllegalStateException.class);
      assertThat(config.get()).isEqualTo(DEFAULT);
      scene.world.await(scene.admin.kv().delete("threads"));
      scene.world.await("the deletion", () -> !config.ready().isCompletedExceptionally());
    });
  }
}
