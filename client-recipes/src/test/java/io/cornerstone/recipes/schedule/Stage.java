package io.cornerstone.recipes.schedule;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A simulated cluster with an operator, for scenarios of one job. Days are in January 2030. */
final class Stage {
  static final String JOB = "invoices";
  static final Schedule NIGHTLY = cron("0 2 * * *");

  final World world;
  final SimulatedCluster cluster;
  final Client client;
  final CoordinatedJob job;

  /** Each start, as "day hh:mm #attempt". */
  final List<String> runs = new ArrayList<>();

  private final List<Instance> instances = new ArrayList<>();

  interface Scenario {
    void run(Stage stage) throws Exception;
  }

  private Stage(World world) {
    this.world = world;
    this.cluster = world.cluster(1);
    this.client = cluster.newClient();
    this.job = Coordinator.of(client).job(JOB);
  }

  static void run(Scenario scenario) {
    run(1, scenario);
  }

  static void run(int seeds, Scenario scenario) {
    Simulation.run(seeds, world -> scenario.run(new Stage(world)));
  }

  static Schedule cron(String expression) {
    return Schedule.cron(expression, ZoneOffset.UTC);
  }

  /**
   * @param time "day hh:mm"
   */
  Instance start(String name, String time) {
    Instance instance = Instance.start(world, cluster, name).setClock(instant(time));
    instances.add(instance);
    return instance;
  }

  /** Lets the instances settle, sets all their clocks, and lets them act. */
  void jumpTo(String time) {
    pass(5);
    instances.forEach(instance -> instance.setClock(instant(time)));
    pass(5);
  }

  void pass(int seconds) {
    world.advance(Duration.ofSeconds(seconds));
  }

  void terminate(Instance instance) {
    pass(1);
    world.await(instance.terminate());
  }

  void note(JobRun run) {
    runs.add(shortly(run.scheduledAt()) + " #" + run.attempt());
  }

  /** Oldest first, as "day hh:mm outcome instance". */
  List<String> history() throws InterruptedException {
    List<String> lines = new ArrayList<>();
    job.history()
        .forEach(line ->
            lines.add(
                0, shortly(line.scheduledAt()) + " " + line.outcome() + " " + line.instance()));
    return lines;
  }

  private static String instant(String time) {
    return "2030-01-" + time.replace(' ', 'T') + ":00Z";
  }

  private static String shortly(Instant time) {
    return time.toString().substring(8, 16).replace('T', ' ');
  }
}
