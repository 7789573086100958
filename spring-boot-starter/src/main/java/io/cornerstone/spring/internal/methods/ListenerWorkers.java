package io.cornerstone.spring.internal.methods;

import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.coordinator.Lifecycle;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.work.Lanes;
import io.cornerstone.recipes.internal.work.WorkerSeries;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.Worker;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;

/**
 * Starts the workers of one queue listener. A pause closes a worker, and a resume starts the next
 * one. A call can outlast its pause, so the workers share the listener's concurrency. Thread-safe.
 */
final class ListenerWorkers
    implements Supplier<Registration>, Worker.Handler<Object>, WorkerSeries.Member {
  private static final Log LOG = Log.of(ListenerWorkers.class);

  private final BeanFactory beans;
  private final String queue;
  private final Codec<Object> codec;
  private final QueueOptions options;
  private final int concurrency;
  private final Worker.Handler<Object> handler;
  private final WorkerSeries series;

  ListenerWorkers(
      BeanFactory beans,
      String queue,
      Codec<Object> codec,
      QueueOptions options,
      int concurrency,
      Worker.Handler<Object> handler) {
    this.beans = beans;
    this.queue = queue;
    this.codec = codec;
    this.options = options;
    this.concurrency = concurrency;
    this.handler = handler;
    this.series = WorkerSeries.ofListener(concurrency);
  }

  @Override
  public Registration get() {
    return beans
        .getBean(Coordinator.class)
        .queue(queue, codec, options)
        .startWorker(concurrency, this);
  }

  @Override
  public WorkerSeries series() {
    return series;
  }

  @Override
  public List<Op> handle(Delivery<Object> item) throws Exception {
    return handler.handle(item);
  }

  /**
   * Returns what closes the current worker and also waits for the earlier ones, all within one
   * close timeout. It does not wait for a worker that starts after this call.
   */
  Registration withEarlierWorkers(Registration current) {
    List<Lanes<?>> unfinished = series.unfinished();
    // A call of a listener would wait for itself, or for a call that waits for it.
    if (unfinished.isEmpty() || WorkerSeries.isCallerListener()) {
      return current;
    }
    Coordinator coordinator = beans.getBean(Coordinator.class);
    Duration timeout = Lifecycle.of(coordinator.sessions()).closeTimeout();
    return () -> {
      Deadline deadline = Deadline.after(timeout, coordinator.client());
      current.close(); // It logs a warning of its own if it uses up the time.
      // Closing a worker again ends the wait for a call that has called System.exit meanwhile.
      if (deadline.leftNanos() > 0
          && !unfinished.stream().allMatch(each -> deadline.awaitUninterruptibly(each.close()))) {
        LOG.warn(
            "a call from before a pause has not ended within {}; it continues in the background: queue={}",
            Durations.text(timeout),
            queue);
      }
    };
  }
}
