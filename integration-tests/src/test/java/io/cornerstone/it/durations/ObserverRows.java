package io.cornerstone.it.durations;

import static io.cornerstone.it.durations.Rig.NAME;
import static io.cornerstone.it.durations.Rig.WHILE;
import static io.cornerstone.it.durations.Rig.YEARS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.observe.micrometer.MicrometerObserver;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The rows of {@link LargestDurationsIT} for observers. */
record ObserverRows(Rows rows) {
  void add() {
    addTimers();
    addGauges();
  }

  private void addTimers() {
    measures(
        "waitEnded(String, String, Duration, String)",
        (observer, time) -> observer.waitEnded("lock", NAME, time, "acquired"),
        meters ->
            assertYears(meters.get("etcd.recipes.waits").timer().totalTime(TimeUnit.SECONDS)));
    measures(
        "holdEnded(String, String, Duration, Optional)",
        (observer, time) -> observer.holdEnded("lock", NAME, time, Optional.empty()),
        meters ->
            assertYears(meters.get("etcd.recipes.holds").timer().totalTime(TimeUnit.SECONDS)));
    measures(
        "handlerEnded(String, String, Duration, boolean)",
        (observer, time) -> observer.handlerEnded("queue", NAME, time, false),
        meters ->
            assertYears(
                meters
                    .get("etcd.recipes.handlers")
                    .tag("outcome", "ok")
                    .timer()
                    .totalTime(TimeUnit.SECONDS)));
    measures(
        "handlerCutOff(String, String, Duration)",
        (observer, time) -> observer.handlerCutOff("queue", NAME, time),
        meters ->
            assertThat(meters.get("etcd.recipes.handlers.cutoffs").counter().count()).isOne());
  }

  private void addGauges() {
    measures(
        "jobMeasured(String, Duration)",
        (observer, time) -> observer.jobMeasured(NAME, time),
        showsYears("job.success.age"));
    measures(
        "jobDelayMeasured(String, Duration)",
        (observer, time) -> observer.jobDelayMeasured(NAME, time),
        showsYears("job.overdue"));
    measures(
        "backlogMeasured(String, Duration)",
        (observer, time) -> {
          measureQueue(observer, WHILE);
          observer.backlogMeasured(NAME, time);
        },
        showsYears("queue.waiting.age"));
    rows.add(
        "QueueDepth(long, long, long, long, Optional)",
        row(ObserverRows::measureQueue, showsYears("queue.oldest.age")));
  }

  private static void measureQueue(RecipeObserver observer, Duration age) {
    observer.queueMeasured(NAME, new QueueDepth(1, 0, 0, 0, Optional.of(age)));
  }

  /** The methods of the interface have no effect of their own, so they share the row. */
  private void measures(
      String method, BiConsumer<RecipeObserver, Duration> call, Consumer<MeterRegistry> check) {
    rows.add("RecipeObserver." + method, row(call, check));
    rows.add("MicrometerObserver." + method, row(call, check));
  }

  private static Rows.Row row(
      BiConsumer<RecipeObserver, Duration> call, Consumer<MeterRegistry> check) {
    return time -> {
      MeterRegistry meters = new SimpleMeterRegistry();
      call.accept(new MicrometerObserver(meters), time);
      check.accept(meters);
    };
  }

  private static Consumer<MeterRegistry> showsYears(String gauge) {
    return meters -> assertYears(meters.get("etcd.recipes." + gauge).gauge().value());
  }

  private static void assertYears(double seconds) {
    assertThat(seconds).isFinite().isGreaterThan((double) YEARS.toSeconds());
  }
}
