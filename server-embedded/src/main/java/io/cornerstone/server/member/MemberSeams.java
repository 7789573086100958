package io.cornerstone.server.member;

import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.Meter;
import io.cornerstone.server.env.Scheduler;
import io.cornerstone.server.token.NoTokens;
import io.cornerstone.server.token.Tokens;
import io.cornerstone.server.version.Program;
import java.util.random.RandomGenerator;

/**
 * Access of a member to time, threads, randomness, files, metrics and tokens.
 *
 * @param clock for timeouts and measurements
 * @param lifetimes measures the lifetimes of leases and the age of the history; a test can move it
 *     ahead without causing timeouts
 * @param random used by the raft thread, and before the member starts
 * @param tokens of logged-in users
 * @param program the version that the member runs
 */
public record MemberSeams(
    Clock clock,
    Clock lifetimes,
    Scheduler scheduler,
    RandomGenerator random,
    Disk disk,
    Meter meter,
    Tokens tokens,
    Program program) {
  /** Creates seams for the version of this program. */
  public MemberSeams(
      Clock clock,
      Clock lifetimes,
      Scheduler scheduler,
      RandomGenerator random,
      Disk disk,
      Meter meter,
      Tokens tokens) {
    this(clock, lifetimes, scheduler, random, disk, meter, tokens, Program.CURRENT);
  }

  /** Creates seams with one clock, without metrics and tokens. */
  public MemberSeams(Clock clock, Scheduler scheduler, RandomGenerator random, Disk disk) {
    this(clock, clock, scheduler, random, disk, Meter.NONE, new NoTokens());
  }
}
