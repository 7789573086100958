package io.cornerstone.cli.ctl.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Ends a process together with its descendants. */
final class ProcessTree {
  private static final Duration KILL_TIME = Duration.ofSeconds(1);
  private static final long LOOK_MILLIS = 20;

  private ProcessTree() {}

  /**
   * Sends SIGTERM to all, and SIGKILL to those that are left after {@code grace}.
   *
   * @return the processes that still run, such as those of another user
   */
  static List<ProcessHandle> terminate(ProcessHandle root, Duration grace)
      throws InterruptedException {
    // The list comes first, because a process whose parent has ended is no longer a descendant.
    List<ProcessHandle> all = withDescendants(List.of(root));
    all.forEach(ProcessHandle::destroy);
    List<ProcessHandle> left = withDescendants(awaitEnd(all, grace));
    left.forEach(ProcessHandle::destroyForcibly);
    return awaitEnd(left, KILL_TIME);
  }

  /** Parents come first. A script would otherwise see its child end, and run its next line. */
  private static List<ProcessHandle> withDescendants(List<ProcessHandle> roots) {
    return roots.stream()
        .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
        .distinct()
        .toList();
  }

  /** Returns the processes that have not ended in time. Only a parent can wait without polling. */
  private static List<ProcessHandle> awaitEnd(List<ProcessHandle> processes, Duration time)
      throws InterruptedException {
    long deadline = System.nanoTime() + time.toNanos();
    while (true) {
      List<ProcessHandle> running =
          processes.stream().filter(one -> one.isAlive() && !isZombie(one)).toList();
      if (running.isEmpty() || System.nanoTime() - deadline >= 0) {
        return running;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  /** In a container without an init process, an orphan that has ended counts as alive for ever. */
  private static boolean isZombie(ProcessHandle process) {
    try {
      Path file = Path.of("/proc", Long.toString(process.pid()), "status");
      List<String> status = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
      // The state is that of the first thread, which may end before the others.
      return status.contains("State:\tZ (zombie)") && status.contains("Threads:\t1");
    } catch (IOException e) {
      return false; // This is not Linux, or the process has just gone.
    }
  }
}
