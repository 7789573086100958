package io.cornerstone.recipes.simulation;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A program that simulates coordinators with default options and most recipes, under random faults.
 * Its events include every change of the store, so they show what a machine has leaked into a run.
 */
final class BusyWorld {
  private final World world;
  private final Coordinator coordinator;

  /** The same program under another name. */
  static final class StartedByADevelopmentEnvironment {
    private StartedByADevelopmentEnvironment() {}

    public static void main(String[] arguments) {
      BusyWorld.main(arguments);
    }
  }

  private BusyWorld(World world, Client client) {
    this.world = world;
    this.coordinator = Coordinator.of(client);
  }

  public static void main(String[] arguments) {
    Simulation.run(BusyWorld::run);
  }

  private static void run(World world) {
    world.log("a world begins");
    SimulatedCluster cluster = world.cluster(3);
    Client observer = cluster.newClient();
    var _ = observer.watch().prefix("").from(1).listen(event -> world.log("%s", event.toString()));
    for (String name : List.of("anna", "bert", "carl")) {
      world.process(name, process -> new BusyWorld(world, process.connect(cluster)).start());
    }
    world.advance(Duration.ofSeconds(5));
    world.randomFaults();
    world.advance(Duration.ofSeconds(40));
    world.heal();
    world.advance(Duration.ofSeconds(20));
    world
        .await(observer.kv().get(KeyRange.all()))
        .kvs()
        .forEach(kv -> world.log("%s = %s", kv.key().utf8(), kv.value().utf8()));
  }

  private void start() {
    Environment.of(coordinator.client())
        .startThread(
            "application",
            () -> {
              attempt(this::declare);
              while (attempt(this::act)) {
                attempt(() -> sleep(1_000));
              }
            });
  }

  private interface Step {
    void run() throws Exception;
  }

  /** Returns whether the process goes on. */
  private boolean attempt(Step step) {
    try {
      step.run();
    } catch (InterruptedException e) {
      return false;
    } catch (Exception e) {
      world.log("%s", e.toString());
    }
    return true;
  }

  private void declare() throws InterruptedException {
    coordinator.lead("leader", hold -> sleep(10_000));
    coordinator.schedule("job", Schedule.every(Duration.ofSeconds(5)), run -> mayFail());
    coordinator.schedule("minute", Schedule.cron("* * * * *", ZoneOffset.UTC), run -> mayFail());
    coordinator.partitions("tenants", 6, (partition, hold) -> mayFail());
    coordinator.queue("items", Codec.DECIMAL).onItem(2, item -> mayFail());
    coordinator.timers("timers", Codec.UTF8).onDue(2, run -> mayFail());
    coordinator.topic("news", Codec.UTF8).onMessage(message -> world.log("news: %s", message));
    coordinator.service("service", Codec.UTF8).register("address");
    coordinator.group("group").join(Bytes.EMPTY);
  }

  private void act() throws Exception {
    Duration wait = Duration.ofSeconds(2);
    int number = world.random().nextInt(4);
    switch (world.random().nextInt(9)) {
      case 0 -> coordinator.lock("locks/" + number).run(wait, hold -> sleep(4_000));
      case 1 -> coordinator.semaphore("permits", 2).run(wait, hold -> sleep(1_000));
      case 2 -> coordinator.readWriteLock("album").write().run(wait, hold -> sleep(1_000));
      case 3 -> coordinator.queue("items", Codec.DECIMAL).put((long) number);
      case 4 ->
          coordinator.timers("timers", Codec.UTF8).set("t" + number, Schedule.every(wait), "");
      case 5 -> coordinator.topic("news", Codec.UTF8).publish("n" + number);
      case 6 -> coordinator.once("once/" + number, hold -> sleep(100));
      case 7 -> coordinator.rateLimiter("rate", 2, wait).tryAcquire(wait);
      default -> coordinator.shardedCounter("sum", 3).add(number);
    }
  }

  /** The recipes store errors, with the name of the instance. */
  private void mayFail() throws InterruptedException {
    sleep(3_000);
    if (world.random().nextInt(3) == 0) {
      throw new IllegalStateException("bad luck");
    }
  }

  private void sleep(int millisMax) throws InterruptedException {
    Deadline.after(Duration.ofMillis(1 + world.random().nextInt(millisMax)), coordinator.client())
        .await(new CompletableFuture<>());
  }
}
