package io.cornerstone.client.observe.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.watch.WatchEnd;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MicrometerObserverTest {
  private static final String WATCHERS = "etcd.client.watchers";

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final List<MicrometerObserver> observers = new ArrayList<>(); // As clients keep them.

  private MicrometerObserver withWatchers(int count, MeterRegistry on, Tag... tags) {
    MicrometerObserver observer = new MicrometerObserver(on, tags);
    observers.add(observer);
    for (int i = 0; i < count; i++) {
      observer.watcherStarted();
    }
    return observer;
  }

  private double watchers() {
    return registry.get(WATCHERS).gauge().value();
  }

  @Test
  void clientsWithTheSameTagsAddUp() {
    withWatchers(1, registry).leaseKept(new LeaseId(1));
    withWatchers(2, registry).leaseKept(new LeaseId(2));

    assertThat(watchers()).isEqualTo(3);
    assertThat(registry.get("etcd.client.leases").gauge().value()).isEqualTo(2);
  }

  @Test
  void theGaugeOutlivesTheFirstClient() {
    withWatchers(1, registry);
    observers.clear();
    withWatchers(2, registry);

    Eventually.holds(() -> {
      System.gc();
      return watchers() == 2;
    });
  }

  @Test
  void otherTagsAndOtherRegistriesHaveTheirOwnGauges() {
    MeterRegistry other = new SimpleMeterRegistry();
    withWatchers(1, registry, Tag.of("cluster", "a"));
    withWatchers(2, registry, Tag.of("cluster", "b"));
    withWatchers(4, other, Tag.of("cluster", "a"));

    assertThat(registry.get(WATCHERS).tag("cluster", "a").gauge().value()).isEqualTo(1);
    assertThat(registry.get(WATCHERS).tag("cluster", "b").gauge().value()).isEqualTo(2);
    assertThat(other.get(WATCHERS).gauge().value()).isEqualTo(4);
  }

  @Test
  void clientsAddUpIfAFilterDropsTheTagThatTellsThemApart() {
    registry.config().meterFilter(MeterFilter.ignoreTags("cluster"));
    withWatchers(1, registry, Tag.of("cluster", "a"));
    withWatchers(2, registry, Tag.of("cluster", "b"));

    assertThat(watchers()).isEqualTo(3);
  }

  @Test
  void aClearedRegistryGetsTheGaugeAgain() {
    withWatchers(0, registry);
    registry.clear();
    withWatchers(2, registry);

    assertThat(watchers()).isEqualTo(2);
  }

  @Test
  void aWatcherFromBeforeTheObserverTakesNothingFromOtherClients() {
    withWatchers(1, registry);
    withWatchers(0, registry).watcherEnded(new WatchEnd.Closed());

    assertThat(watchers()).isEqualTo(1);
  }
}
