package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.namespace.TestNamespace;
import jakarta.annotation.PreDestroy;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

class JobsAndPartitionsIT {
  private static final String LEAP_DAY = "0 2 29 2 *";

  private final TestNamespace keys = TestNamespace.open();
  private final Coordinator other = Coordinator.of(keys.newClient());
  private final Events events = new Events();

  static final class Events {
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    String next() throws InterruptedException {
      return requireNonNull(seen.poll(30, TimeUnit.SECONDS), "no event");
    }
  }

  record Jobs(Events events) {
    @ScheduledJob(
        value = "invoices",
        cron = "${invoices.cron}",
        zone = "Asia/Tokyo",
        retries = "1",
        retryDelay = "10ms")
    public void bill(JobRun run) throws IOException {
      events.seen.add("attempt " + run.attempt());
      if (run.attempt() == 1) {
        throw new IOException("no paper");
      }
    }
  }

  static class SwitchedOff {
    @ScheduledJob(value = "off", cron = "-")
    public void byCalendar() {}

    @ScheduledJob(value = "off", every = "-")
    public void byPeriod() {}
  }

  record Ticks(Events events) {
    @ScheduledJob(value = "ticks", every = "1s")
    public void tick() {
      events.seen.add("token " + Long.signum(CurrentHold.get().fencingToken()));
    }
  }

  record Endless(Events events) {
    @ScheduledJob(value = "export", cron = LEAP_DAY, zone = "UTC")
    public void export(JobRun run) throws InterruptedException {
      events.seen.add(run.scheduledAt().toString());
      try {
        new CountDownLatch(1).await();
      } finally {
        events.seen.add("ended");
      }
    }

    @PreDestroy
    public void destroy() {
      events.seen.add("destroyed");
    }
  }

  record Tenants(Events events) {
    @Partitioned(value = "tenants", count = "${tenants.count}")
    public void serve(int partition, PartitionHold hold) throws InterruptedException {
      events.seen.add("serving " + partition);
      try {
        new CountDownLatch(1).await();
      } finally {
        hold.saveCheckpoint(Bytes.of("done with " + partition));
      }
    }
  }

  @AfterEach
  void close() {
    other.close();
    keys.close();
  }

  private ConfigurableApplicationContext start(Class<?> bean, String... properties) {
    return Contexts.application(keys, bean)
        .properties(properties)
        .initializers(context -> context.getBeanFactory().registerSingleton("events", events))
        .run();
  }

  private CoordinatedJob registered(String name) {
    CoordinatedJob job = other.job(name);
    Contexts.until(() -> job.status().isPresent());
    return job;
  }

  @Test
  @Tag("smoke")
  void aJobHasTheScheduleAndTheRetriesOfItsAnnotation() throws Exception {
    try (var _ = start(Jobs.class, "invoices.cron=" + LEAP_DAY)) {
      CoordinatedJob job = registered("invoices");
      assertThat(job.status().orElseThrow().nextRun())
          .isEqualTo(Schedule.cron(LEAP_DAY, ZoneId.of("Asia/Tokyo")).next(Instant.now()));

      job.runNow();

      Contexts.until(() -> job.history().size() == 2);
      assertThat(job.history())
          .extracting(JobRecord::outcome)
          .containsExactly(JobRecord.Outcome.SUCCEEDED, JobRecord.Outcome.FAILED);
      assertThat(job.history().get(1).detail()).startsWith("java.io.IOException: no paper");
    }
  }

  @Test
  void aJobThatIsSwitchedOffDoesNotKeepTheJvmAlive() throws Exception {
    Set<Thread> earlier = Thread.getAllStackTraces().keySet();
    try (var _ = start(SwitchedOff.class)) {
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> !earlier.contains(thread))
          .noneMatch(thread -> thread.getName().equals("cornerstone-keep-alive"));
      assertThat(other.job("off").status()).isEmpty();
    }
  }

  @Test
  void aJobRunsAgainAfterItsContextWasStoppedAndStarted() throws Exception {
    try (var context = start(Ticks.class)) {
      assertThat(events.next()).isEqualTo("token 1");

      context.stop();
      events.seen.clear();
      context.start();

      assertThat(events.next()).isEqualTo("token 1");
    }
  }

  @Test
  void anotherInstanceRepeatsTheRunThatAShutdownCutsOff() throws Exception {
    String dueTime;
    try (var _ = start(Endless.class, "cornerstone.close-timeout=2s")) {
      registered("export").runNow();
      dueTime = events.next();
      other.schedule(
          "export",
          Schedule.cron(LEAP_DAY, ZoneId.of("UTC")),
          run -> events.seen.add("again " + run.scheduledAt()));
    }

    assertThat(events.next()).as("before its bean is destroyed").isEqualTo("ended");
    assertThat(List.of(events.next(), events.next())).contains("again " + dueTime);
  }

  @Test
  void aShutdownHandsPartitionsOverWithTheirLastCheckpoints() throws Exception {
    try (var _ = start(Tenants.class, "tenants.count=2")) {
      assertThat(List.of(events.next(), events.next()))
          .containsExactlyInAnyOrder("serving 0", "serving 1");
    }

    other.partitions(
        "tenants",
        2,
        (partition, hold) -> {
          events.seen.add(hold.checkpoint().map(Bytes::utf8).orElse("none"));
          new CountDownLatch(1).await();
        });

    assertThat(List.of(events.next(), events.next()))
        .containsExactlyInAnyOrder("done with 0", "done with 1");
  }
}
