package io.cornerstone.testkit.cluster.process;

import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.host.ChildProcesses;
import io.cornerstone.testkit.host.HostSystem;
import io.cornerstone.testkit.host.MemberAddress;
import io.cornerstone.testkit.host.ServerFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A member that runs as a separate process, on loopback ports and with a temporary directory. Its
 * output goes to a file; error messages contain the last lines.
 *
 * <p>Not thread-safe. If a method is interrupted while it waits, it restores the interrupt flag and
 * throws {@link IllegalStateException}. {@link #close} kills the process and deletes the directory.
 */
public final class ServerProcess implements AutoCloseable {
  /** Maximum time until a member serves clients, and until it exits after a signal. */
  public static final Duration PATIENCE = Duration.ofSeconds(60);

  static final int PORT_TRIES = 3;

  private static final Pattern READY =
      Pattern.compile("ready to serve (insecure )?client requests");
  private static final Pattern ACTIVE = Pattern.compile("State:\\s+[RSD]");
  private static final long POLL_MILLIS = 20;
  private static final long KILL_SECONDS = 10;
  private static final int FAILURE_LINES = 40;

  private final HostSystem system;
  private final ServerBinary binary;
  private final MemberAddress address;
  private final ServerFiles files;
  private final List<String> flags;
  private @Nullable Process process;
  private long outputStart; // Offset in the file at which the output of the running process begins.

  public ServerProcess(
      ServerBinary binary, MemberAddress address, String initialCluster, List<String> flags) {
    this(HostSystem.CURRENT, binary, address, initialCluster, flags);
  }

  public ServerProcess(
      HostSystem system,
      ServerBinary binary,
      MemberAddress address,
      String initialCluster,
      List<String> flags) {
    this.system = system;
    this.binary = binary;
    this.address = address;
    this.files = ServerFiles.create(address.name());
    this.flags = address.flags(files.dataDir(), initialCluster);
    this.flags.addAll(flags);
  }

  /**
   * Starts a single-member cluster and waits until it serves clients.
   *
   * @param flags additional flags; they override those for ports, directory and cluster
   * @throws IllegalStateException if it does not serve clients within {@link #PATIENCE}
   */
  public static ServerProcess start(ServerBinary binary, String... flags) {
    for (int tries = 1; ; tries++) {
      MemberAddress address = MemberAddress.free("default");
      ServerProcess server = new ServerProcess(binary, address, address.founding(), List.of(flags));
      try {
        server.launch();
        server.awaitReady();
        return server;
      } catch (IllegalStateException e) {
        server.close();
        if (tries == PORT_TRIES || !isPortInUse(e)) {
          throw e;
        }
      }
    }
  }

  /** Returns whether a start failed because another process has taken the port in the meantime. */
  public static boolean isPortInUse(IllegalStateException failure) {
    String message = String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT);
    return message.contains("address already in use")
        || message.contains("only one usage of each socket address"); // etcd on Windows.
  }

  /** Returns the URL of a member, which is {@code https} with TLS. */
  static String url(ServerBinary binary, String plain) {
    return binary.hasTls() ? MemberAddress.encrypted(plain) : plain;
  }

  public String name() {
    return address.name();
  }

  /** Returns the URL that the member advertises to clients. */
  public String clientFrontUrl() {
    return url(binary, address.clientFrontUrl());
  }

  /** Returns the URL that the member advertises to the other members. */
  public String peerFrontUrl() {
    return url(binary, address.peerFrontUrl());
  }

  /** Returns the client URL, whether the process is running or not. */
  public URI clientUrl() {
    return URI.create(url(binary, address.clientUrl()));
  }

  /** Returns the flags of every start. */
  public List<String> flags() {
    return List.copyOf(flags);
  }

  /** Returns the data directory, {@code --data-dir}. */
  public Path dataDir() {
    return files.dataDir();
  }

  /** Returns the output of all processes of this member so far; both streams. */
  public String output() {
    return files.outputFrom(0);
  }

  public List<String> lastOutput(int lines) {
    return files.tail(lines);
  }

  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Returns the process id. @throws IllegalStateException if it was never started */
  public long pid() {
    return running().pid();
  }

  /** Starts the process with the same directory and flags as before, without waiting for it. */
  public void launch() {
    launch(flags);
  }

  private void launch(List<String> flagsNow) {
    if (isAlive()) {
      throw new IllegalStateException(name() + " is already running");
    }
    outputStart = files.outputSize();
    ProcessBuilder builder =
        new ProcessBuilder(withAbsoluteProgram(binary.with(flagsNow)))
            .directory(files.directory().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(files.outputFile().toFile()));
    // The environment of the test run must not configure the server.
    builder
        .environment()
        .keySet()
        .removeIf(key -> key.startsWith("ETCD_") && !key.equals("ETCD_UNSUPPORTED_ARCH"));
    try {
      process = ChildProcesses.OF_JVM.start(builder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A name without a directory stays, since the system searches the PATH for it. */
  private static List<String> withAbsoluteProgram(List<String> command) {
    List<String> result = new ArrayList<>(command);
    Path program = Path.of(command.get(0));
    if (program.getParent() != null) {
      result.set(0, program.toAbsolutePath().toString());
    }
    return result;
  }

  /**
   * Waits until the member logs that it serves clients and its port is open.
   *
   * @throws IllegalStateException if the process exits, or does not serve clients within {@link
   *     #PATIENCE}
   */
  public void awaitReady() {
    for (long waited = 0; waited < PATIENCE.toMillis(); waited += POLL_MILLIS) {
      if (READY.matcher(files.outputFrom(outputStart)).find() && isPortOpen()) {
        return;
      }
      if (awaitExit(running(), POLL_MILLIS)) {
        throw failure("exited with code " + running().exitValue() + " before it served clients");
      }
    }
    throw failure("does not serve clients after " + PATIENCE.toSeconds() + " s");
  }

  /** Starts the process again after it has exited, and waits until it serves clients. */
  public void restart() {
    launch();
    awaitReady();
  }

  /** Like {@link #restart}, with additional flags for this start only. */
  public void restartWith(String... more) {
    List<String> all = new ArrayList<>(flags);
    all.addAll(List.of(more));
    launch(all);
    awaitReady();
  }

  /** Kills the process (SIGKILL) and waits for its exit. Does nothing if it has exited. */
  public void kill() {
    Process current = process;
    if (current == null) {
      return;
    }
    current.destroyForcibly();
    if (!awaitEnd(current)) {
      throw failure("is still running " + KILL_SECONDS + " s after SIGKILL");
    }
    ChildProcesses.OF_JVM.remove(current);
  }

  /**
   * Waits through interrupts. A cancelled test must still kill all members, and no member may stay
   * suspended without being known as such.
   */
  private static boolean awaitEnd(Process ending) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(KILL_SECONDS);
    boolean isInterrupted = false;
    try {
      while (true) {
        try {
          return ending.waitFor(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Sends SIGTERM and waits for the exit. Windows has no such signal: there it is like {@link
   * #kill}.
   *
   * @return the exit code
   */
  public int stop() {
    if (!system.hasSignals()) {
      kill();
      return running().exitValue();
    }
    return signalAndAwaitExit("TERM");
  }

  /**
   * Sends SIGINT, like ctrl-C, and waits for the exit.
   *
   * @return the exit code
   * @throws UnsupportedOperationException on Windows
   */
  public int interrupt() {
    return signalAndAwaitExit("INT");
  }

  /** Waits until the process exits by itself. @return the exit code */
  public int awaitExit() {
    Process current = running();
    if (!awaitExit(current, PATIENCE.toMillis())) {
      throw failure("is still running after " + PATIENCE.toSeconds() + " s");
    }
    ChildProcesses.OF_JVM.remove(current);
    return current.exitValue();
  }

  /**
   * Suspends the process (SIGSTOP): it stops responding, but its connections stay open.
   *
   * @throws UnsupportedOperationException on Windows
   */
  public void pause() {
    signal("STOP");
    // The other threads run on until the main thread has handled the signal.
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(KILL_SECONDS);
    while (isMainThreadActive() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  private boolean isMainThreadActive() {
    try {
      return ACTIVE.matcher(Files.readString(Path.of("/proc/" + pid() + "/status"))).find();
    } catch (IOException e) {
      return false; // The process has ended, or the system is not Linux.
    }
  }

  /** Resumes the process after {@link #pause} (SIGCONT). */
  public void resume() {
    if (system.hasSignals()) { // Otherwise it cannot be suspended.
      signal("CONT");
    }
  }

  /** Kills the process and deletes its directory. Idempotent. */
  @Override
  public void close() {
    kill();
    files.delete();
  }

  private int signalAndAwaitExit(String signal) {
    signal(signal);
    return awaitExit();
  }

  private void signal(String signal) {
    try {
      Process kill = new ProcessBuilder(system.signalCommand(signal, pid())).inheritIO().start();
      if (!awaitEnd(kill) || kill.exitValue() != 0) {
        throw failure("could not be sent SIG" + signal);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Process running() {
    if (process == null) {
      throw new IllegalStateException(name() + " was never started");
    }
    return process;
  }

  /** Returns whether the client port accepts connections; the member may not respond yet. */
  public boolean isPortOpen() {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), clientUrl().getPort())) {
      return socket.isConnected();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean awaitExit(Process process, long millis) {
    try {
      return process.waitFor(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }

  private IllegalStateException failure(String what) {
    return new IllegalStateException(
        "%s member %s %s; its last output:%n%s"
            .formatted(binary.label(), name(), what, String.join("\n", files.tail(FAILURE_LINES))));
  }
}
