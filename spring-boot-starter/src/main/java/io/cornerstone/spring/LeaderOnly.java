package io.cornerstone.spring;

import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;

/**
 * Runs a method of a bean only on the instance that leads an election. Elsewhere a call does
 * nothing, so the method must return {@code void} or an {@link Optional}, which is then empty.
 *
 * <pre>{@code
 * @Scheduled(fixedDelay = 1000)
 * @LeaderOnly("outbox")
 * public void relay() { … }
 * }</pre>
 *
 * <p>The instance campaigns once the application is ready, and keeps the leadership between calls.
 * An earlier call starts the campaign, and waits for its first result, at most twice the {@code
 * cornerstone.call-timeout}. A running call is interrupted before the leadership passes on; after a
 * loss it throws {@link HoldLostException}. If a shutdown interrupts it, it throws even if the
 * method returns, as with {@link UnderLock}. {@link CurrentHold} has the leadership, and the bean
 * {@link LeaderStatus} tells whether this instance leads. Only calls through the bean's proxy
 * count.
 *
 * <p>With {@code cornerstone.background.enabled=false}, the instance never campaigns, and skips all
 * calls. Without {@code @EnableScheduling}, it campaigns only after a direct call if all methods of
 * the election have {@code @Scheduled}. The same holds if their cron is {@code "-"}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface LeaderOnly {
  /**
   * The name of the election, as in {@link Coordinator#lead}; may contain properties as {@code
   * ${…}}. Methods with the same name run on the same instance.
   */
  String value();
}
