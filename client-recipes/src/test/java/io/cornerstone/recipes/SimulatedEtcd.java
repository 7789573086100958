package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.testkit.simulation.internal.etcd.Difference;
import io.cornerstone.testkit.simulation.internal.etcd.Imitation;
import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Gives the members in every scenario of this module the differences of etcd that its seed draws:
 * none for seed 1, all for seed 2, and any for the others. A scenario calls the static methods
 * before its first client connects.
 */
public final class SimulatedEtcd implements Imitation.Setup {
  private record Run(long seed, Imitation imitation) {}

  private static final ThreadLocal<Run> RUN = new InheritableThreadLocal<>();

  @Override
  public void prepare(long seed, Imitation imitation) {
    RUN.set(new Run(seed, imitation));
    Set<Difference> drawn = drawn(seed);
    drawn.remove(Difference.SESSIONS_END_EARLY);
    imitation.show(drawn);
  }

  /**
   * Lets the seed also decide whether sessions end early, and returns that. Holds can then overlap,
   * so the scenario may rely only on tokens and guarded writes.
   */
  public static boolean allowEarlyEnds() {
    Set<Difference> drawn = drawn(run().seed);
    run().imitation.show(drawn);
    return drawn.contains(Difference.SESSIONS_END_EARLY);
  }

  /** Shows only these differences, for a scenario that counts requests or is about one of them. */
  public static void only(Difference... differences) {
    run().imitation.show(Set.of(differences));
  }

  /** Returns a revision that is at least as new as all that clients have been told so far. */
  public static long revisionSent() {
    return run().imitation.revisionSent();
  }

  private static Set<Difference> drawn(long seed) {
    SplittableRandom random = new SplittableRandom(~seed);
    Set<Difference> drawn = EnumSet.allOf(Difference.class);
    drawn.removeIf(difference -> seed == 1 || (seed != 2 && random.nextBoolean()));
    return drawn;
  }

  private static Run run() {
    return requireNonNull(RUN.get(), "not in a scenario");
  }
}
