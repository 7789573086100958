package io.cornerstone.recipes.pubsub;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.pubsub.internal.TopicAccess;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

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
  private static final Log LOG = Log.of(Topic.class);

  static {
    TopicAccess.register(
        new TopicAccess() {
          @Override
          public <M> Registration subscribeFrom(
              Topic<M> topic,
              long revision,
              GetResult read,
              Consumer<KeyValue> onStored,
              Subscriber<? super M> subscriber) {
            Subscription<M> subscription =
                new Subscription<>(topic.client, topic.key, topic.codec, onStored, subscriber);
            subscription.watch(Position.before(revision, read));
            return subscription;
          }
        });
  }

  private final Client client;
  private final Bytes key;
  private final Codec<T> codec;
  private final Set<StartingPoint> starting = ConcurrentHashMap.newKeySet();

  /**
   * Receives the messages of a topic, on the client's callback executor, one call at a time.
   * Closing the subscription drops the messages that wait.
   */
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
     * The last call: a message that was not received was {@linkplain WatchEnd.Compacted compacted},
     * the cluster has {@linkplain WatchEnd.Refused#isHistoryChange another history} or refuses to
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
    this.key = Bytes.of(Arguments.requireName(name));
    this.codec = requireNonNull(codec, "codec");
  }

  /**
   * Publishes a message. If it fails with {@link io.cornerstone.client.IndeterminateException}, the
   * message may have been published.
   *
   * @return the revision of the message
   */
  public CompletableFuture<Long> publish(T message) {
    Bytes encoded = codec.encode(message);
    CompletableFuture<Long> published = new ParkingFuture<>();
    starting.forEach(start -> start.include(published));
    CompletableFuture<PutResult> put = client.kv().put(key, encoded);
    var _ =
        put.whenComplete((done, failure) ->
            published.complete(failure == null ? done.revision() : Long.MAX_VALUE));
    return put.thenApply(PutResult::revision);
  }

  /**
   * Receives all messages that are published after this method has returned. For that it reads the
   * current revision, and waits for the response for at most two seconds. It does not wait in a
   * callback of a client or a recipe. If it returns before the response, the subscription starts
   * with the response, but still includes the messages that this object publishes meanwhile. {@link
   * #subscribeFrom} never waits.
   */
  public Registration subscribe(Subscriber<? super T> subscriber) {
    Subscription<T> subscription = new Subscription<>(client, key, codec, stored -> {}, subscriber);
    StartingPoint start = new StartingPoint(client, key);
    starting.add(start);
    var _ = start.found().whenComplete((position, failure) -> starting.remove(start));
    subscription.start(start.found());
    start.find();
    return subscription;
  }

  /**
   * Receives all messages from a revision on, including earlier ones. If that revision is already
   * compacted, the subscription ends, even if it has missed only the newest message. It continues
   * if the key shows that it has missed none. A running subscription also survives the compaction
   * of the newest message, which the key still holds.
   *
   * @throws IllegalArgumentException if the revision is not positive
   */
  public Registration subscribeFrom(long revision, Subscriber<? super T> subscriber) {
    Subscription<T> subscription = new Subscription<>(client, key, codec, stored -> {}, subscriber);
    subscription.watch(Position.before(revision));
    return subscription;
  }
}
