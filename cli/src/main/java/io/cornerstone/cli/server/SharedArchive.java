package io.cornerstone.cli.server;

import com.sun.management.OperatingSystemMXBean;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The class-data archive, which shortens later starts. It is an ahead-of-time cache of the JVM, so
 * it also contains profiles for the compiler. If there is none, the launcher passes the path at
 * which to create it, and a {@link Rehearsal} in a child process does so. A lock file lets only one
 * of several processes create it. The archive is written under a temporary name, so that no process
 * opens a partial one. Failure to create it is not an error.
 */
final class SharedArchive {
  private static final Log log = Log.of(SharedArchive.class);
  private static final String KEY = "cornerstone.archive";
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration LOCK_AGE_MAX = TIMEOUT.plusMinutes(1);
  private static final Duration KEPT = Duration.ofDays(30); // For archives of older jars and JVMs.
  private static final String UNFINISHED = ".tmp";

  private static final String FINISHED = ".jsa";

  /**
   * The memory limit that leaves room for the rehearsal beside a process that only waits for it.
   */
  private static final long PREPARE_BYTES_MIN = 1L << 30;

  /** The same beside a member, whose heap may grow meanwhile. */
  private static final long BACKGROUND_BYTES_MIN = 1L << 30;

  /** By default, the rehearsal would size its heap as if it had the machine to itself. */
  private static final List<String> SMALL_JVM = List.of("-Xms16m", "-Xmx128m", "-XX:+UseSerialGC");

  /**
   * The JVM would store code for this machine's processor, and run it without a check on another
   * one (JDK-8388703). Java 25 to 28 cache these two kinds of code.
   */
  private static final List<String> NO_MACHINE_CODE =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTStubCaching");

  /** These are meant for the member, and could undo or contradict {@link #SMALL_JVM}. */
  private static final Set<String> OPTION_VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private final LongSupplier memoryBytes;
  private final Path place; // Common prefix of all file names.
  private final Path directory;
  private final Path lock;
  private final Path unfinished;
  private volatile @Nullable Process process;
  private volatile boolean isCancelled;

  /**
   * @param place path of the archive without its suffix, which contains checksum and size: the
   *     launcher recognizes a damaged archive by them
   * @param memoryBytes the memory of the machine, or the limit of the container
   */
  SharedArchive(Path place, LongSupplier memoryBytes) {
    this.memoryBytes = memoryBytes;
    this.place = place.toAbsolutePath();
    this.directory = Objects.requireNonNull(this.place.getParent(), "a directory");
    this.lock = sibling(".lock");
    this.unfinished = sibling("." + ProcessHandle.current().pid() + UNFINISHED);
  }

  private Path sibling(String ending) {
    return place.resolveSibling(place.getFileName() + ending);
  }

  /** Returns the archive that the launcher requests; empty if it exists or is disabled. */
  static Optional<SharedArchive> wanted() {
    final String place = System.getProperty(KEY);
    return place == null || place.isEmpty()
        ? Optional.empty()
        : Optional.of(new SharedArchive(Path.of(place), SharedArchive::memoryLimit));
  }

  private static long memoryLimit() {
    return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
  }

  /** The {@code prepare} command: creates the archive and prints its path. */
  static int prepare(PrintStream out, PrintStream err) {
    final Optional<SharedArchive> wanted = wanted();
    if (wanted.isEmpty()) {
      err.println("cornerstone-server: prepare can only be run by the launcher, bin/cornerstone");
      return ExitCode.USAGE;
    }
    try {
      final Optional<Path> made = wanted.get().make(List.of(), PREPARE_BYTES_MIN);
      if (made.isPresent()) {
        out.println(made.get());
        return ExitCode.OK;
      }
      err.println("cornerstone-server: another process is creating " + wanted.get().place);
    } catch (IOException e) {
      err.println("cornerstone-server: cannot create the archive: " + OneLine.of(e));
    }
    return ExitCode.FAILED;
  }

  /** Creates the archive at the lowest CPU priority; blocks until it is complete. */
  void makeQuietly() {
    try {
      make(List.of("nice", "-n", "19"), BACKGROUND_BYTES_MIN)
          .ifPresent(
              file -> log.info("created class-data archive for faster starts: file={}", file));
    } catch (IOException e) {
      log.debug("class-data archive not created: reason={}", e.toString());
    }
  }

  /** Stops the creation, since this process is about to exit. Any thread. */
  void cancel() {
    isCancelled = true;
    final Process running = process;
    if (running != null) {
      kill(running);
      tidy();
    }
  }

  /** The JVM writes an ahead-of-time cache in a child process of its own. */
  private static void kill(Process running) {
    running.descendants().forEach(ProcessHandle::destroyForcibly);
    running.destroyForcibly();
  }

  /** Returns the archive, creating it if needed; empty if another process is creating it. */
  Optional<Path> make(List<String> prefix, long memoryBytesMin) throws IOException {
    final long limit = memoryBytes.getAsLong();
    if (limit < memoryBytesMin) {
      throw new IOException(
          "it needs %d MiB of memory, and the limit is %d MiB"
              .formatted(memoryBytesMin >> 20, limit >> 20));
    }
    if (!takeLock()) {
      return Optional.empty();
    }
    try {
      final Optional<Path> found = find();
      if (found.isPresent()) {
        return found;
      }
      deleteLeftovers();
      final Process running = start(prefix);
      process = running;
      if (isCancelled || !running.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        kill(running);
        throw new IOException("the rehearsal timed out or was cancelled");
      }
      if (running.exitValue() != 0 || !Files.exists(unfinished)) {
        throw new IOException("the rehearsal ended with exit code " + running.exitValue());
      }
      return Optional.of(finish());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      tidy();
    }
  }

  /** Syncs the archive before giving it its final name. */
  private Path finish() throws IOException, InterruptedException {
    Files.setPosixFilePermissions(unfinished, PosixFilePermissions.fromString("r--r--r--"));
    try (FileChannel file = FileChannel.open(unfinished, StandardOpenOption.READ)) {
      file.force(true);
    }
    final Path archive = sibling("-" + checksumAndSize() + FINISHED);
    Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
    return archive;
  }

  /** Uses the same tool as the launcher; the JDK does not have its kind of CRC. */
  private String checksumAndSize() throws IOException, InterruptedException {
    final Process cksum =
        new ProcessBuilder("cksum")
            .redirectInput(unfinished.toFile())
            .redirectErrorStream(true)
            .start();
    final String printed;
    try (InputStream out = cksum.getInputStream()) {
      printed = new String(out.readAllBytes(), StandardCharsets.US_ASCII).strip();
    }
    if (cksum.waitFor() != 0 || !printed.matches("[0-9]+\\s+[0-9]+")) {
      throw new IOException("cksum failed: " + printed);
    }
    return printed.replaceAll("\\s+", "-");
  }

  private Optional<Path> find() throws IOException {
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(directory, place.getFileName() + "-*" + FINISHED)) {
      final Iterator<Path> each = files.iterator();
      return each.hasNext() ? Optional.of(each.next()) : Optional.empty();
    }
  }

  private Process start(List<String> prefix) throws IOException {
    final List<String> command = new ArrayList<>(prefix);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:AOTCacheOutput=" + unfinished);
    command.addAll(SMALL_JVM);
    command.addAll(NO_MACHINE_CODE);
    command.add("-Xlog:disable");
    command.addAll(List.of("-jar", System.getProperty("java.class.path"), "rehearse"));
    final ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeAll(OPTION_VARIABLES);
    return builder
        .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  private boolean takeLock() throws IOException {
    try {
      writeLock();
      return true;
    } catch (FileAlreadyExistsException e) {
      if (isHeld(lock)) {
        return false;
      }
      // Two processes can get here at the same time and both create one: wasteful, but harmless.
      Files.deleteIfExists(lock);
      writeLock();
      return true;
    }
  }

  private void writeLock() throws IOException {
    Files.writeString(
        lock,
        Long.toString(ProcessHandle.current().pid()),
        StandardOpenOption.CREATE_NEW,
        StandardOpenOption.WRITE);
  }

  /**
   * Returns whether a lock file is newer than {@link #LOCK_AGE_MAX}, and is empty or names a
   * running process. The id alone proves nothing: in a container, each start has the same one.
   */
  static boolean isHeld(Path lock) throws IOException {
    final Instant oldest = InstantSource.system().instant().minus(LOCK_AGE_MAX);
    if (Files.getLastModifiedTime(lock).toInstant().isBefore(oldest)) {
      return false;
    }
    final String text = Files.readString(lock, StandardCharsets.US_ASCII).strip();
    if (text.isEmpty()) { // The holder writes its process id after it has created the file.
      return true;
    }
    return text.matches("[0-9]{1,18}")
        && ProcessHandle.of(Long.parseLong(text)).map(ProcessHandle::isAlive).orElse(false);
  }

  private void deleteLeftovers() throws IOException {
    final Instant oldest = InstantSource.system().instant().minus(KEPT);
    final String prefix = place.getFileName() + ".";
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "cornerstone-*")) {
      for (Path file : files) {
        final String name = file.getFileName().toString();
        final boolean isLeftover = name.startsWith(prefix) && name.contains(UNFINISHED);
        final boolean isOld =
            name.endsWith(FINISHED) && Files.getLastModifiedTime(file).toInstant().isBefore(oldest);
        if (isLeftover || isOld) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  private void tidy() {
    try {
      Files.deleteIfExists(unfinished);
      Files.deleteIfExists(Path.of(unfinished + ".config")); // Input of an ahead-of-time cache.
      Files.deleteIfExists(lock);
    } catch (IOException e) {
      log.debug("cannot delete temporary files of the archive: reason={}", e.toString());
    }
  }
}
