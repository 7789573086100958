package io.cornerstone.it.process;

import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.File;
import java.util.Arrays;

/** Starts a member that may need a snapshot of gigabytes, and waits while it makes progress. */
final class CatchUp {
  private final ServerProcess member;
  private final int earlierOutput;
  private long largest;

  private CatchUp(ServerProcess member) {
    this.member = member;
    this.earlierOutput = member.output().length();
  }

  static CatchUp launch(ServerProcess member) {
    CatchUp start = new CatchUp(member);
    member.launch();
    return start;
  }

  /** Fails if the member exits, or makes no progress for {@link ServerProcess#PATIENCE}. */
  void await() {
    while (!hasEnded()) {
      Until.holds(
          member.name() + " makes progress",
          ServerProcess.PATIENCE,
          () -> hasEnded() || hasGrown(),
          () -> member.output().substring(earlierOutput));
      Until.pause();
    }
    member.awaitReady();
  }

  private boolean hasEnded() {
    return !member.isAlive() || member.output().indexOf("ready to serve", earlierOutput) >= 0;
  }

  /**
   * A snapshot grows in the data directory, first as a file and then as a second store. Only a new
   * maximum of the size counts, so a transfer that keeps failing is no progress.
   */
  private boolean hasGrown() {
    long before = largest;
    largest = Math.max(largest, bytes(member.dataDir().toFile()));
    return largest > before;
  }

  /** A file that the member deletes meanwhile counts as empty. */
  private static long bytes(File file) {
    File[] children = file.listFiles();
    return children == null
        ? file.length()
        : Arrays.stream(children).mapToLong(CatchUp::bytes).sum();
  }
}
