package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.recipes.internal.work.NestedInterceptor;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Wraps each piece of work that a {@link Coordinator} runs, for example in a span or a security
 * context; see {@link CoordinatorOptions#withInterceptor}. It runs on the thread of the work, under
 * its hold.
 *
 * <pre>{@code
 * work -> {
 *   try (var tenant = Tenants.enter(work.name())) {
 *     work.proceed();
 *   }
 * }
 * }</pre>
 *
 * <p>What it throws counts as thrown by the work. It cannot hide a failure: if it returns, the work
 * has still failed if the last call of {@link Invocation#proceed} has thrown, or if there was none.
 */
@FunctionalInterface
public interface WorkInterceptor {
  /** Must call {@link Invocation#proceed} on this thread. */
  void intercept(Invocation work) throws Exception;

  /**
   * Called on the thread that puts an item into a queue, before the item is sent. It must not
   * block. If it throws, that is logged, and the item is put without a trace.
   *
   * @param ended completes when the put has ended, and fails with it
   * @return the span of the put, as a W3C {@code traceparent} of version 00. It is stored with the
   *     item, and becomes its {@link Invocation#traceParent}. Empty by default
   */
  default Optional<String> onPut(String queue, CompletionStage<Void> ended) {
    return Optional.empty();
  }

  /**
   * An interceptor that wraps both another one and the work. Both see each put; if both return a
   * span, that of this one is stored.
   */
  default WorkInterceptor around(WorkInterceptor inner) {
    return new NestedInterceptor(this, requireNonNull(inner, "inner"));
  }

  /** One piece of work. Only the coordinator implements it, and later versions can add methods. */
  interface Invocation {
    /**
     * One of {@code job}, {@code periodic-job}, {@code queue}, {@code timer}, {@code partition},
     * {@code leader} and {@code once}. Later versions can add kinds.
     */
    String kind();

    /** The name of the job, the queue or the other recipe. */
    String name();

    /**
     * Counts from 1: the attempts at a due time, the deliveries of an item, or the starts of a
     * partition's task since this instance got it. Always 1 for the other kinds.
     */
    int attempt();

    /** For an item, what {@link WorkInterceptor#onPut} has returned in the process that put it. */
    Optional<String> traceParent();

    /**
     * Runs the work, and throws what it throws.
     *
     * @throws java.util.concurrent.TimeoutException also if the work returns after its timeout
     */
    void proceed() throws Exception;

    /**
     * Whether the work was told to stop, or has thrown during a shutdown. Its exception is then no
     * fault of the work, and its return no proof that it is complete. False after the timeout of a
     * job or an item, which is a failure. A handler that postpones its item during a shutdown is
     * not cut off.
     */
    boolean isCutOff();
  }
}
