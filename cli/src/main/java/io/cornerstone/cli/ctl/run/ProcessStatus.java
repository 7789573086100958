package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What Linux tells about a process. It is empty on other systems, and once the process is gone. */
record ProcessStatus(List<String> lines) {
  private static final int SIGTERM = 15;
  private static final String SLEEPS = "voluntary_ctxt_switches";

  static ProcessStatus of(ProcessHandle process) {
    try {
      Path file = Path.of("/proc", Long.toString(process.pid()), "status");
      return new ProcessStatus(Files.readAllLines(file, ISO_8859_1));
    } catch (IOException e) {
      return new ProcessStatus(List.of());
    }
  }

  /** A process that has ended counts as alive until its parent collects it, which may be never. */
  static boolean isRunning(ProcessHandle process) {
    return process.isAlive() && !of(process).isZombie();
  }

  private boolean isZombie() {
    // The state is that of the first thread, which may end before the others.
    return lines.contains("State:\tZ (zombie)") && lines.contains("Threads:\t1");
  }

  /** Returns whether the process has a handler for SIGTERM, or ignores it. */
  boolean outlivesSigterm() {
    return Stream.of("SigCgt", "SigIgn")
        .flatMap(name -> field(name).stream())
        .anyMatch(signals -> new BigInteger(signals, 16).testBit(SIGTERM - 1));
  }

  /** Returns whether the process has slept without a break since an earlier status. */
  boolean hasSleptSince(ProcessStatus earlier) {
    return isAsleep() && earlier.isAsleep() && field(SLEEPS).equals(earlier.field(SLEEPS));
  }

  private boolean isAsleep() {
    return lines.contains("State:\tS (sleeping)");
  }

  private Optional<String> field(String name) {
    String start = name + ":\t";
    return lines.stream()
        .filter(line -> line.startsWith(start))
        .map(line -> line.substring(start.length()))
        .findFirst();
  }
}
