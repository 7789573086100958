package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.internal.commit.CallerTransactions.Recipe;
import io.cornerstone.recipes.internal.commit.DeferredWrite;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.coordinator.NameUse;
import io.cornerstone.recipes.internal.follow.Subscription;
import io.cornerstone.recipes.pubsub.Topic;
import java.util.function.Consumer;

/**
 * A {@link Topic} of a {@link Coordinator}.
 *
 * <pre>{@code
 * CoordinatedTopic<String> prices = coordinator.topic("topics/prices", Codec.UTF8);
 * prices.onMessage(price -> reload(price)); // In each instance.
 * prices.publish("42"); // In any instance.
 * }</pre>
 *
 * @param <T> the type of the messages
 */
public final class CoordinatedTopic<T> {
  private final Context context;
  private final String name;
  private final Codec<T> codec;
  private final Topic<T> topic;

  CoordinatedTopic(Context context, String name, Codec<T> codec) {
    this.context = context;
    this.name = name;
    this.codec = codec;
    this.topic = new Topic<>(context.client(), name, codec);
  }

  /**
   * Publishes a message, and returns its revision. After {@link IndeterminateException} or an
   * interrupt the message may have been published.
   */
  @CanIgnoreReturnValue
  public long publish(T message) throws InterruptedException {
    Registration claim = context.names().claim(name, NameUse.TOPIC);
    try (claim) {
      context.transactions().onImmediateWrite(Recipe.TOPIC, name);
      return context.get(topic.publish(message));
    }
  }

  /**
   * Publishes a message when the Spring transaction of this thread has committed, by the rules of
   * {@link CoordinatedQueue#putAfterCommit(Object, io.cornerstone.recipes.queue.ItemOptions)}.
   */
  public void publishAfterCommit(T message) {
    Bytes encoded = requireNonNull(codec.encode(message), "the codec returned null");
    DeferredWrite.requireSendable(encoded);
    context.names().claim(name, NameUse.TOPIC).close(); // Refuses a wrong name before the commit.
    context.afterCommit(
        Recipe.TOPIC.title(name),
        () -> new Topic<>(context.client(), name, Codec.BYTES).publish(encoded));
  }

  /**
   * Calls a listener with each later message, on the callback executor, until the result is closed.
   * Waits for the cluster at most for one call timeout; messages count from its first answer. If
   * the cluster has discarded messages during an outage, that is logged, and the listener gets
   * those that remain, which include the newest. The same holds if the cluster has lost its data or
   * was restored; the listener may then get one earlier message. A later refusal of the cluster
   * only delays messages.
   */
  @CanIgnoreReturnValue
  public Registration onMessage(Consumer<? super T> listener) throws InterruptedException {
    Subscription<T> subscription =
        new Subscription<>(context.client(), name, codec, requireNonNull(listener, "listener"));
    Registration part = context.lifecycle().addListener(subscription);
    context.waits().settleRead(subscription.start(), part);
    return part;
  }

  /** The asynchronous recipe, which can also continue from a stored revision. */
  public Topic<T> async() {
    return topic;
  }
}
