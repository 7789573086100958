package io.cornerstone.recipes.released;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Timers. Also loaded on the jars of a release. */
public final class TimersPeer implements Peer.Timers {
  private final Coordinator coordinator;
  private final CoordinatedTimers<String> timers;

  public TimersPeer(List<String> endpoints, String name) {
    coordinator =
        Coordinator.connect(
            ClientConfig.DEFAULT.withEndpoints(endpoints).withCallTimeout(Duration.ofSeconds(30)));
    timers = coordinator.timers(name, Codec.UTF8);
  }

  @Override
  public void set(String key, Instant time) throws InterruptedException {
    timers.set(key, Schedule.at(time), "");
  }

  @Override
  public void onDue(Consumer<String> handler) {
    timers.onDue(2, timer -> handler.accept(timer.key()));
  }

  @Override
  public String schedule(String key) throws InterruptedException {
    return timers.get(key).orElseThrow().schedule().toString();
  }

  @Override
  public void close() {
    coordinator.close();
  }
}
