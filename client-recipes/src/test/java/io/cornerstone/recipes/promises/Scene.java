package io.cornerstone.recipes.promises;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Two simulated instances on one cluster, and what their work has noted. */
public final class Scene {
  static final Duration MINUTE = Duration.ofMinutes(1);

  /** More than a request can have. */
  static final String TOO_LARGE = "x".repeat(1_700_000);

  public final World world;
  public final SimulatedCluster cluster;
  public final App anna;
  public final App bert;
  public final List<String> events = new ArrayList<>();

  public interface Scenario {
    void run(Scene scene) throws Exception;
  }

  private Scene(World world) {
    this.cluster = world.cluster(1);
    this.world = world;
    this.anna =
        new App(world, cluster, CoordinatorOptions.DEFAULT.withInstanceName("anna"), Duration.ZERO);
    this.bert =
        new App(world, cluster, CoordinatorOptions.DEFAULT.withInstanceName("bert"), Duration.ZERO);
  }

  public static void run(Scenario scenario) {
    Simulation.run(1, world -> scenario.run(new Scene(world)));
  }

  public void pass(int seconds) {
    world.advance(Duration.ofSeconds(seconds));
  }

  @CanIgnoreReturnValue
  <T> T await(CompletableFuture<T> future) {
    return world.await(future);
  }

  Throwable failureOf(CompletableFuture<?> future) {
    pass(3);
    assertThat(future).isCompletedExceptionally();
    return future.handle((result, failure) -> Failures.unwrap(failure)).join();
  }

  /**
   * Notes the class of what the code throws, since an assertion inside work would only fail that
   * work.
   */
  void noteOutcome(App.Code code) {
    Throwable thrown = catchThrowable(code::run);
    events.add(thrown == null ? "returned" : thrown.getClass().getSimpleName());
  }

  boolean hasKey(String key) {
    return await(bert.coordinator.client().kv().get(key)).first().isPresent();
  }
}
