package io.cornerstone.recipes.fleet;

import static io.cornerstone.recipes.fleet.FleetRecipe.*;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.SimulatedEtcd;
import io.cornerstone.testkit.simulation.RareDelays;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.Traffic.Counts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Counts what each recipe costs in a small and in a large fleet, and prints the table. The limits
 * are the same for each size, except for the recipes that inform every instance.
 */
class FleetCostTest {
  private static final List<Integer> SIZES = IS_LONG ? List.of(10, 100, 500) : List.of(10, 100);
  private static final int REPLACEMENTS = IS_LONG ? 5 : 2;

  /** Further uses of a recipe that has another row. The short form ends after their work. */
  private static final Set<FleetRecipe> VARIANTS =
      Set.of(QUEUE_OF_ONE_LANE, QUEUE_WITH_BACKLOG, DELAYED_ITEMS, TIMERS_OF_ONE_LANE);

  /**
   * The requests that start and cancel watchers, for one item in a line of more than 32. If the
   * line turns, a consumer watches 16 keys, the line and the queue on its way to the front.
   */
  private static final Map<FleetRecipe, Integer> WATCH_REQUESTS =
      Map.of(QUEUE, 0, TIMERS, 0, QUEUE_OF_ONE_LANE, 36, DELAYED_ITEMS, 42, TIMERS_OF_ONE_LANE, 42);

  /**
   * A waiter behind up to eight others gets an event for each of them. After an outage, the first
   * waiter can thus see eight old keys leave, the second seven, and so on.
   */
  private static final Front FRONT_OF_LOCK = new Front(0, 8 * 9 / 2);

  /**
   * Among ten instances, each waiter for a permit watches all deletions, and may read again after
   * them. The first that is back can see nine old keys leave, the second eight, and so on. In a
   * larger fleet, most waiters watch only five keys.
   */
  private static final Front FRONT_OF_SEMAPHORE = new Front(9 * 10 / 2, 9 * 10 / 2);

  /** What the first waiters add to a whole phase. It depends on the order in which they return. */
  record Front(int requests, int events) {
    static final Front NONE = new Front(0, 0);
  }

  /**
   * The most that a unit of a phase may cost, as a constant and a part for each instance of the
   * fleet.
   */
  record Limit(
      int requests, int requestsEach, int events, int eventsEach, int bytesEach, Front front) {
    private static final int REQUEST_BYTES = 3_000; // With its response, and its watchers.
    private static final int EVENT_BYTES = 200;
    private static final int PROBE_BYTES = 100; // Of each instance, in a whole phase.

    Limit(int requests, int requestsEach, int events, int eventsEach) {
      this(requests, requestsEach, events, eventsEach, 0, Front.NONE);
    }

    void check(String phase, Counts counts, int size, int units) {
      double requestsMax = requests + requestsEach * size + (double) front.requests() / units;
      double eventsMax = events + eventsEach * size + (double) front.events() / units;
      assertThat(counts.requests()).as("requests, " + phase).isLessThanOrEqualTo(requestsMax);
      assertThat(counts.events()).as("events, " + phase).isLessThanOrEqualTo(eventsMax);
      assertThat(counts.bytes())
          .as("bytes, " + phase)
          .isLessThanOrEqualTo(
              requestsMax * REQUEST_BYTES
                  + eventsMax * EVENT_BYTES
                  + bytesEach * size
                  + (double) PROBE_BYTES * size / units);
    }
  }

  /**
   * @param unit for one unit of work
   * @param replacement for one instance that starts and one that closes
   * @param outage for each instance, after all have lost their sessions
   */
  record Row(FleetRecipe recipe, Limit unit, Limit replacement, Limit outage) {
    @Override
    public String toString() {
      return recipe.toString();
    }
  }

  private static Limit flat(int requests, int events) {
    return new Limit(requests, 0, events, 0);
  }

  private static Limit informing(int requests, int eventsEach) {
    return new Limit(requests, 0, 4, eventsEach);
  }

  static Stream<Row> table() {
    Limit ofSession = flat(4, 0);
    Limit ofLock = new Limit(5, 0, 2, 0, 0, FRONT_OF_LOCK);
    Limit ofSemaphore = new Limit(4, 0, 2, 0, 0, FRONT_OF_SEMAPHORE);
    Limit ofConsumer = flat(32, 70);
    Limit ofLine = flat(6, 10);
    Limit ofTimers = flat(7, 10); // They also compare their copy of the clock marks.
    return Stream.of(
        new Row(LOCK, flat(5, 4), flat(12, 8), ofLock),
        new Row(SEMAPHORE, flat(10, 25), flat(14, 25), ofSemaphore),
        new Row(READ_WRITE_LOCK, flat(5, 4), flat(12, 8), flat(5, 3)),
        new Row(LEADER, flat(6, 4), flat(12, 8), ofLock),
        new Row(QUEUE, flat(6, 100), ofConsumer, ofLine),
        new Row(QUEUE_OF_ONE_LANE, flat(12, 100), ofConsumer, ofLine),
        // A read returns the deliveries that the others have begun since the last one.
        new Row(QUEUE_WITH_BACKLOG, new Limit(12, 0, 100, 0, 300, Front.NONE), ofConsumer, ofLine),
        new Row(DELAYED_ITEMS, flat(13, 200), ofConsumer, ofLine),
        new Row(TIMERS, flat(7, 200), ofConsumer, ofTimers),
        new Row(TIMERS_OF_ONE_LANE, flat(13, 200), ofConsumer, ofTimers),
        new Row(RATE_LIMITER, flat(3, 0), ofSession, ofSession),
        new Row(COUNTER, flat(3, 0), ofSession, ofSession),
        new Row(ONCE, flat(9, 10), ofSession, ofSession),
        new Row(BARRIER, flat(2, 1), ofSession, ofSession),
        new Row(DOUBLE_BARRIER, flat(9, 2), ofSession, ofSession),
        // These recipes inform every instance.
        new Row(
            OBSERVED_LEADER,
            new Limit(6, 1, 4, 2),
            new Limit(14, 1, 10, 2),
            new Limit(10, 0, 4, 2)),
        new Row(JOB, informing(5, 6), informing(6, 3), informing(4, 3)),
        new Row(DISCOVERY, new Limit(8, 1, 4, 2), new Limit(14, 1, 4, 3), new Limit(8, 1, 4, 3)),
        new Row(TOPIC, informing(2, 1), informing(5, 0), informing(4, 0)),
        new Row(CONFIGURATION, informing(2, 1), informing(5, 0), informing(4, 0)),
        // Work in a partition costs nothing, but each instance follows all members and owners.
        new Row(PARTITIONS, flat(0, 0), new Limit(60, 0, 1_000, 20), new Limit(30, 0, 1_000, 10)));
  }

  @ParameterizedTest
  @MethodSource("table")
  void theCostDoesNotGrowWithTheFleet(Row row) {
    for (int size : SIZES) {
      Simulation.run(
          1,
          world -> {
            RareDelays.switchOff(world);
            SimulatedEtcd.only(); // The requests are counted.
            new Run(row, new Fleet(world), size).measure();
          });
    }
  }

  private static final class Run {
    private final Row row;
    private final Fleet fleet;
    private final int size;
    private final FleetRecipe.Use use;
    private final List<Coordinator> instances = new ArrayList<>();

    Run(Row row, Fleet fleet, int size) {
      this.row = row;
      this.fleet = fleet;
      this.size = size;
      this.use = new FleetRecipe.Use(fleet, instances);
    }

    void measure() throws Exception {
      for (int i = 0; i < size; i++) {
        add();
        if (IS_LONG || row.unit().eventsEach() + row.replacement().eventsEach() == 0) {
          fleet.advance(10); // Recipes that inform every instance start faster all at once.
        }
      }
      fleet.advance(1_000);
      row.recipe().work(use); // The first unit also creates keys that last.
      fleet.advance(12_000); // Waiters change their watches, and idle producers delete their keys.
      var _ = fleet.traffic.take();

      fleet.advance(4_000);
      check("rest", flat(0, 0), 1);

      int units = row.recipe().work(use);
      fleet.advance(1_100); // A leader that has resigned pauses for a second by its own clock.
      Counts unit = check("unit", row.unit(), units);
      Integer watchRequests = WATCH_REQUESTS.get(row.recipe());
      if (watchRequests != null && size > 32) {
        assertThat(unit.watchRequests()).isCloseTo(watchRequests, within(6.0));
      }
      if (!IS_LONG && VARIANTS.contains(row.recipe())) {
        return;
      }

      for (int i = 0; i < REPLACEMENTS; i++) {
        add();
        fleet.advance(10);
        instances.remove(0).close();
        fleet.advance(500);
      }
      check("replacement", row.replacement(), REPLACEMENTS);

      outage();
      check("outage", row.outage(), size);
      row.recipe().work(use);
    }

    private void add() throws Exception {
      Coordinator instance = Coordinator.of(fleet.start().client());
      instances.add(instance);
      row.recipe().join(use, instance);
    }

    /** The member keeps the old sessions for one more TTL. */
    private void outage() {
      SimulatedMember member = fleet.cluster.members().get(0);
      member.kill();
      fleet.advance(11_000);
      var _ = fleet.traffic.take();
      member.restart();
      fleet.advance(15_000);
    }

    @CanIgnoreReturnValue
    private Counts check(String phase, Limit limit, int units) {
      Counts counts = fleet.traffic.take().per(units);
      System.out.printf("%-22s %4d %-12s %s%n", row, size, phase, counts);
      limit.check(phase + " of " + size, counts, size, units);
      return counts;
    }
  }
}
