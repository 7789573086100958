package demo;

import static demo.Locking.check;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One event for many watchers, which our server sends in batches below the API of gRPC. */
final class Watching implements WatchListener {
  private static final int WATCHERS = 100;

  /** Whether the event came before a loss of the stream, which the client would hide. */
  private final CompletableFuture<Boolean> isFirst = new CompletableFuture<>();

  static void fanOut(Client client) {
    List<Watching> listeners = Stream.generate(Watching::new).limit(WATCHERS).toList();
    List<Watcher> watchers =
        listeners.stream().map(listener -> client.watch().key("fan-out").listen(listener)).toList();
    watchers.forEach(watcher -> watcher.created().join());
    client.kv().put("fan-out", "x".repeat(300)).join();
    for (Watching listener : listeners) {
      check(listener.isFirst.orTimeout(1, TimeUnit.MINUTES).join(), "the watch stream was lost");
    }
    watchers.forEach(Watcher::close);
  }

  @Override
  public void onEvents(WatchBatch batch) {
    isFirst.complete(true);
  }

  @Override
  public void onConnectionChange(boolean isConnected) {
    if (!isConnected) {
      isFirst.complete(false);
    }
  }

  @Override
  public void onClosed(WatchEnd end) {
    isFirst.complete(false);
  }
}
