package io.cornerstone.it.instance;

import com.google.common.util.concurrent.Uninterruptibles;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.server.ClusterInstance;
import io.cornerstone.server.JoinConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.RaftConfig;
import io.cornerstone.server.ServerConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * An application with an instance, which takes a lock again and again with one session, and counts
 * under it. It appends {@code enter TOKEN}, and then {@code exit TOKEN COUNT MILLIS}, to a journal
 * that all applications share. A lost session or lock, or any other failure, ends up there too.
 */
final class LockingApp implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final ClusterInstance instance;
  private final Client client;
  private final Path journal;
  private final Thread thread = new Thread(this::run, "locking");
  private volatile boolean isClosing;

  LockingApp(JoinConfig join, int port, Duration electionTimeout, Path journal) {
    this.journal = journal;
    this.instance =
        ClusterInstance.start(
            join,
            ServerConfig.DEFAULT
                .withListeners(
                    ListenerConfig.DEFAULT.withPeerUrls(
                        List.of(URI.create("http://127.0.0.1:" + port))))
                .withRaft(
                    RaftConfig.DEFAULT.withTiming(electionTimeout.dividedBy(10), electionTimeout)));
    this.client = instance.newClient(ClientConfig.DEFAULT.withCallTimeout(PATIENCE));
    thread.start();
  }

  /**
   * Takes addresses, whether it only joins, port and journal. Prints a line when it is ready, and
   * shuts down when its input ends.
   */
  public static void main(String[] arguments) throws IOException {
    try (LockingApp app =
        new LockingApp(
            JoinConfig.of(arguments[0]).withJoinOnly(Boolean.parseBoolean(arguments[1])),
            Integer.parseInt(arguments[2]),
            RaftConfig.DEFAULT.electionTimeout(),
            Path.of(arguments[3]))) {
      var _ = app.ready().thenRun(() -> System.out.println("ready"));
      var _ = System.in.readAllBytes();
    }
  }

  CompletableFuture<Void> ready() {
    return instance.ready();
  }

  private void run() {
    try {
      instance.ready().join();
      try (Session session = Session.open(client, Duration.ofSeconds(30)).join()) {
        final Mutex mutex = new Mutex(session, "lock");
        while (!isClosing) {
          try (Hold hold = mutex.acquire(PATIENCE).join()) {
            note("enter " + hold.fencingToken());
            final long count = count(hold);
            note("exit %d %d %d".formatted(hold.fencingToken(), count, System.currentTimeMillis()));
          }
        }
      }
    } catch (RuntimeException e) {
      note("failed " + e);
    }
  }

  /** Only the lock protects the counter between the read and the write. */
  private long count(Hold hold) {
    final long next =
        client.kv().get("count").join().kvs().stream()
                .mapToLong(kv -> Long.parseLong(kv.value().utf8()))
                .sum()
            + 1;
    for (int attempt = 1; ; attempt++) {
      try {
        final Op put = Op.put("count", Long.toString(next));
        if (!client.txn().guardedBy(hold).then(put).commit().join().succeeded()) {
          throw new IllegalStateException("the lock is lost");
        }
        return next;
      } catch (CompletionException e) {
        if (attempt == 5 || !(e.getCause() instanceof EtcdException)) {
          throw e;
        }
        note("repeated " + e.getCause().getMessage()); // Its outcome is unknown.
      }
    }
  }

  private void note(String line) {
    try {
      Files.writeString(journal, line + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    isClosing = true;
    Uninterruptibles.joinUninterruptibly(thread);
    client.close();
    instance.close();
  }

  void kill() {
    isClosing = true;
    client.close();
    instance.kill();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
