package io.cornerstone.it.instance;

import com.google.common.util.concurrent.Uninterruptibles;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.StorageConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Takes a lock that all workers share, again and again, with one session of the coordinator's
 * default TTL. It reports each hold, and the loss of the session.
 */
final class SessionWork implements AutoCloseable {
  static final String HELD = "the lock is held";
  static final String LOST = "the session has ended";
  static final Duration TTL = Duration.ofSeconds(10);

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Session session;
  private final Consumer<String> report;
  private final Thread thread = new Thread(this::run, "session-work");
  private volatile boolean isClosing;

  SessionWork(Client client, Consumer<String> report) {
    this.session = Session.open(client, TTL).join();
    this.report = report;
    var _ = session.lost().thenRun(() -> report.accept(LOST));
    thread.start();
  }

  /** Runs in an application with an instance. Takes its address, its directory and the seeds. */
  public static void main(String[] arguments) {
    String at = "http://" + arguments[0];
    ServerConfig server =
        ServerConfig.DEFAULT
            .withStorage(StorageConfig.DEFAULT.withDataDir(Path.of(arguments[1])))
            .withListeners(
                ListenerConfig.DEFAULT
                    .withPeerUrls(List.of(URI.create(at + ":2380")))
                    .withMetricsUrls(List.of(URI.create(at + ":2381"))));
    ClusterInstance instance =
        ClusterInstance.start(JoinConfig.of(arguments[2].split(",")), server);
    instance.ready().join();
    var _ = new SessionWork(instance.newClient(), System.out::println);
  }

  private void run() {
    Mutex mutex = new Mutex(session, "lock");
    while (!isClosing) {
      try (Hold hold = mutex.acquire(PATIENCE).join()) {
        report.accept(HELD);
      } catch (CompletionException e) {
        report.accept("failed: " + e.getCause());
      }
      Uninterruptibles.sleepUninterruptibly(PAUSE);
    }
  }

  @Override
  public void close() {
    isClosing = true;
    session.detach();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
