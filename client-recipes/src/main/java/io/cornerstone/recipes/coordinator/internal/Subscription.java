package io.cornerstone.recipes.coordinator.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.pubsub.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A subscription to a topic that has a known start, and continues after a gap in the history and
 * after a refusal. It is a chain of reads, watchers and pauses, of which one runs at a time.
 */
public final class Subscription<T> implements Registration, Topic.Subscriber<T> {
  private static final Log LOG = Log.of(Subscription.class);
  private static final GetOptions REVISION_ONLY = GetOptions.DEFAULT.withCountOnly();

  private final Client client;
  private final String name;
  private final Codec<T> codec;
  private final Topic<T> topic;
  private final Consumer<? super T> listener;
  private final Refusals refusals;
  private final Slot phase = new Slot();
  private final CompletableFuture<Void> started = new ParkingFuture<>();
  private volatile boolean isClosed;
  private long next; // The first revision that the listener has not got.

  public Subscription(Client client, String name, Codec<T> codec, Consumer<? super T> listener) {
    this.client = client;
    this.name = name;
    this.codec = codec;
    this.topic = new Topic<>(client, name, codec);
    this.listener = listener;
    this.refusals = new Refusals(client, "topic " + name);
  }

  /**
   * Completes when all later messages are certain to be delivered. Fails if the cluster refuses the
   * first read, which is then repeated until this subscription is closed.
   */
  public CompletableFuture<Void> start() {
    subscribeFromNow();
    return started;
  }

  private void subscribeFromNow() {
    read(
        REVISION_ONLY,
        now -> {
          subscribeFrom(now.revision() + 1);
          started.complete(null);
        });
  }

  /** Reads the key until the cluster serves it, and continues on the callback executor. */
  private void read(GetOptions options, Consumer<GetResult> then) {
    var unused =
        Retry.untilAnswered(client, () -> client.kv().get(name, options), failure -> isClosed)
            .whenCompleteAsync(
                (result, failure) -> {
                  if (failure == null && !isClosed) {
                    then.accept(result);
                  } else if (failure == null) {
                    started.complete(null);
                  } else {
                    Throwable refusal = Failures.unwrap(failure);
                    if (!isClosed && !Failures.isClientClosed(refusal)) {
                      phase.put(refusals.retry(refusal.getMessage(), () -> read(options, then)));
                    }
                    started.completeExceptionally(refusal);
                  }
                },
                client.callbackExecutor());
  }

  private void subscribeFrom(long revision) {
    next = revision;
    Slot watcher = new Slot();
    phase.put(watcher); // First, because the watcher can end and be replaced at once.
    watcher.put(topic.subscribeFrom(revision, this));
  }

  @Override
  public void onMessage(T message, long revision) {
    next = revision + 1;
    // A new watcher can deliver before it is in the slot that closes it.
    if (!isClosed) {
      listener.accept(message);
    }
  }

  @Override
  public void onUndecodable(long revision, RuntimeException cause) {
    next = revision + 1;
    Topic.Subscriber.super.onUndecodable(revision, cause);
  }

  @Override
  public void onEnded(WatchEnd end) {
    if (isClosed) {
      return;
    }
    if (end instanceof WatchEnd.Compacted gap) {
      LOG.warn("messages of topic {} may have been missed: {}", name, end);
      read(GetOptions.DEFAULT, now -> bridge(gap, now));
    } else if (end instanceof WatchEnd.Refused refusal && refusal.isHistoryChange()) {
      LOG.warn("messages of topic {} may have been missed: {}", name, end);
      subscribeFromNow();
    } else if (end instanceof WatchEnd.Refused refusal) {
      phase.put(refusals.retry(refusal.reason(), () -> read(REVISION_ONLY, this::resume)));
    }
  }

  /** A lower revision shows a restore, which no watcher was there to report. */
  private void resume(GetResult now) {
    subscribeFrom(Math.min(next, now.revision() + 1));
  }

  /** Delivers the newest message if it lies in the gap, where no watcher can get it. */
  private void bridge(WatchEnd.Compacted gap, GetResult now) {
    long afterGap = gap.compactRevision() > 0 ? gap.compactRevision() : now.revision() + 1;
    now.first()
        .filter(newest -> newest.modRevision() >= next && newest.modRevision() < afterGap)
        .ifPresent(this::deliver);
    subscribeFrom(afterGap);
  }

  private void deliver(KeyValue kv) {
    Listeners.callLogged(
        LOG,
        "a message cannot be decoded, or its listener threw; later messages are still delivered",
        () -> listener.accept(requireNonNull(codec.decode(kv.value()), "the codec returned null")));
  }

  @Override
  public void close() {
    isClosed = true;
    phase.close();
  }
}
