package io.cornerstone.cli.server;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.ExitCode;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.cli.flags.OneLine;
import io.cornerstone.cli.log.ProcessLog;
import io.cornerstone.cli.settings.AccessSettings;
import io.cornerstone.cli.settings.ClusterFlags;
import io.cornerstone.cli.settings.Features;
import io.cornerstone.cli.settings.JoinSettings;
import io.cornerstone.cli.settings.TlsWarnings;
import io.cornerstone.cli.systemd.Systemd;
import io.cornerstone.cli.v2.V2Api;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.library.LibraryCheck;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.ServerStartException;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs one member for the lifetime of the process. On {@code SIGTERM} and {@code SIGINT} the JVM
 * runs the shutdown hook, which closes the member and then halts the JVM: many supervisors would
 * treat the JVM's own exit codes for signals (143 and 130) as a crash.
 */
final class ProcessRun {
  private static final Log log = Log.of(ProcessRun.class);

  /** Delays housekeeping, so that it does not slow the start and short-lived processes skip it. */
  private static final Duration HOUSEKEEPING_DELAY = Duration.ofSeconds(10);

  private static final Duration PORTS_FREE_MAX = Duration.ofSeconds(3);

  private final PrintStream err;
  private final Optional<SharedArchive> archive = SharedArchive.wanted();
  private final ScheduledExecutorService housekeeping =
      Executors.newSingleThreadScheduledExecutor(ProcessRun::daemon);
  private volatile @Nullable EmbeddedServer server;
  private volatile @Nullable ClusterInstance instance;
  private volatile int exitCode = ExitCode.OK;

  ProcessRun(PrintStream err) {
    this.err = err;
  }

  /** Starts the member and waits until it has stopped; returns the exit code. */
  int run(ServerConfig config, FlagValues values) {
    ProcessLog.writeInBackground();
    System.setProperty("cornerstone.internal.logDetails", "true"); // The server's log reads it.
    for (String warning : values.warnings()) {
      log.warn(warning);
    }
    for (String warning : Features.warnings(values)) {
      log.warn(warning);
    }
    for (String warning : AccessSettings.warnings(values)) {
      log.warn(warning);
    }
    for (String warning : TlsWarnings.ofMember(values)) {
      log.warn(warning);
    }
    final Optional<String> problem = LibraryCheck.problem(); // Discovery needs the libraries too.
    if (problem.isPresent()) {
      return fail(problem.get());
    }
    Runtime.getRuntime()
        .addShutdownHook(Executors.defaultThreadFactory().newThread(this::closeAndHalt));
    if (JoinSettings.isOn(values)) {
      return runInstance(config, values);
    }
    EmbeddedServer started = start(config, values);
    if (started == null) {
      return exitCode;
    }
    server = started;
    started.ready().thenRun(() -> announce(started));
    try {
      started.stopped().join();
    } catch (CompletionException e) {
      return fail("member " + started.name() + " stopped: " + OneLine.of(causeOf(e)));
    }
    return exitCode;
  }

  /** Returns if the instance cannot start or cannot go on, or the shutdown hook has closed it. */
  private int runInstance(ServerConfig config, FlagValues values) {
    try {
      JoinConfig join = JoinSettings.of(values);
      ClusterInstance started = afterPredecessor(config, () -> ClusterInstance.start(join, config));
      instance = started;
      started.ready().thenRun(() -> announce(join));
      started.stopped().join();
    } catch (BadUsageException | ServerStartException e) {
      return fail(OneLine.of(e));
    } catch (CompletionException e) {
      return fail("the instance cannot go on: " + OneLine.of(causeOf(e)));
    }
    return exitCode;
  }

  private @Nullable EmbeddedServer start(ServerConfig configured, FlagValues values) {
    try {
      ServerConfig config = Bootstrap.complete(configured, values);
      return afterPredecessor(config, () -> startServer(config, values));
    } catch (ServerStartException e) {
      fail(OneLine.of(e));
    } catch (RuntimeException e) {
      // Unexpected, hence a bug: log the stack trace.
      log.error("start failed", e);
      fail("start failed: " + OneLine.of(e));
    }
    return null;
  }

  /**
   * Retries for up to {@link #PORTS_FREE_MAX}: an exiting process releases its ports after its
   * directory lock.
   */
  private static <T> T afterPredecessor(ServerConfig config, Supplier<T> start) {
    if (!config.storage().dataDir().map(Predecessor::awaitEnd).orElse(false)) {
      return start.get();
    }
    final Future<?> deadline = Predecessor.deadline(PORTS_FREE_MAX);
    while (true) {
      try {
        return start.get();
      } catch (ServerStartException e) {
        if (deadline.isDone()) {
          throw e;
        }
        Predecessor.pause();
      }
    }
  }

  static EmbeddedServer startServer(ServerConfig config, FlagValues values) {
    return values.get(ClusterFlags.ENABLE_V2) ? V2Api.start(config) : EmbeddedServer.start(config);
  }

  /** Logs at any log level, since supervisors and test harnesses wait for this line. */
  private void announce(EmbeddedServer ready) {
    final Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("urls", ready.clientUrls());
    fields.put("name", ready.name());
    fields.put("member", Long.toHexString(ready.memberId()));
    fields.put("cluster", Long.toHexString(ready.clusterId()));
    ProcessLog.always("ready to serve client requests", fields);
    Systemd.notifyReady();
    final String traffic = ready.httpUrls().isEmpty() ? "grpc+http" : "grpc";
    ready.clientUrls().forEach(url -> reportTraffic(traffic, url));
    ready.httpUrls().forEach(url -> reportTraffic("http", url));
    scheduleHousekeeping();
  }

  private void announce(JoinConfig join) {
    ProcessLog.always("instance is ready", Map.of("addresses", join.addresses()));
    Systemd.notifyReady();
    scheduleHousekeeping();
  }

  private void scheduleHousekeeping() {
    housekeeping.schedule(
        JvmDefaults::returnUnusedHeap, HOUSEKEEPING_DELAY.toMillis(), TimeUnit.MILLISECONDS);
    archive.ifPresent(wanted ->
        housekeeping.schedule(
            wanted::makeQuietly, HOUSEKEEPING_DELAY.toMillis(), TimeUnit.MILLISECONDS));
  }

  private static void reportTraffic(String traffic, URI url) {
    if ("https".equals(url.getScheme())) {
      log.info(
          "serving client traffic securely: traffic={} address={}", traffic, url.getAuthority());
    } else {
      log.info(
          "serving client traffic insecurely; this is strongly discouraged!:"
              + " traffic={} address={}",
          traffic,
          url.getPort() < 0 ? url : url.getAuthority());
    }
  }

  private static Thread daemon(Runnable task) {
    final Thread thread = Executors.defaultThreadFactory().newThread(task);
    thread.setName("housekeeping");
    thread.setDaemon(true);
    return thread;
  }

  private int fail(String line) {
    exitCode = ExitCode.FAILED;
    ProcessLog.finish(); // Flushes the log, so that the reason is the last line.
    err.println("cornerstone-server: " + line);
    return exitCode;
  }

  private static Throwable causeOf(CompletionException e) {
    Throwable cause = e.getCause();
    return cause == null ? e : cause;
  }

  /**
   * The shutdown hook. Does not close a member that is still starting: its files are consistent at
   * any time.
   */
  private void closeAndHalt() {
    EmbeddedServer running = server;
    ClusterInstance joined = instance;
    archive.ifPresent(SharedArchive::cancel);
    try {
      if (running != null) {
        log.info("shutting down: name={}", running.name());
        running.close();
        log.info("member closed: name={}", running.name());
      } else if (joined != null) {
        log.info("leaving the cluster");
        joined.close();
        log.info("instance closed");
      }
    } catch (RuntimeException e) {
      log.error("close failed", e);
      exitCode = ExitCode.FAILED;
    } finally {
      ProcessLog.finish();
      System.out.flush();
      err.flush();
      Runtime.getRuntime().halt(exitCode);
    }
  }
}
