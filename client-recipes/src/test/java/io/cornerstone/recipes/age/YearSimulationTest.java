package io.cornerstone.recipes.age;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.schedule.Instance;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/**
 * An application with jobs, timers, a queue, locks and a history retention. One instance stays, and
 * another is deployed each day. The clocks skip the quiet hours, so the span of the history is
 * scaled to a few days. The long form runs a year, and the short one six weeks.
 */
class YearSimulationTest {
  private static final int DAYS = Boolean.getBoolean("cornerstone.long") ? 366 : 42;
  private static final int ORDERS_PER_DAY = 6;
  private static final Instant START = Instant.parse("2030-01-01T06:00:00Z");
  private static final Schedule DAILY = Schedule.cron("0 5 * * *", ZoneId.of("Europe/Berlin"));
  private static final CoordinatorOptions OPTIONS =
      CoordinatorOptions.DEFAULT.withHistoryRetention(Duration.ofSeconds(20));

  private int jobs;
  private int reports;
  private int reminders;
  private int mails;

  /** What a day has left. */
  private record Size(long keys, long revisions, long bytes, long objects) {}

  @Test
  void theStoreAndTheClientStopGrowing() {
    Simulation.run(
        1,
        world -> {
          jobs = reports = reminders = mails = 0;
          SimulatedCluster cluster = world.cluster(1);
          Client operator = cluster.newClient();
          Instance steady = deploy(world, cluster, "steady", START);
          List<Size> sizes = new ArrayList<>();
          for (int day = 0; day < DAYS; day++) {
            Instant now = START.plus(Duration.ofDays(day));
            steady.setClock(now.toString());
            Instance daily = deploy(world, cluster, "day" + day, now);
            world.advance(Duration.ofSeconds(1)); // A jump of the clock puts sessions at risk.
            for (int order = 0; order < ORDERS_PER_DAY; order++) {
              order(order % 2 == 0 ? steady : daily, day + "-" + order);
            }
            world.advance(Duration.ofSeconds(5));
            world.await(daily.terminate());
            daily.process().kill();
            sizes.add(measure(world, operator, steady));
          }
          assertThat(List.of(jobs, reports)).containsOnly(DAYS - 1);
          assertThat(mails).isEqualTo(DAYS * ORDERS_PER_DAY);
          assertThat(reminders).isEqualTo((DAYS - 2) * ORDERS_PER_DAY);
          checkLevel(sizes, "keys", Size::keys);
          checkLevel(sizes, "revisions", Size::revisions);
          checkLevel(sizes, "bytes", Size::bytes);
          checkLevel(sizes, "objects", Size::objects);
        });
  }

  private Instance deploy(World world, SimulatedCluster cluster, String name, Instant now)
      throws InterruptedException {
    Instance instance =
        Instance.start(world, cluster, OPTIONS.withInstanceName(name)).setClock(now.toString());
    Coordinator coordinator = instance.coordinator();
    coordinator.schedule("invoices", DAILY, run -> jobs++);
    coordinator.timers("reminders", Codec.UTF8).onDue(2, timer -> reminders++);
    coordinator.timers("reports", Codec.UTF8).onDue(2, timer -> reports++);
    coordinator.timers("reports", Codec.UTF8).set("tenant", DAILY, "report");
    var _ = coordinator.queue("mail", Codec.UTF8).onItem(2, item -> mails++);
    return instance;
  }

  private static void order(Instance instance, String id) throws InterruptedException {
    Coordinator coordinator = instance.coordinator();
    coordinator.lock("order-" + id).run(hold -> {});
    coordinator
        .queue("mail", Codec.UTF8)
        .put(id, ItemOptions.DEFAULT.withDelay(Duration.ofSeconds(1)));
    coordinator
        .timers("reminders", Codec.UTF8)
        .set(id, Schedule.at(instance.now().plus(Duration.ofHours(36))), id);
  }

  private static Size measure(World world, Client operator, Instance steady)
      throws IllegalAccessException {
    GetResult all = world.await(operator.kv().get(KeyRange.prefix("")));
    Watcher fromStart = operator.watch().key("none").from(1).listen(event -> {});
    world.advance(Duration.ofMillis(300));
    WatchEnd end = fromStart.ended().getNow(null);
    fromStart.close();
    long compacted = end instanceof WatchEnd.Compacted gone ? gone.compactRevision() : 0;
    // The open segment of the store counts its commit marks and ended leases until it is rewritten.
    // A rewrite that a compaction overtakes leaves waste, which cannot happen twice in a row.
    long bytes = Math.min(rewrittenBytes(world, operator), rewrittenBytes(world, operator));
    return new Size(
        all.count(), all.revision() - compacted, bytes, Reachable.from(steady.coordinator()));
  }

  private static long rewrittenBytes(World world, Client operator) {
    world.await(operator.maintenance().defragment(operator.config().endpoints().get(0)));
    return world.await(operator.maintenance().status()).storage().sizeBytes();
  }

  /**
   * The history of the job is full after 20 days. The last ten days are like the ten after that.
   */
  private static void checkLevel(List<Size> sizes, String name, ToLongFunction<Size> measure) {
    long early = sizes.subList(21, 31).stream().mapToLong(measure).max().orElseThrow();
    long late = sizes.subList(DAYS - 10, DAYS).stream().mapToLong(measure).max().orElseThrow();
    System.out.printf("%s: %d after a month, %d after %d days%n", name, early, late, DAYS);
    assertThat(late).as(name).isPositive().isLessThanOrEqualTo(early + early / 8);
  }
}
