package io.cornerstone.client.internal.watch;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.wire.WatchOptions;
import io.cornerstone.client.internal.wire.WatchWire;
import io.cornerstone.client.watch.ResyncOptions;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.text.Log;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@link Watch} over gRPC.
 *
 * @param resync the settings of a resync after a compaction; null for none
 * @param subscription null unless this watch starts the successive watchers of one subscriber
 */
public record GrpcWatch(
    WatchService service,
    KeyRange watched,
    WatchOptions options,
    long startRevision,
    @Nullable ResyncOptions resync,
    @Nullable Subscription subscription)
    implements OptionedWatch {
  private static final Log LOG = Log.of(GrpcWatch.class);

  /**
   * What the successive watchers of a slow subscriber share.
   *
   * @param known the keys that they have reported; null without resyncs
   * @param history the one that they follow; empty until the first watcher has a revision
   */
  public record Subscription(
      @Nullable KnownKeys known, AtomicReference<@Nullable History> history) {}

  /** A watch of all keys, from the current revision on. */
  public static Watch all(WatchService service) {
    return new GrpcWatch(service, KeyRange.all(), WatchOptions.DEFAULT, 0, null, null);
  }

  @Override
  public Watch range(KeyRange range) {
    return new GrpcWatch(
        service, requireNonNull(range, "range"), options, startRevision, resync, subscription);
  }

  @Override
  public Watch from(long revision) {
    if (revision < 1) {
      throw new IllegalArgumentException("revision must be positive: " + revision);
    }
    return new GrpcWatch(service, watched, options, revision, resync, subscription);
  }

  @Override
  public Watch withOptions(WatchOptions options) {
    return new GrpcWatch(service, watched, options, startRevision, resync, subscription);
  }

  @Override
  public Watch resyncAfterCompaction(ResyncOptions options) {
    requireNonNull(options, "options");
    return new GrpcWatch(service, watched, this.options, startRevision, options, null);
  }

  @Override
  public Watcher listen(Consumer<? super WatchEvent> onEvent) {
    return listen(new SingleEventListener(requireNonNull(onEvent, "onEvent")));
  }

  @Override
  public Watcher listen(WatchListener listener) {
    requireNonNull(listener, "listener");
    KnownKeys known = subscription == null ? knownKeys() : subscription.known();
    if (known != null) {
      return service.startResyncing(watched, options, startRevision, known, listener);
    }
    return subscription == null
        ? service.start(watched, options, startRevision, service.history(), listener)
        : continueIn(subscription.history(), listener);
  }

  private @Nullable KnownKeys knownKeys() {
    if (resync == null) {
      return null;
    }
    // No list has the other keys, so they would count as deleted.
    List<Bytes> inRange =
        resync.knownKeys().stream().filter(key -> WatchWire.isWithin(watched, key)).toList();
    return new KnownKeys(resync.withKnownKeys(inRange), service.history());
  }

  /** Starts a watcher of a subscriber. It ends if the history has changed since the last one. */
  private Watcher continueIn(AtomicReference<@Nullable History> followed, WatchListener listener) {
    History history = requireNonNullElse(followed.get(), service.history());
    Watcher watcher = service.start(watched, options, startRevision, history, listener);
    CompletableFuture<Void> _ =
        watcher.created().thenRun(() -> followed.compareAndSet(null, service.history()));
    return watcher;
  }

  @Override
  public Flow.Publisher<WatchBatch> publish(int pendingBatchesMax) {
    // Also checks the argument.
    Flow.Publisher<WatchBatch> publisher = OptionedWatch.super.publish(pendingBatchesMax);
    if (subscription != null) {
      return publisher;
    }
    return subscriber -> {
      Subscription own = new Subscription(knownKeys(), new AtomicReference<>());
      new GrpcWatch(service, watched, options, startRevision, resync, own)
          .publish(pendingBatchesMax)
          .subscribe(subscriber);
    };
  }

  /** Passes events one by one. An exception of the consumer does not affect later events. */
  private record SingleEventListener(Consumer<? super WatchEvent> onEvent)
      implements RevisionListener {
    @Override
    public boolean wantsSingleRevisions() {
      return true;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      for (WatchEvent event : batch.events()) {
        try {
          onEvent.accept(event);
        } catch (Throwable e) {
          LOG.error("a watch consumer threw an exception; it is still called for later events", e);
        }
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      // A change of the history is logged once for all watchers.
      boolean isLogged = end instanceof WatchEnd.Refused refused && refused.isHistoryChange();
      if (!isLogged && !(end instanceof WatchEnd.Closed)) {
        LOG.warn("a watcher ended: {}", end);
      }
    }
  }
}
