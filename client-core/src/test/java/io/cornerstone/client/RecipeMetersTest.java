package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.internal.observe.Observers;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The events of recipes in Micrometer and in JDK Flight Recorder. */
class RecipeMetersTest {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final MockClock clock = new MockClock();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);

  private static void reportAll(RecipeObserver observer, String name) {
    observer.waitEnded("lock", name, SECOND, "acquired");
    observer.campaignStarted(name);
    observer.holdBegan("lock", name);
    observer.holdEnded("lock", name, SECOND, Optional.of("KEY_DELETED"));
    observer.leaderChanged(name);
    observer.handlerEnded("queue", name, SECOND, true);
    observer.handlerCutOff("queue", name, SECOND);
    observer.queueMeasured(name, new QueueDepth(1, 2, 3, 4, Optional.of(SECOND)));
  }

  @Test
  void idsInNamesShareALabel() {
    MicrometerObserver observer = new MicrometerObserver(registry);

    reportAll(observer, "s3/orders/17");
    reportAll(observer, "s3/orders/0b9e6a52-7c1d-4a0e-9f3b-5d2c8e1f4a67");

    assertThat(registry.get("etcd.recipes.holds").tag("name", "s3/orders/*").timer().count())
        .isEqualTo(2);
    assertThat(registry.get("etcd.recipes.losses").tag("cause", "KEY_DELETED").counter().count())
        .isEqualTo(2);
  }

  @Test
  void theFirstRunCreatesTheSeriesOfAllEnds() {
    MicrometerObserver observer = new MicrometerObserver(registry);

    observer.handlerEnded("job", "bills", SECOND, false);
    Timer failed = registry.get("etcd.recipes.handlers").tag("outcome", "failed").timer();
    Counter cutOffs = registry.get("etcd.recipes.handlers.cutoffs").tag("name", "bills").counter();
    assertThat(cutOffs.count()).isZero();

    observer.handlerCutOff("job", "bills", SECOND);
    assertThat(cutOffs.count()).isOne();
    assertThat(failed.count()).isZero();
    assertThat(registry.get("etcd.recipes.handlers").tag("outcome", "ok").timer().count()).isOne();
  }

  @Test
  void aGaugeCountsThePartitionsThatAreOwned() {
    MicrometerObserver observer = new MicrometerObserver(registry);
    observer.holdBegan("lock", "tenants");
    observer.holdBegan("partitions", "tenants");
    observer.holdBegan("partitions", "tenants");
    observer.holdEnded("partitions", "tenants", SECOND, Optional.empty());

    assertThat(registry.get("etcd.recipes.partitions.owned").tag("name", "tenants").gauge().value())
        .isOne();
  }

  @Test
  void gaugesShowTheHoldsAndTheAgeOfTheOldestAmongAllObservers() {
    MicrometerObserver first = new MicrometerObserver(registry);
    MicrometerObserver second = new MicrometerObserver(registry);
    first.holdBegan("lock", "orders/1");
    clock.add(SECOND.multipliedBy(10));
    first.holdBegan("lock", "orders/2");
    second.holdBegan("lock", "orders/3");
    clock.add(SECOND);
    Gauge held = registry.get("etcd.recipes.held").tag("name", "orders/*").gauge();
    Gauge age = registry.get("etcd.recipes.held.oldest.age").tag("kind", "lock").gauge();
    assertThat(List.of(held.value(), age.value())).containsExactly(3.0, 11.0);

    first.holdEnded("lock", "orders/2", SECOND, Optional.empty());
    assertThat(List.of(held.value(), age.value())).containsExactly(2.0, 11.0);
    first.holdEnded("lock", "orders/1", SECOND.multipliedBy(11), Optional.empty());
    assertThat(List.of(held.value(), age.value())).containsExactly(1.0, 1.0);
    second.holdEnded("lock", "orders/3", SECOND, Optional.empty());
    second.holdEnded("lock", "orders/4", SECOND, Optional.empty()); // From before the observer.
    assertThat(List.of(held.value(), age.value())).containsExactly(0.0, 0.0);
  }

  @Test
  void aCandidateThatHasNeverLedShowsZero() {
    MicrometerObserver observer = new MicrometerObserver(registry);
    observer.campaignStarted("scheduler");
    Gauge leading = registry.get("etcd.recipes.leading").tag("name", "scheduler").gauge();
    assertThat(leading.value()).isZero();

    observer.holdBegan("election", "scheduler");
    assertThat(leading.value()).isOne();
    observer.holdEnded("election", "scheduler", SECOND, Optional.empty());
    assertThat(leading.value()).isZero();
  }

  @Test
  void furtherNamesAndObserversAddNoSeries() {
    for (int i = 0; i < 60; i++) {
      reportAll(new MicrometerObserver(registry), "user" + i);
    }
    int series = registry.getMeters().size();

    for (int i = 60; i < 200; i++) {
      reportAll(new MicrometerObserver(registry), "user" + i);
    }

    assertThat(registry.getMeters()).hasSize(series);
    assertThat(registry.get("etcd.recipes.waits").tag("name", "(other)").timer().count())
        .isEqualTo(150);
  }

  @Test
  void aGaugeShowsTheLastDepthFromAnyObserverUntilThatIsOld() {
    reportAll(new MicrometerObserver(registry), "jobs");
    new MicrometerObserver(registry)
        .queueMeasured("jobs", new QueueDepth(7, 0, 0, 0, Optional.of(SECOND)));
    Gauge waiting = registry.get("etcd.recipes.queue.items").tag("state", "waiting").gauge();

    assertThat(waiting.value()).isEqualTo(7);
    assertThat(registry.get("etcd.recipes.queue.oldest.age").gauge().value()).isEqualTo(1);
    clock.add(Duration.ofMinutes(2));
    assertThat(waiting.value()).isNaN();
  }

  @Test
  void eachJobHasAGaugeAndJobsThatAreGoneMakeRoom() {
    MicrometerObserver observer = new MicrometerObserver(registry);
    for (int i = 0; i <= 2_000; i++) {
      observer.jobMeasured("tenants/" + i, Duration.ofSeconds(i));
    }
    String age = "etcd.recipes.job.success.age";
    assertThat(registry.get(age).gauges()).hasSize(2_000);
    assertThat(registry.get(age).tag("name", "tenants/1999").gauge().value()).isEqualTo(1_999);

    clock.add(Duration.ofMinutes(2));
    observer.jobMeasured("tenants/0", SECOND);
    observer.jobMeasured("tenants/2000", SECOND);

    assertThat(registry.get(age).gauges()).hasSize(2_000);
    assertThat(registry.get(age).tag("name", "tenants/0").gauge().value()).isEqualTo(1);
    assertThat(registry.get(age).tag("name", "tenants/2000").gauge().value()).isEqualTo(1);
    assertThat(registry.get(age).tag("name", "tenants/1999").gauge().value()).isNaN();
  }

  /** Micrometer warns of a gauge that is registered twice. */
  @Test
  void aGaugeIsRegisteredAgainOnlyAfterItsRemoval() {
    MicrometerObserver observer = new MicrometerObserver(registry);
    QueueDepth depth = new QueueDepth(7, 0, 0, 0, Optional.of(SECOND));
    observer.queueMeasured("jobs", depth);
    List<String> registered = new ArrayList<>();
    registry
        .config()
        .meterFilter(
            new MeterFilter() {
              @Override
              public Meter.Id map(Meter.Id id) {
                registered.add(id.getName());
                return id;
              }
            });
    registry.remove(registry.get("etcd.recipes.queue.oldest.age").gauge());

    observer.queueMeasured("jobs", depth);

    assertThat(registered).containsOnly("etcd.recipes.queue.oldest.age");
  }

  @Test
  void aRecordingNeedsNoObserver(@TempDir Path folder) throws IOException {
    Observers observers = new Observers(Runnable::run);
    Path file = folder.resolve("recipes.jfr");
    try (Recording recording = new Recording()) {
      recording.start();
      reportAll(observers.ofRecipes().orElseThrow(), "recorded");
      recording.stop();
      recording.dump(file);
    }

    assertThat(RecordingFile.readAllEvents(file))
        .filteredOn(event -> event.getEventType().getName().startsWith("io.cornerstone.recipes."))
        .hasSize(6)
        .allMatch(event -> event.getString("name").equals("recorded"));
  }
}
