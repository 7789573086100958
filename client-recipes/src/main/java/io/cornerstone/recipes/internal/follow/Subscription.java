package io.cornerstone.recipes.internal.follow;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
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
import io.cornerstone.recipes.pubsub.internal.TopicAccess;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A subscription to a topic that has a known start, and continues after a gap in the history, in
 * another history, and after a refusal. It is a chain of reads, watchers and pauses, of which one
 * runs at a time.
 */
public final class Subscription<T> implements Registration, Topic.Subscriber<T> {
  private static final Log LOG = Log.of(Subscription.class);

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
  private @Nullable KeyValue last; // The last message that it has got, or that preceded the start.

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
    read(now -> {
      last = now.first().orElse(null);
      continueAt(now.revision() + 1, now);
      started.complete(null);
    });
    return started;
  }

  /** Reads the key until the cluster serves it, and continues on the callback executor. */
  private void read(Consumer<GetResult> then) {
    var _ =
        Retry.untilAnswered(client, () -> client.kv().get(name), failure -> isClosed)
            .whenCompleteAsync(
                (result, failure) -> {
                  if (failure == null && !isClosed) {
                    then.accept(result);
                  } else if (failure == null) {
                    started.complete(null);
                  } else {
                    Throwable refusal = Failures.unwrap(failure);
                    if (!isClosed && !Failures.isClientClosed(refusal)) {
                      phase.put(refusals.retry(refusal.getMessage(), () -> read(then)));
                    }
                    started.completeExceptionally(refusal);
                  }
                },
                client.callbackExecutor());
  }

  /** First delivers the newest message if it lies before the revision, where no watcher gets it. */
  private void continueAt(long revision, GetResult now) {
    now.first()
        .filter(newest -> newest.modRevision() < revision && !newest.equals(last))
        .ifPresent(this::deliver);
    next = revision;
    Slot watcher = new Slot();
    phase.put(watcher); // First, because the watcher can end and be replaced at once.
    watcher.put(TopicAccess.get().subscribeFrom(topic, revision, now, this::received, this));
  }

  private void received(KeyValue message) {
    last = message;
    next = message.modRevision() + 1;
  }

  @Override
  public void onMessage(T message, long revision) {
    // A new watcher can deliver before it is in the slot that closes it.
    if (!isClosed) {
      listener.accept(message);
    }
  }

  @Override
  public void onEnded(WatchEnd end) {
    if (isClosed) {
      return;
    }
    switch (end) {
      case WatchEnd.Compacted gap -> {
        LOG.warn("messages of topic {} may have been missed: {}", name, end);
        read(now -> bridge(gap, now));
      }
      case WatchEnd.Refused refusal when refusal.isHistoryChange() -> {
        LOG.warn("messages of topic {} may have been missed: {}", name, end);
        read(this::resume);
      }
      case WatchEnd.Refused(var reason, _) ->
          phase.put(refusals.retry(reason, () -> read(this::resume)));
      case WatchEnd.Closed() -> {}
    }
  }

  /** In another history, the revision can be lower. */
  private void resume(GetResult now) {
    continueAt(Math.min(next, now.revision() + 1), now);
  }

  private void bridge(WatchEnd.Compacted gap, GetResult now) {
    continueAt(gap.compactRevision() > 0 ? gap.compactRevision() : now.revision() + 1, now);
  }

  private void deliver(KeyValue kv) {
    received(kv);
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
