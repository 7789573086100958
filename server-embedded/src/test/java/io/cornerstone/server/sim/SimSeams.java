package io.cornerstone.server.sim;

import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.server.member.MemberSeams;
import io.cornerstone.testkit.simulation.internal.env.SimClock;
import io.cornerstone.testkit.simulation.internal.env.SimDisk;
import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import java.util.Random;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Creates members' environments for tests that simulate only some parts. */
public final class SimSeams {
  private SimSeams() {}

  /** For tests that use only the disk: time stands still and no task runs. */
  public static MemberSeams timeless(SimDisk disk) {
    return of(new SimEvents(), new Random(TestSeeds.vary(1)), disk, failure -> {});
  }

  /** An environment whose clock has no drift. */
  static MemberSeams of(
      SimEvents events, RandomGenerator random, SimDisk disk, Consumer<Throwable> onUncaught) {
    final SimClock clock = new SimClock(events, 0, 1);
    return new MemberSeams(
        clock, new SimScheduler(events, random, clock, () -> {}, onUncaught), random, disk);
  }
}
