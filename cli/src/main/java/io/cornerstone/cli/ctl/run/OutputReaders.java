package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The processes that read the output of a command, such as the {@code tee} of its log.
 *
 * <p>This keeps their pipes open until it is closed. A reader would otherwise take the death of the
 * command for the regular end of its input, and could publish half of a dump.
 */
final class OutputReaders implements AutoCloseable {
  private static final int INPUT = 0;
  private static final int OUTPUT = 1;
  private static final int ERROR = 2;

  private final Map<ProcessHandle, FileChannel> pipes = new LinkedHashMap<>();

  private OutputReaders() {}

  /**
   * Finds the candidates whose standard input is the pipe of the command's output or error. There
   * are none without {@code /proc}.
   */
  static OutputReaders among(List<ProcessHandle> candidates, ProcessHandle command) {
    List<Path> outputs =
        Stream.of(OUTPUT, ERROR).flatMap(number -> target(command, number).stream()).toList();
    OutputReaders readers = new OutputReaders();
    candidates.stream()
        .filter(one -> !one.equals(command))
        .filter(one -> target(one, INPUT).filter(outputs::contains).isPresent())
        .filter(OutputReaders::readsPipe)
        .forEach(readers::add);
    return readers;
  }

  private void add(ProcessHandle reader) {
    try {
      // Opening it only for writing would block if the reader has just gone.
      pipes.put(reader, FileChannel.open(link(reader, INPUT), READ, WRITE));
    } catch (IOException e) {
      // The process has just gone, or the pipe is another user's.
    }
  }

  List<ProcessHandle> processes() {
    return List.copyOf(pipes.keySet());
  }

  /**
   * Returns whether a process sleeps until a child ends, and has no children but these readers. A
   * trap that calls {@code wait} cannot go on then.
   */
  boolean areAwaitedBy(ProcessHandle process) {
    try {
      Optional<String> sleeps = ProcessStatus.of(process).sleepCount();
      List<ProcessHandle> children = process.children().filter(ProcessStatus::isRunning).toList();
      String place = Files.readString(file(process, "wchan"), ISO_8859_1);
      boolean waitsForChild = place.contains("do_wait") || place.contains("sigsuspend");
      boolean hasSleptThroughout = sleeps.equals(ProcessStatus.of(process).sleepCount());
      return waitsForChild
          && hasSleptThroughout
          && !children.isEmpty()
          && pipes.keySet().containsAll(children);
    } catch (IOException e) {
      return false; // The system does not tell, or the process has just gone.
    }
  }

  /** Lets the readers see the end of their input. */
  @Override
  public void close() {
    for (FileChannel pipe : pipes.values()) {
      try {
        pipe.close();
      } catch (IOException e) {
        // Nothing was written, and the descriptor is free anyway.
      }
    }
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
    return file(process, "fd/" + descriptor);
  }

  private static Path file(ProcessHandle process, String name) {
    return Path.of("/proc", Long.toString(process.pid()), name);
  }
}
