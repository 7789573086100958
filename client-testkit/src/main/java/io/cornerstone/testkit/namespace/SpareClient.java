package io.cornerstone.testkit.namespace;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Keeps one connected client ready for the next test, since a short test takes less time than a
 * connection. Thread-safe.
 */
final class SpareClient implements AutoCloseable {
  private final Supplier<Client> connect;
  private final ExecutorService thread = Executors.newSingleThreadExecutor(SpareClient::daemon);

  @GuardedBy("this")
  private CompletableFuture<Client> next;

  @GuardedBy("this")
  private boolean isClosed;

  SpareClient(Supplier<Client> connect) {
    this.connect = connect;
    this.next = prepare();
  }

  private static Thread daemon(Runnable task) {
    Thread thread = Executors.defaultThreadFactory().newThread(task);
    thread.setDaemon(true);
    thread.setName("spare-client");
    return thread;
  }

  private CompletableFuture<Client> prepare() {
    return ParkingFuture.supplyAsync(this::connected, thread);
  }

  private Client connected() {
    Client client = connect.get();
    // The first call opens the connection. Its result does not matter.
    var _ = client.kv().get("a").handle((got, failure) -> failure == null);
    return client;
  }

  /** Returns an unused client. The caller closes it. */
  synchronized Client take() {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    CompletableFuture<Client> taken = next;
    next = prepare();
    return Waiting.join(taken);
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      thread.shutdown();
      var _ =
          Waiting.join(
              next.handle((client, failure) -> {
                if (failure == null) {
                  client.close();
                }
                return failure == null;
              }));
    }
  }
}
