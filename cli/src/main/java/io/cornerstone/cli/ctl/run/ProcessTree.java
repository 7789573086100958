package io.cornerstone.cli.ctl.run;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Ends a process together with its descendants. */
final class ProcessTree {
  private static final Duration KILL_TIME = Duration.ofSeconds(1);
  private static final long LOOK_MILLIS = 20;

  private ProcessTree() {}

  /**
   * Sends SIGTERM to all, and SIGKILL to those that are left after {@code grace}.
   *
   * <p>A script that cleans up would die of SIGPIPE without its {@link OutputReaders}. So these and
   * their descendants get SIGTERM only when the others no longer need them, or as soon as {@code
   * isUrgent} holds.
   *
   * @return the processes that still run, such as those of another user
   */
  static List<ProcessHandle> terminate(ProcessHandle root, Duration grace, BooleanSupplier isUrgent)
      throws InterruptedException {
    // The list comes first, because a process whose parent has ended is no longer a descendant.
    List<ProcessHandle> all = withDescendants(List.of(root));
    try (OutputReaders readers =
        OutputReaders.among(isUrgent.getAsBoolean() ? List.of() : all, root)) {
      List<ProcessHandle> spared = withDescendants(readers.processes());
      List<ProcessHandle> others = all.stream().filter(one -> !spared.contains(one)).toList();
      others.forEach(ProcessHandle::destroy);
      BooleanSupplier isGraceOver = after(grace);

      awaitEnd(
          others,
          () ->
              spared.isEmpty()
                  || isUrgent.getAsBoolean()
                  || isGraceOver.getAsBoolean()
                  || running(others).stream().noneMatch(readers::areNeededBy));
      List<ProcessHandle> late = withDescendants(running(spared));
      if (!isGraceOver.getAsBoolean()) {
        late.forEach(ProcessHandle::destroy);
      }

      List<ProcessHandle> known = Stream.concat(others.stream(), late.stream()).toList();
      List<ProcessHandle> left = withDescendants(awaitEnd(known, isGraceOver));
      left.forEach(ProcessHandle::destroyForcibly);
      return awaitEnd(left, after(KILL_TIME));
    }
  }

  /** Parents come first. A script would otherwise see its child end, and run its next line. */
  static List<ProcessHandle> withDescendants(List<ProcessHandle> roots) {
    return roots.stream()
        .flatMap(root -> Stream.concat(Stream.of(root), root.descendants()))
        .distinct()
        .toList();
  }

  /** Returns the processes that have not ended in time. Only a parent can wait without polling. */
  private static List<ProcessHandle> awaitEnd(List<ProcessHandle> processes, BooleanSupplier isOver)
      throws InterruptedException {
    while (true) {
      List<ProcessHandle> running = running(processes);
      if (running.isEmpty() || isOver.getAsBoolean()) {
        return running;
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
  }

  private static BooleanSupplier after(Duration time) {
    long deadline = System.nanoTime() + time.toNanos();
    return () -> System.nanoTime() - deadline >= 0;
  }

  private static List<ProcessHandle> running(List<ProcessHandle> processes) {
    return processes.stream().filter(ProcessStatus::isRunning).toList();
  }
}
