package io.cornerstone.cli.ctl.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the processes that read the output of a command, such as the {@code tee} of its log. */
final class OutputReaders {
  private static final int INPUT = 0;
  private static final int OUTPUT = 1;
  private static final int ERROR = 2;

  private OutputReaders() {}

  /**
   * Returns the candidates whose standard input is the pipe of the command's output or error. The
   * result is empty without {@code /proc}.
   */
  static List<ProcessHandle> among(List<ProcessHandle> candidates, ProcessHandle command) {
    List<Path> outputs =
        Stream.of(OUTPUT, ERROR).flatMap(number -> target(command, number).stream()).toList();
    return candidates.stream()
        .filter(one -> !one.equals(command))
        .filter(one -> target(one, INPUT).filter(outputs::contains).isPresent())
        .filter(OutputReaders::readsPipe)
        .toList();
  }

  private static Optional<Path> target(ProcessHandle process, int descriptor) {
    try {
      return Optional.of(Files.readSymbolicLink(link(process, descriptor)));
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty(); // This is not Linux, or the process is gone or another user's.
    }
  }

  /**
   * A terminal or {@code /dev/null} is often the input of one process and the output of another.
   */
  private static boolean readsPipe(ProcessHandle process) {
    try {
      return Console.fileType(link(process, INPUT)) == Console.PIPE;
    } catch (IOException e) {
      return false; // The process has just gone.
    }
  }

  private static Path link(ProcessHandle process, int descriptor) {
    return Path.of("/proc", Long.toString(process.pid()), "fd", Integer.toString(descriptor));
  }
}
