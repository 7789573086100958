package io.cornerstone.recipes.fleet;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.session.SessionExpiredException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** What each instance of a fleet does with a recipe, and what its unit of work is. */
enum FleetRecipe {
  LOCK((use, own) -> use.contend(own, own.lock("l")), Use::handOver),
  SEMAPHORE((use, own) -> use.contend(own, own.semaphore("s", 5)), Use::handOver),
  READ_WRITE_LOCK(Use::readOrWrite, Use::handOver),
  LEADER(Use::campaign, Use::resign),
  OBSERVED_LEADER(
      (use, own) -> {
        use.campaign(own);
        use.keep(own.onLeaderChange("lead", leader -> {}));
      },
      Use::resign),
  QUEUE((use, own) -> use.consume(own, 4, 0), use -> use.put(ItemOptions.DEFAULT)),
  QUEUE_OF_ONE_LANE((use, own) -> use.consume(own, 1, 0), use -> use.put(ItemOptions.DEFAULT)),
  QUEUE_WITH_BACKLOG((use, own) -> use.consume(own, 4, 200), Use::backlog),
  DELAYED_ITEMS(
      (use, own) -> use.consume(own, 1, 0),
      use -> use.put(ItemOptions.DEFAULT.withDelay(Duration.ofMillis(200)))),
  TIMERS((use, own) -> use.handleTimers(own, 4), Use::setTimers),
  TIMERS_OF_ONE_LANE((use, own) -> use.handleTimers(own, 1), Use::setTimers),
  JOB(
      (use, own) ->
          own.schedule("job", Schedule.cron("0 3 1 7 *", ZoneOffset.UTC), run -> use.done++),
      use -> use.oneByOne(5, () -> use.fleet.user.job("job").runNow())),
  PARTITIONS(Use::share, Use::awaitOwners),
  DISCOVERY(
      (use, own) -> {
        use.keep(own.service("api", Codec.UTF8).register("host:8080"));
        use.keep(own.service("api", Codec.UTF8).onChange(all -> {}));
      },
      use -> use.repeat(5, () -> use.fleet.user.service("api", Codec.UTF8).register("x").close())),
  TOPIC(
      (use, own) -> use.keep(own.topic("news", Codec.UTF8).onMessage(message -> {})),
      use -> use.repeat(5, () -> use.fleet.user.topic("news", Codec.UTF8).publish("hello"))),
  CONFIGURATION(
      (use, own) -> use.keep(own.config("setting", Codec.UTF8, "").onChange(value -> {})),
      use ->
          use.repeat(
              5,
              () ->
                  use.fleet.world.await(
                      use.fleet.user.client().kv().put("setting", "v" + use.done++)))),
  RATE_LIMITER(
      (use, own) -> {},
      use -> use.inTurn(own -> own.rateLimiter("partner", 100, Duration.ofSeconds(1)).acquire())),
  COUNTER((use, own) -> {}, use -> use.inTurn(own -> own.counter("n").increment())),
  ONCE((use, own) -> {}, Use::once),
  BARRIER((use, own) -> {}, Use::barrier),
  DOUBLE_BARRIER((use, own) -> {}, Use::doubleBarrier);

  static final boolean IS_LONG = Boolean.getBoolean("cornerstone.long");

  private static final int PARTITION_COUNT = IS_LONG ? 256 : 64;
  private static final Duration LONG = Duration.ofHours(1);

  private interface Join {
    void run(Use use, Coordinator own) throws Exception;
  }

  private interface Work {
    int run(Use use) throws Exception;
  }

  private interface Step {
    void run() throws Exception;
  }

  private interface Call {
    void run(Coordinator own) throws Exception;
  }

  private final Join join;
  private final Work work;

  FleetRecipe(Join join, Work work) {
    this.join = join;
    this.work = work;
  }

  void join(Use use, Coordinator own) throws Exception {
    join.run(use, own);
  }

  /** Returns the number of units, and fails if they are not done. */
  int work(Use use) throws Exception {
    return work.run(use);
  }

  /** The state of one fleet. */
  static final class Use {
    private final Fleet fleet;
    private final List<Coordinator> instances;
    private final Queue<CompletableFuture<Void>> holders = new ArrayDeque<>();
    private final List<LeaderTask> candidates = new ArrayList<>();
    private final List<Object> kept = new ArrayList<>();
    private int done;

    Use(Fleet fleet, List<Coordinator> instances) {
      this.fleet = fleet;
      this.instances = instances;
    }

    private void keep(Object registration) {
      kept.add(registration);
    }

    private int repeat(int times, Step step) throws Exception {
      for (int i = 0; i < times; i++) {
        step.run();
        fleet.advance(50);
      }
      return times;
    }

    private int oneByOne(int times, Step step) throws Exception {
      return repeat(
          times,
          () -> {
            int before = done;
            fleet.setClocks();
            step.run();
            fleet.world.await("the work is done", () -> done > before);
          });
    }

    private int inTurn(Call call) throws Exception {
      return repeat(10, () -> call.run(instances.get(done++ % instances.size())));
    }

    /** Each instance makes the call at the same time. A unit is one call. */
    private int each(Call call) {
      int goal = done + instances.size();
      for (Coordinator own : instances) {
        inBackground(
            own,
            () -> {
              call.run(own);
              done++;
            });
      }
      fleet.world.await("all calls have returned", () -> done == goal);
      return instances.size();
    }

    private void inBackground(Coordinator own, Step step) {
      Environment.of(own.client())
          .threads("caller")
          .execute(() -> {
            try {
              step.run();
            } catch (Exception e) {
              fleet.world.log("a caller has ended: %s", e); // It is closed, or never done.
            }
          });
    }

    private void contend(Coordinator own, CoordinatedAccess access) {
      inBackground(
          own,
          () -> {
            while (instances.contains(own)) {
              try {
                access.run(LONG, hold -> awaitHandOver(own));
              } catch (HoldLostException | SessionExpiredException lost) {
                Fleet.sleep(own.client(), 10);
              }
            }
          });
    }

    private void awaitHandOver(Coordinator own) throws InterruptedException {
      CompletableFuture<Void> end = new CompletableFuture<>();
      holders.add(end);
      try {
        Environment.of(own.client()).await(end, LONG.toNanos());
      } finally {
        holders.remove(end);
      }
    }

    private void readOrWrite(Coordinator own) {
      var lock = own.readWriteLock("rw");
      contend(own, done++ % 5 == 0 ? lock.write() : lock.read());
    }

    private int handOver() throws Exception {
      return repeat(
          10,
          () -> {
            fleet.world.await("a holder", () -> !holders.isEmpty());
            holders.remove().complete(null);
          });
    }

    private void campaign(Coordinator own) {
      candidates.add(
          own.lead(
              "lead",
              new LeaderTask.Listener() {
                @Override
                public void onElected(CoordinatedHold hold) {
                  done++;
                }

                @Override
                public void onRevoked(CoordinatedHold hold) {}
              }));
    }

    private int resign() throws Exception {
      return oneByOne(
          5,
          () -> {
            fleet.world.await("a leader", () -> candidates.stream().anyMatch(LeaderTask::isLeader));
            candidates.stream().filter(LeaderTask::isLeader).findFirst().orElseThrow().resign();
          });
    }

    private void consume(Coordinator own, int lanes, long workMillis) {
      keep(
          own.queue("q", Codec.UTF8)
              .onItem(
                  lanes,
                  item -> {
                    if (workMillis > 0) {
                      Fleet.sleep(own.client(), workMillis);
                    }
                    done++;
                  }));
    }

    private int put(ItemOptions options) throws Exception {
      return oneByOne(20, () -> fleet.user.queue("q", Codec.UTF8).put("item", options));
    }

    private int backlog() {
      int items = (IS_LONG ? 12 : 5) * instances.size();
      int goal = done + items;
      var queue = fleet.user.queue("q", Codec.UTF8).async();
      for (int i = 0; i < items; i++) {
        keep(queue.put("item"));
      }
      fleet.world.await("the backlog is done", () -> done >= goal);
      return items;
    }

    private void handleTimers(Coordinator own, int lanes) {
      keep(own.timers("t", Codec.UTF8).onDue(lanes, timer -> done++));
    }

    private int setTimers() throws Exception {
      var timers = fleet.user.timers("t", Codec.UTF8);
      return oneByOne(
          20, () -> timers.set("k" + done, Schedule.at(fleet.now().plusMillis(200)), ""));
    }

    private void share(Coordinator own) {
      keep(
          own.partitions(
              "p",
              PARTITION_COUNT,
              new Partitions.Listener() {
                @Override
                public void onAssigned(int partition, PartitionHold hold) {
                  done++;
                }

                @Override
                public void onRevoked(int partition, PartitionHold hold) {
                  done--;
                }
              }));
    }

    private int awaitOwners() {
      fleet.world.await("each partition has an owner", () -> done == PARTITION_COUNT);
      return 1;
    }

    private int once() {
      String name = "migration" + done;
      return each(own -> own.once(name, hold -> Fleet.sleep(own.client(), 500)));
    }

    private int barrier() throws Exception {
      fleet.user.barrier("b").raise();
      inBackground(
          fleet.user,
          () -> {
            Fleet.sleep(fleet.user.client(), 1_000);
            fleet.user.barrier("b").lower();
          });
      return each(own -> own.barrier("b").await(LONG));
    }

    private int doubleBarrier() {
      return each(own -> {
        var barrier = own.doubleBarrier("d", instances.size());
        barrier.enter(LONG);
        barrier.leave(LONG);
      });
    }
  }
}
