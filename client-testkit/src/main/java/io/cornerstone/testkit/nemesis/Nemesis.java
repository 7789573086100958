package io.cornerstone.testkit.nemesis;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Injects faults into a cluster while a test uses it, one after the other: at random, or as a
 * script says.
 *
 * <pre>{@code
 * try (Fault storm = Nemesis.random().start(cluster)) {
 *   // Use the cluster. Then check what the clients have seen.
 * }
 * }</pre>
 *
 * <p>The report of a failed test has the seed. {@code Nemesis.random(seed)} repeats the plan on a
 * cluster with as many members on the same backend, and so does the system property {@value
 * #PROPERTY} without a change of the test. Immutable: the {@code with} methods return a changed
 * copy.
 */
public final class Nemesis {
  /** The system property with the seed for {@link #random()}. */
  public static final String PROPERTY = "cornerstone.seed";

  /** The faults of a random plan, if the test chooses none. */
  private static final List<FaultKind> DEFAULTS =
      List.of(
          FaultKind.KILL,
          FaultKind.PAUSE,
          FaultKind.ISOLATE,
          FaultKind.SLOW,
          FaultKind.MOVE_LEADER);

  private static final Settings SETTINGS =
      new Settings(List.of(), Duration.ofSeconds(1), Duration.ofSeconds(2), true);
  private static final int MILLIS_MIN = 20;

  private final long seed;
  private final Settings settings;
  private final List<Step> script; // Empty for a random plan.

  /**
   * The settings of a random plan.
   *
   * @param kinds empty for all that the backend supports
   */
  private record Settings(
      List<FaultKind> kinds, Duration pauseMax, Duration faultMax, boolean keepsMajority) {}

  private Nemesis(long seed, Settings settings, List<Step> script) {
    this.seed = seed;
    this.settings = settings;
    this.script = script;
  }

  /** Returns a random plan with a new seed, or with that of the system property. */
  public static Nemesis random() {
    return random(Long.getLong(PROPERTY, new SecureRandom().nextInt(Integer.MAX_VALUE)));
  }

  /** Returns the random plan of a seed. */
  public static Nemesis random(long seed) {
    return new Nemesis(seed, SETTINGS, List.of());
  }

  /** Returns a plan with these steps. When they are over, there are no further faults. */
  public static Nemesis script(Step... steps) {
    if (steps.length == 0) {
      throw new IllegalArgumentException("a script needs a step");
    }
    return new Nemesis(0, SETTINGS, List.of(steps));
  }

  /** Sets the kinds of faults of a random plan. Default: all that the backend supports. */
  public Nemesis withFaults(FaultKind... kinds) {
    return with(
        new Settings(List.of(kinds), settings.pauseMax, settings.faultMax, settings.keepsMajority));
  }

  /**
   * Sets the times of a random plan. The pauses and the faults last from 20 ms up to these
   * maximums.
   *
   * @param pauseMax the longest time without a fault; default 1 s
   * @param faultMax the longest time of a fault; default 2 s
   */
  public Nemesis withTimes(Duration pauseMax, Duration faultMax) {
    return with(new Settings(settings.kinds, pauseMax, faultMax, settings.keepsMajority));
  }

  /**
   * Sets whether a random plan leaves a majority of the members without a fault at each moment, so
   * that the cluster can always make progress. Default: yes.
   */
  public Nemesis withMajority(boolean isKept) {
    return with(new Settings(settings.kinds, settings.pauseMax, settings.faultMax, isKept));
  }

  private Nemesis with(Settings changed) {
    if (!script.isEmpty()) {
      throw new IllegalStateException("a script is not random, and has no settings");
    }
    return new Nemesis(seed, changed, script);
  }

  /** Returns the first steps of the plan for a cluster. */
  public List<Step> plan(TestCluster cluster, int steps) {
    return steps(cluster).limit(steps).toList();
  }

  /**
   * Starts to inject faults, until the returned object is closed, and at the latest until the end
   * of the test. All faults are then over. If a fault could not begin or end, closing it throws
   * {@link IllegalStateException}, since the test has not seen what it should.
   */
  public Fault start(TestCluster cluster) {
    Iterator<Step> steps = steps(cluster).iterator();
    NemesisRun run = new NemesisRun(cluster, steps);
    return cluster.faults().begin(this + " runs", run::start, run::close);
  }

  private Stream<Step> steps(TestCluster cluster) {
    requireNonNull(cluster, "cluster");
    if (!script.isEmpty()) {
      return script.stream();
    }
    int members = cluster.members().size();
    int groupMax = settings.keepsMajority ? (members - 1) / 2 : members;
    if (groupMax == 0) {
      throw new IllegalArgumentException(
          "a cluster of %d loses its majority with one member: use withMajority(false)"
              .formatted(members));
    }
    List<FaultKind> kinds =
        settings.kinds.isEmpty()
            ? DEFAULTS.stream().filter(each -> cluster.faults().supports(each.needed())).toList()
            : settings.kinds;
    SplittableRandom random = new SplittableRandom(seed);
    return Stream.generate(() ->
        new Step(
            upTo(settings.pauseMax, random),
            kinds.get(random.nextInt(kinds.size())),
            group(members, 1 + random.nextInt(groupMax), random),
            upTo(settings.faultMax, random)));
  }

  private static Duration upTo(Duration max, SplittableRandom random) {
    long millis = TimeUnit.NANOSECONDS.toMillis(TimeLimits.nanos(max));
    return Duration.ofMillis(random.nextLong(MILLIS_MIN, Math.max(MILLIS_MIN, millis) + 1));
  }

  private static List<Integer> group(int members, int size, SplittableRandom random) {
    List<Integer> group = new ArrayList<>();
    while (group.size() < size) {
      int member = random.nextInt(members);
      if (!group.contains(member)) {
        group.add(member);
      }
    }
    return group;
  }

  @Override
  public String toString() {
    return script.isEmpty() ? "Nemesis.random(" + seed + ")" : "Nemesis.script" + script;
  }
}
