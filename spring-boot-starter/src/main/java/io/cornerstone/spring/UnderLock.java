package io.cornerstone.spring;

import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import java.util.concurrent.CancellationException;

/**
 * Runs a method of a bean under a {@linkplain io.cornerstone.recipes.Coordinator#lock lock} of the
 * cluster.
 *
 * <pre>{@code
 * @UnderLock("accounts/#{#account}")
 * public void book(String account, long cents) throws InterruptedException {
 *   CurrentHold.get("accounts/" + account)
 *       .write(Op.put("bookings/" + account, Long.toString(cents)));
 * }
 * }</pre>
 *
 * <p>The lock is reentrant. It is taken before a transaction of {@code @Transactional} begins, and
 * released after it has ended, also if the method joins the transaction of its caller. The thread
 * is interrupted before the hold becomes unsafe. The transaction is then rolled back, and the call
 * throws {@link HoldLostException}, but never after a commit. If the wait is interrupted and the
 * method does not declare {@link InterruptedException}, the call throws {@link
 * CancellationException}, and the thread stays interrupted.
 *
 * <p>A method that returns a {@code CompletableFuture}, a {@code CompletionStage} or a {@code Mono}
 * runs on another thread, with its caller's trace, MDC and user, and holds the lock until its
 * result completes. Its work may commit on any thread, so a loss fails the result with {@link
 * IllegalStateException}.
 *
 * <p>A {@code suspend} method of Kotlin waits without a thread, and is cancelled where a thread is
 * interrupted. It needs {@code cornerstone-client-kotlin}.
 *
 * <p>As with Spring's own annotations, only calls through the bean's proxy count, not those on
 * {@code this}.
 *
 * <h2>Other advice</h2>
 *
 * <p>The lock is taken before {@code @Transactional} and {@code @Cacheable} begin, so those must
 * not have the order {@code HIGHEST_PRECEDENCE}. Each hit of the cache takes the lock; to avoid
 * that, put {@code @Cacheable} on a calling bean. The {@code @Retryable} of spring-retry also runs
 * inside the lock, and retries no {@link LockTimeoutException}, unless you write
 * {@code @EnableRetry(order = 0)}. To use a lock in {@code @PostConstruct}, call an annotated
 * method of another bean.
 *
 * <h2>Several locks in a transaction</h2>
 *
 * <p>Two transactions that take two locks in opposite order wait for each other until the {@link
 * #timeout}. A second call in the same transaction cannot take {@link #names} of which the
 * transaction holds only some. So lock all names in the method that begins the transaction.
 *
 * <h2>Futures and Monos</h2>
 *
 * <p>Use these on an event loop, where a blocking call stalls other requests. The wait for the lock
 * needs no thread. The method may block, and so may the stages of its result. If 1,000 of them
 * block at the same time, a further call fails with {@code RejectedExecutionException}.
 *
 * <p>Such a method waits for the lock even if its caller holds it, and it cannot be skipped. {@link
 * CurrentHold} works only in its body. The caller of a {@code Mono} is its subscriber, whose
 * context is passed on. A locked {@code Mono} fails inside a reactive transaction, so lock the
 * method that begins the transaction.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface UnderLock {
  /**
   * The name of the lock. It may contain properties as {@code ${…}}, and expressions as {@code
   * #{…}}, in which the arguments are {@code #name} or {@code #p0}, and beans are {@code @name}. An
   * expression must not be null, and must not give an object without a {@code toString} of its own:
   * the call then throws {@link IllegalArgumentException}. Text that looks like an argument, as in
   * {@code accounts/{id}}, fails the start, unless it is quoted as {@code #{'{id}'}}. Give either
   * this attribute or {@link #names}.
   */
  String value() default "";

  /**
   * The names of {@linkplain io.cornerstone.recipes.Coordinator#locks(String...) several locks},
   * which a call takes together, as in {@code {"accounts/#{#from}", "accounts/#{#to}"}}. An
   * expression whose value is a collection or an array gives one name for each element.
   */
  String[] names() default {};

  /**
   * How long a call waits for the lock before it throws {@link LockTimeoutException}, such as
   * {@code 500ms}; may be a property. With {@code 0s}, the call asks for the lock once.
   */
  String timeout() default "10s";

  /**
   * How long the method may run, such as {@code 5m}; may be a property. By default there is no
   * limit. A method that takes longer is interrupted, its transaction is rolled back, and the call
   * throws {@link HoldTimeoutException}. It keeps the lock until it has returned, and until its
   * future or {@code Mono} has completed.
   */
  String holdTimeout() default "";

  /**
   * Whether a call returns at once, without running the method, if the lock is not free. The method
   * must return {@code void} or an {@link Optional}, which is then empty.
   */
  boolean skipIfHeld() default false;
}
