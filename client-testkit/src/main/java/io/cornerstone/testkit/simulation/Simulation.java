package io.cornerstone.testkit.simulation;

import static java.util.Objects.requireNonNull;

import io.cornerstone.testkit.host.StandaloneJar;
import io.cornerstone.testkit.simulation.internal.env.SimSeeds;

/**
 * Runs asynchronous code on clusters, clients and recipes whose time, network and disks are
 * simulated. A seed determines everything that happens, so a failure can be repeated.
 *
 * <pre>{@code
 * @Test
 * void isWrittenOnce() {
 *   Simulation.run(
 *       world -> {
 *         SimulatedCluster cluster = world.cluster(3);
 *         Client client = cluster.newClient();
 *         world.randomFaults();
 *         OrderService service = new OrderService(client); // The code under test.
 *         world.await(service.pay("17"));
 *         world.heal();
 *         assertThat(world.await(service.payments("17"))).isEqualTo(1);
 *       });
 * }
 * }</pre>
 *
 * <p>The code runs once per seed. If it throws an exception, the run fails with a {@link
 * SimulationFailure}, which has the seed and the last events. {@code -Dcornerstone.seed=17} repeats
 * seed 17, and {@code -Dcornerstone.seeds=1-1000} tries more of them.
 *
 * <p><b>Rules for the code.</b> It composes futures and never blocks: only the thread of the
 * simulation lets time pass, in {@link World#await}. It takes threads, time and randomness from the
 * simulation, see {@link SimulatedProcess#executor}. A wait of the thread is detected after two
 * seconds and reported with its stack trace.
 */
public final class Simulation {
  private static final int SEEDS_DEFAULT = 10;

  private Simulation() {}

  /** The code that a simulation runs. */
  @FunctionalInterface
  public interface Scenario {
    /** Uses a world that is new for each seed. */
    void run(World world) throws Exception;
  }

  /**
   * Runs a scenario with ten seeds, or those of the system properties.
   *
   * @throws SimulationFailure for the first seed that fails
   */
  public static void run(Scenario scenario) {
    run(SEEDS_DEFAULT, scenario);
  }

  /**
   * Runs a scenario with a number of seeds, or those of the system property {@code
   * cornerstone.seed} or {@code cornerstone.seeds}.
   *
   * @throws IllegalArgumentException if the chosen range has no seed
   * @throws SimulationFailure for the first seed that fails
   */
  public static void run(int seeds, Scenario scenario) {
    requireNonNull(scenario, "scenario");
    StandaloneJar.requireAlone();
    for (long seed : SimSeeds.chosenOr(seeds)) {
      new SeedRun(seed, scenario).run();
    }
  }
}
