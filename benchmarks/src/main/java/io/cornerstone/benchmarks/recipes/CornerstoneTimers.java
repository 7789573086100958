package io.cornerstone.benchmarks.recipes;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Our timers under {@link TimerLoad}, with the default options and {@code -Dprefetch}. */
public final class CornerstoneTimers implements TimerClient {
  static final String NAME = "reminders";

  private final Coordinator coordinator;
  private final CoordinatedTimers<String> timers;

  private CornerstoneTimers(String endpoint) {
    this.coordinator = Coordinator.connect(endpoint);
    QueueOptions options = QueueOptions.DEFAULT.withPrefetch(Integer.getInteger("prefetch", 0));
    this.timers = coordinator.timers(NAME, Codec.UTF8, options);
  }

  /** See {@link TimerLoad#run}. */
  public static void main(String[] arguments) throws InterruptedException, ExecutionException {
    TimerLoad.run(arguments, CornerstoneTimers::new);
  }

  @Override
  public void set(String key, Instant due, String payload) throws InterruptedException {
    timers.set(key, Schedule.at(due), payload);
  }

  @Override
  public void start(int threads, Consumer<Instant> handler) {
    timers.onDue(threads, timer -> handler.accept(timer.scheduledAt()));
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
