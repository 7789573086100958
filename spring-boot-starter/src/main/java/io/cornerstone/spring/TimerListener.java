package io.cornerstone.spring;

import io.cornerstone.recipes.TimerRun;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Passes the {@linkplain io.cornerstone.recipes.Coordinator#timers timers} that are due to a method
 * of a singleton bean.
 *
 * <pre>{@code
 * @TimerListener("reminders")
 * public void remind(TimerRun<Reminder> timer) { … }
 * }</pre>
 *
 * <p>The method returns {@code void}. Its one parameter is the payload, which {@link JsonCodecs}
 * reads, or a {@link TimerRun} of it. If the method throws or the instance dies, the run is
 * repeated, so handling it twice must be harmless. The listener begins when the application is
 * ready, and keeps the JVM alive.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface TimerListener {
  /** The name of the timers; may contain properties as {@code ${…}}. */
  String value();

  /** How many timers this instance handles at the same time, up to a million; may be a property. */
  String concurrency() default "1";

  /**
   * The number of attempts after which a run is a dead letter, or 0 for no limit; may be a
   * property.
   */
  String deliveriesMax() default "10";

  /** The pause after a run's first failure. It doubles with each one; may be a property. */
  String backoff() default "1s";

  /** The longest pause after a failure; may be a property. */
  String backoffMax() default "5m";

  /**
   * The time after which a call is interrupted and counts as failed, such as {@code 30s}; may be a
   * property. The timer stays taken until the method has returned. By default there is no timeout.
   */
  String timeout() default "";

  /**
   * How many timers this instance may take ahead of its calls, up to 1,000; may be a property.
   * {@link io.cornerstone.recipes.queue.QueueOptions#withPrefetch} says when that helps, and what
   * it costs.
   */
  String prefetch() default "0";
}
