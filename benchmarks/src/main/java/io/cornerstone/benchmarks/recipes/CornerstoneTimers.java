package io.cornerstone.benchmarks.recipes;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Our timers under {@link TimerLoad}, with the default options and {@code -Dprefetch}. With {@code
 * -Dinstances=N}, so many coordinators run the timers, and the first one sets them.
 */
public final class CornerstoneTimers implements TimerClient {
  static final String NAME = "reminders";

  private final List<Coordinator> coordinators;
  private final List<CoordinatedTimers<String>> timers;

  private CornerstoneTimers(String endpoint) {
    this.coordinators =
        Stream.generate(() -> Coordinator.connect(endpoint))
            .limit(Integer.getInteger("instances", 1))
            .toList();
    QueueOptions options = QueueOptions.DEFAULT.withPrefetch(Integer.getInteger("prefetch", 0));
    this.timers = coordinators.stream().map(one -> one.timers(NAME, Codec.UTF8, options)).toList();
  }

  /** See {@link TimerLoad#run}. */
  public static void main(String[] arguments) throws InterruptedException, ExecutionException {
    TimerLoad.run(arguments, CornerstoneTimers::new);
  }

  @Override
  public void set(String key, Instant due, String payload) throws InterruptedException {
    timers.get(0).set(key, Schedule.at(due), payload);
  }

  @Override
  public void start(int threads, Consumer<Instant> handler) {
    timers.forEach(one -> one.onDue(threads, timer -> handler.accept(timer.scheduledAt())));
  }

  @Override
  public void close() {
    coordinators.forEach(Coordinator::close);
  }
}
