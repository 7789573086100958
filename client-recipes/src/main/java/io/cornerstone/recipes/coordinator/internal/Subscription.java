package io.cornerstone.recipes.coordinator.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.pubsub.Topic;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A subscription to a topic that has a known start, and continues after a gap in the history. */
public final class Subscription<T> implements Registration, Topic.Subscriber<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Subscription.class);

  private final Client client;
  private final String name;
  private final Topic<T> topic;
  private final Consumer<? super T> listener;
  private final Slot watcher = new Slot();
  private volatile boolean isClosed;

  public Subscription(Client client, String name, Topic<T> topic, Consumer<? super T> listener) {
    this.client = client;
    this.name = name;
    this.topic = topic;
    this.listener = listener;
  }

  /** Completes when all later messages are certain to be delivered. */
  public CompletableFuture<Void> start() {
    return Retry.untilAnswered(
            client,
            () -> client.kv().get(name, GetOptions.DEFAULT.withCountOnly()),
            failure -> isClosed)
        .thenAccept(read -> subscribeFrom(read.revision() + 1))
        .whenComplete(
            (started, failure) -> {
              if (failure != null && !isClosed) {
                LOG.warn("the subscription to topic {} cannot start", name, failure);
              }
            });
  }

  private void subscribeFrom(long revision) {
    Slot next = new Slot();
    watcher.put(next); // First, because the watcher can end and be replaced at once.
    next.put(topic.subscribeFrom(revision, this));
  }

  @Override
  public void onMessage(T message, long revision) {
    listener.accept(message);
  }

  @Override
  public void onEnded(WatchEnd end) {
    if (isClosed || end instanceof WatchEnd.Closed) {
      return;
    }
    if (end instanceof WatchEnd.Compacted gap) {
      LOG.warn("messages of topic {} may have been missed: {}", name, end);
      subscribeFrom(gap.compactRevision());
    } else if (end instanceof WatchEnd.Refused refusal && refusal.isHistoryChange()) {
      LOG.warn("messages of topic {} may have been missed: {}", name, end);
      var unused = start();
    } else {
      LOG.error("the subscription to topic {} has ended: {}", name, end);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    watcher.close();
  }
}
