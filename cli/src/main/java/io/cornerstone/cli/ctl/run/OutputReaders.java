package io.cornerstone.cli.ctl.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.function.Predicate.not;

import java.io.IOException;
import java.io.UncheckedIOException;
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
   * are none without {@code /proc}. There are also none unless all of them can be spared.
   */
  static OutputReaders among(List<ProcessHandle> candidates, ProcessHandle command) {
    List<ProcessHandle> found = readersOf(List.of(command), candidates);
    OutputReaders readers = new OutputReaders();
    if (canSpare(ProcessTree.withDescendants(found), candidates)) {
      found.forEach(readers::add);
    }
    return readers;
  }

  private static boolean canSpare(List<ProcessHandle> readers, List<ProcessHandle> candidates) {
    // Nothing tells whether such a process needs the end of its input to stop, or must not see it.
    boolean outlivesSignal =
        readers.stream().anyMatch(one -> ProcessStatus.of(one).outlivesSigterm());
    // A later stage that is not spared would break the pipeline, or wait in vain for its end.
    boolean feedsOthers = !readersOf(readers, candidates).isEmpty();
    return !outlivesSignal && !feedsOthers;
  }

  /** Returns the other candidates that read the output or error of these writers from a pipe. */
  private static List<ProcessHandle> readersOf(
      List<ProcessHandle> writers, List<ProcessHandle> candidates) {
    List<Path> outputs =
        writers.stream()
            .flatMap(one -> Stream.of(link(one, OUTPUT), link(one, ERROR)))
            .flatMap(link -> target(link).stream())
            .toList();
    return candidates.stream()
        .filter(not(writers::contains))
        .filter(one -> target(link(one, INPUT)).filter(outputs::contains).isPresent())
        .filter(OutputReaders::readsPipe)
        .toList();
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
   * Returns whether a process or one of its descendants may still write to these readers. It cannot
   * if it has closed their pipes, or if it waits for the end of the readers.
   */
  boolean areNeededBy(ProcessHandle process) {
    try {
      ProcessStatus before = ProcessStatus.of(process);
      List<ProcessHandle> children = process.children().filter(ProcessStatus::isRunning).toList();
      List<ProcessHandle> others = children.stream().filter(not(pipes::containsKey)).toList();
      boolean awaitsReaders = !children.isEmpty() && others.isEmpty() && awaitsChild(process);
      boolean canWrite = !awaitsReaders && hasPipeOpen(process);
      // A process that has run meanwhile may have moved a descriptor, or started a child.
      boolean hasRun = !ProcessStatus.of(process).hasSleptSince(before);
      return canWrite || hasRun || others.stream().anyMatch(this::areNeededBy);
    } catch (IOException | UncheckedIOException e) {
      return true; // The system does not tell, or the process has just gone.
    }
  }

  private static boolean awaitsChild(ProcessHandle process) throws IOException {
    String place = Files.readString(file(process, "wchan"), ISO_8859_1);
    return place.contains("do_wait") || place.contains("sigsuspend");
  }

  private boolean hasPipeOpen(ProcessHandle process) throws IOException {
    List<Path> inputs =
        pipes.keySet().stream().flatMap(reader -> target(link(reader, INPUT)).stream()).toList();
    try (Stream<Path> links = Files.list(file(process, "fd"))) {
      return links.flatMap(link -> target(link).stream()).anyMatch(inputs::contains);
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

  private static Optional<Path> target(Path link) {
    try {
      return Optional.of(Files.readSymbolicLink(link));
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
