package io.cornerstone.client.internal.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Steps;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObserversTest {
  private final Steps callbacks = new Steps();
  private final Observers observers = new Observers(callbacks);

  @Test
  void runsNoObserverOnTheThreadOfAnOwnCall() {
    List<String> started = new ArrayList<>();
    observers.add(
        new ClientObserver() {
          @Override
          public CallObserver callStarted(String method) {
            started.add(method);
            return CallObserver.NONE;
          }
        });

    observers.ownCallStarted("login");
    assertThat(started).isEmpty();
    callbacks.run();
    assertThat(started).containsExactly("login");
  }

  @Test
  void aStuckObserverMissesTheOldestEvents() {
    List<Integer> seen = new ArrayList<>();
    observers.add(
        new ClientObserver() {
          @Override
          public void watcherResynced(long revision, int events) {
            seen.add(events);
          }
        });

    IntStream.rangeClosed(1, 250_002)
        .forEach(i -> observers.report(observer -> observer.watcherResynced(1, i)));
    callbacks.run();

    assertThat(seen).hasSize(250_000).startsWith(3, 4).endsWith(250_002);
  }
}
