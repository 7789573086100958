package io.cornerstone.recipes.pubsub;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.recipes.internal.Names;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages to all subscribers. All receive them in the same order.
 *
 * <pre>{@code
 * Topic<String> prices = new Topic<>(client, "topics/prices", Codec.UTF8);
 * long revision = prices.publish("42").join();
 * prices.subscribeFrom(revision, (message, at) -> store(message, at)); // Gets "42", too.
 * }</pre>
 *
 * <p>Each message is a new version of one key, so the cluster keeps it until the history is
 * compacted. A subscriber that has stored the revision of its last message can continue after a
 * restart. A topic does not record which subscribers have received a message; for jobs, use a
 * {@link io.cornerstone.recipes.queue.WorkQueue}. Thread-safe.
 *
 * @param <T> the type of the messages
 */
public final class Topic<T> {
  private static final Logger LOG = LoggerFactory.getLogger(Topic.class);

  private final Client client;
  private final Bytes key;
  private final Codec<T> codec;

  /** Receives the messages of a topic, on the client's callback executor, one call at a time. */
  @FunctionalInterface
  public interface Subscriber<T> {
    /**
     * A message.
     *
     * @param revision increases with each message; to continue after this one, subscribe from
     *     {@code revision + 1}
     */
    void onMessage(T message, long revision);

    /** A message could not be decoded and was skipped. By default this is logged. */
    default void onUndecodable(long revision, RuntimeException cause) {
      LOG.warn("a message cannot be decoded and is skipped: revision={}", revision, cause);
    }

    /**
     * The last call: the required history was {@linkplain WatchEnd.Compacted compacted}, the
     * cluster has {@linkplain WatchEnd.Refused#isHistoryChange another history} or refuses to
     * return the messages, or the subscription was closed.
     */
    default void onEnded(WatchEnd end) {}
  }

  /**
   * Creates a topic object. Sends no request.
   *
   * @param name what publishers and subscribers agree on; not empty
   */
  public Topic(Client client, String name, Codec<T> codec) {
    this.client = requireNonNull(client, "client");
    this.key = Bytes.of(Names.requireName(name));
    this.codec = requireNonNull(codec, "codec");
  }

  /**
   * Publishes a message. If it fails with {@link io.cornerstone.client.IndeterminateException}, the
   * message may have been published.
   *
   * @return the revision of the message
   */
  public CompletableFuture<Long> publish(T message) {
    return client.kv().put(key, codec.encode(message)).thenApply(PutResult::revision);
  }

  /** Receives all messages that are published from now on. */
  public Registration subscribe(Subscriber<? super T> subscriber) {
    return subscribe(client.watch().key(key), subscriber);
  }

  /**
   * Receives all messages from a revision on, including earlier ones.
   *
   * @throws IllegalArgumentException if the revision is not positive
   */
  public Registration subscribeFrom(long revision, Subscriber<? super T> subscriber) {
    return subscribe(client.watch().key(key).from(revision), subscriber);
  }

  private Registration subscribe(Watch watch, Subscriber<? super T> subscriber) {
    requireNonNull(subscriber, "subscriber");
    return watch.withoutDeletes().listen(new Messages(subscriber))::close;
  }

  private final class Messages implements WatchListener {
    private final Subscriber<? super T> subscriber;

    Messages(Subscriber<? super T> subscriber) {
      this.subscriber = subscriber;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      for (WatchEvent event : batch.events()) {
        if (event instanceof WatchEvent.Put put) {
          deliver(put.kv().value(), put.modRevision());
        }
      }
    }

    private void deliver(Bytes encoded, long revision) {
      try {
        T message;
        try {
          message = codec.decode(encoded);
        } catch (RuntimeException e) {
          subscriber.onUndecodable(revision, e);
          return;
        }
        subscriber.onMessage(message, revision);
      } catch (RuntimeException e) {
        LOG.error("a subscriber threw an exception; it will receive the next message", e);
      }
    }

    @Override
    public void onClosed(WatchEnd end) {
      subscriber.onEnded(end);
    }
  }
}
