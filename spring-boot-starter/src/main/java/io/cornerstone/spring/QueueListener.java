package io.cornerstone.spring;

import io.cornerstone.recipes.queue.Delivery;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Passes the items of a {@linkplain io.cornerstone.recipes.Coordinator#queue queue} to a method of
 * a singleton bean.
 *
 * <pre>{@code
 * @QueueListener("mails")
 * public void send(Mail mail) { … }
 * }</pre>
 *
 * <p>The method returns {@code void}. Its one parameter is the payload, which {@link JsonCodecs}
 * reads, or a {@link Delivery} of it. An item is done when the method returns. If the method throws
 * or the instance dies, the item is delivered again, so handling it twice must be harmless. The
 * listener begins when the application is ready, keeps the JVM alive, and can be paused through
 * {@link QueueListeners}.
 *
 * <p>Several listeners of one queue share its items, whatever their types. So the start fails if
 * their payload types are unrelated.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface QueueListener {
  /** The name of the queue; may contain properties as {@code ${…}}. */
  String value();

  /** How many items this instance handles at the same time, up to a million; may be a property. */
  String concurrency() default "1";

  /**
   * The number of deliveries after which an item is a dead letter, or 0 for no limit; may be a
   * property.
   */
  String deliveriesMax() default "10";

  /** The pause after an item's first failure. It doubles with each one; may be a property. */
  String backoff() default "1s";

  /** The longest pause after a failure; may be a property. */
  String backoffMax() default "5m";

  /**
   * The time after which a call is interrupted and counts as failed, such as {@code 30s}; may be a
   * property. The item stays taken until the method has returned. This failure bypasses the {@link
   * #errorHandler}. By default there is no timeout.
   */
  String timeout() default "";

  /** The name of a {@link QueueErrorHandler} bean; may be a property. By default there is none. */
  String errorHandler() default "";

  /**
   * How many items this instance may take ahead of its calls, up to 1,000; may be a property.
   * {@link io.cornerstone.recipes.queue.QueueOptions#withPrefetch} says when that helps, and what
   * it costs.
   */
  String prefetch() default "0";
}
