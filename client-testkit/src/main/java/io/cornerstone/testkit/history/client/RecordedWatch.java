package io.cornerstone.testkit.history.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.watch.ResyncOptions;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** A watch whose events are recorded before the listener receives them. */
record RecordedWatch(Watch watch, WatchLog.Scope scope, ClientHistory history, String process)
    implements Watch {
  private RecordedWatch with(Watch changed) {
    return with(changed, scope);
  }

  private RecordedWatch with(Watch changed, WatchLog.Scope scope) {
    return new RecordedWatch(changed, scope, history, process);
  }

  @Override
  public Watch range(KeyRange range) {
    return with(
        watch.range(range),
        new WatchLog.Scope(
            range, scope.from(), scope.hasPuts(), scope.hasDeletes(), scope.mayResync()));
  }

  @Override
  public Watch from(long revision) {
    return with(watch.from(revision), scope.from(revision));
  }

  @Override
  public Watch withPrevKv() {
    return with(watch.withPrevKv());
  }

  @Override
  public Watch withoutPuts() {
    return with(
        watch.withoutPuts(),
        new WatchLog.Scope(
            scope.range(), scope.from(), false, scope.hasDeletes(), scope.mayResync()));
  }

  @Override
  public Watch withoutDeletes() {
    return with(
        watch.withoutDeletes(),
        new WatchLog.Scope(scope.range(), scope.from(), scope.hasPuts(), false, scope.mayResync()));
  }

  @Override
  public Watch withProgressNotify() {
    return with(watch.withProgressNotify());
  }

  @Override
  public Watch withFragment() {
    return with(watch.withFragment());
  }

  @Override
  public Watch withPendingEventsMax(int pendingEventsMax) {
    return with(watch.withPendingEventsMax(pendingEventsMax));
  }

  @Override
  public Watch resyncAfterCompaction(ResyncOptions options) {
    return with(
        watch.resyncAfterCompaction(options),
        new WatchLog.Scope(scope.range(), scope.from(), scope.hasPuts(), scope.hasDeletes(), true));
  }

  @Override
  public Watcher listen(Consumer<? super WatchEvent> onEvent) {
    requireNonNull(onEvent, "onEvent");
    // A consumer is not told of a resync without events: no event is known to be missing.
    WatchLog log =
        history.watcher(
            process,
            scope.mayResync()
                ? new WatchLog.Scope(scope.range(), scope.from(), false, false, true)
                : scope);
    return started(
        log,
        watch.listen((WatchEvent event) -> {
          log.received(event);
          onEvent.accept(event);
        }));
  }

  @Override
  public Watcher listen(WatchListener listener) {
    requireNonNull(listener, "listener");
    WatchLog log = history.watcher(process, scope);
    return started(log, watch.listen(new RecordingListener(listener, log)));
  }

  private static Watcher started(WatchLog log, Watcher watcher) {
    watcher
        .created()
        .whenComplete((revision, failure) -> {
          if (failure == null) {
            log.startAt(revision + 1);
          }
        });
    watcher.ended().whenComplete((end, failure) -> log.close());
    return watcher;
  }

  /** Not recorded. */
  @Override
  public Flow.Publisher<WatchBatch> publish(int pendingBatchesMax) {
    return watch.publish(pendingBatchesMax);
  }

  private record RecordingListener(WatchListener listener, WatchLog log) implements WatchListener {
    @Override
    public void onEvents(WatchBatch batch) {
      log.received(batch);
      listener.onEvents(batch);
    }

    @Override
    public void onProgress(long revision) {
      log.progress(revision);
      listener.onProgress(revision);
    }

    @Override
    public void onConnectionChange(boolean isConnected) {
      listener.onConnectionChange(isConnected);
    }

    @Override
    public void onClosed(WatchEnd end) {
      listener.onClosed(end);
    }
  }
}
