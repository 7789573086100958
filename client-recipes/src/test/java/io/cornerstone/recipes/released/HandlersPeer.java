package io.cornerstone.recipes.released;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** A queue and timers. Also loaded on the jars of a release. */
public final class HandlersPeer implements Peer.Handlers {
  private static final int LANES = 8;
  private static final QueueOptions OPTIONS =
      QueueOptions.DEFAULT
          .withBackoff(Duration.ofMillis(20), Duration.ofMillis(100))
          .withDeliveriesMax(0);

  private final Coordinator coordinator;
  private final CoordinatedQueue<String> queue;
  private final CoordinatedTimers<String> timers;

  public HandlersPeer(List<String> endpoints, String name) {
    coordinator =
        Coordinator.connect(
            ClientConfig.DEFAULT.withEndpoints(endpoints).withCallTimeout(Duration.ofSeconds(30)));
    queue = coordinator.queue(name, Codec.UTF8, OPTIONS);
    timers = coordinator.timers(name, Codec.UTF8, OPTIONS);
  }

  @Override
  public void add(int number) throws InterruptedException {
    queue.put("item " + number);
    timers.set("timer " + number, Schedule.at(Instant.now()), "timer " + number);
  }

  @Override
  public void handle(Consumer<String> handler) {
    queue.onItem(LANES, handler::accept);
    timers.onDue(LANES, timer -> handler.accept(timer.payload()));
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
