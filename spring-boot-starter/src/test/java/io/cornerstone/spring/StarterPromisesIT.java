package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.JobRecord;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/**
 * Tries what the annotations promise with a stuck call, with odd failures and with their rarer
 * attributes.
 */
class StarterPromisesIT {
  private final TestNamespace keys = TestNamespace.open();
  private final Coordinator other = Coordinator.of(keys.newClient());
  private final CoordinatedQueue<String> queue = other.queue("q", Codec.UTF8);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Semaphore ends = new Semaphore(0);

  @AfterEach
  void close() {
    ends.release(100);
    other.close();
    keys.close();
  }

  private ApplicationContextRunner application() {
    return Contexts.on(keys).withPropertyValues("cornerstone.close-timeout=200ms");
  }

  class Stuck {
    @QueueListener(value = "q", deliveriesMax = "1")
    public void receive(String item) {
      calls.add(item);
      ends.acquireUninterruptibly();
    }
  }

  @Test
  void aPauseWaitsForEachListenerInTurnAndLeavesTheBacklog() {
    application()
        .withBean("first", Stuck.class, Stuck::new)
        .withBean("second", Stuck.class, Stuck::new)
        .run(context -> {
          for (int i = 0; i < 10; i++) {
            queue.put("\"item\"");
          }
          Contexts.until(() -> calls.size() == 2);
          long start = System.nanoTime();
          context.getBean(QueueListeners.class).pause("q");
          assertThat(Duration.ofNanos(System.nanoTime() - start))
              .isGreaterThanOrEqualTo(Duration.ofMillis(400));
          ends.release(10);
          Contexts.until(() -> queue.async().counts().join().equals(new QueueCounts(8, 0, 0, 0)));
          assertThat(calls).hasSize(2);
        });
  }

  class Failing {
    @QueueListener(value = "q", errorHandler = "forgiving", deliveriesMax = "1")
    public void receive(String item) {
      throw new AssertionError(item);
    }

    /** With the default of either pause, these attempts would take minutes. */
    @TimerListener(value = "t", deliveriesMax = "18", backoff = "1ms", backoffMax = "1ms")
    public void remind(String payload) throws IOException {
      calls.add(payload);
      throw new IOException();
    }
  }

  private ApplicationContextRunner failing() {
    return application()
        .withBean(Failing.class, Failing::new)
        .withBean(
            "forgiving", QueueErrorHandler.class, () -> (item, failure) -> calls.add("forgiven"));
  }

  @Test
  void anErrorBypassesTheErrorHandlerAndFailsItsItem() {
    failing()
        .run(context -> {
          queue.put("\"item\"");
          Contexts.until(() -> !queue.deadLetters(1).isEmpty());
          assertThat(calls).isEmpty();
        });
  }

  @Test
  void aTimerHasTheAttemptsAndThePausesOfItsAnnotation() {
    failing()
        .run(context -> {
          CoordinatedTimers<String> timers = other.timers("t", Codec.UTF8);
          timers.set("k", Schedule.at(Instant.EPOCH), "\"payload\"");
          Contexts.until(() -> !timers.deadLetters("", "", 1).isEmpty());
          assertThat(calls).hasSize(18);
        });
  }

  /** Both methods succeed only after more than the default of ten attempts. */
  class Tireless {
    @QueueListener(value = "q", deliveriesMax = "0", backoff = "1ms", backoffMax = "1ms")
    public void receive(Delivery<String> item) throws IOException {
      succeedLate(item.deliveries(), item.payload());
    }

    @TimerListener(value = "t", deliveriesMax = "0", backoff = "1ms", backoffMax = "1ms")
    public void remind(TimerRun<String> timer) throws IOException {
      succeedLate(timer.attempt(), timer.payload());
    }

    private void succeedLate(int attempt, String payload) throws IOException {
      if (attempt <= 11) {
        throw new IOException();
      }
      calls.add(payload);
    }
  }

  @Test
  void zeroDeliveriesMeanNoLimit() {
    application()
        .withBean(Tireless.class, Tireless::new)
        .run(context -> {
          assertThat(context).hasNotFailed();
          queue.put("\"item\"");
          other.timers("t", Codec.UTF8).set("k", Schedule.at(Instant.EPOCH), "\"timer\"");
          Contexts.until(() -> calls.size() == 2);
          assertThat(calls).containsExactlyInAnyOrder("item", "timer");
        });
  }

  static class OfText {
    @QueueListener(value = "q", deliveriesMax = "1")
    public void receive(String item) {}

    @TimerListener(value = "t", deliveriesMax = "1")
    public void remind(TimerRun<String> timer) {
      var _ = timer.payload();
    }
  }

  @Test
  void theFailureOfPlainTextSaysHowToWriteAString() {
    CoordinatedTimers<String> timers = other.timers("t", Codec.UTF8);
    application()
        .withBean(OfText.class)
        .run(context -> {
          queue.put("plain text");
          timers.set("k", Schedule.at(Instant.EPOCH), "plain text");
          Contexts.until(
              () -> !queue.deadLetters(1).isEmpty() && !timers.deadLetters("", "", 1).isEmpty());

          for (var failure :
              List.of(
                  queue.deadLetters(1).get(0).lastFailure(),
                  timers.deadLetters("", "", 1).get(0).lastFailure())) {
            assertThat(failure.orElseThrow().error())
                .startsWith("java.lang.IllegalArgumentException: listeners read JSON")
                .contains("JsonCodecs.of(String.class)", "cannot read java.lang.String from JSON");
          }
        });
  }

  class Jobs {
    @ScheduledJob(value = "j", quartz = "0 0 9 ? * 2 2199", zone = "UTC", repeats = "0")
    public void run() throws InterruptedException {
      calls.add("ran");
      ends.acquire();
    }
  }

  @Test
  void aJobHasTheDialectAndTheRepeatsOfItsAnnotation() throws Exception {
    CoordinatedJob job = other.job("j");
    Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=2s")
        .withBean(Jobs.class, Jobs::new)
        .run(context -> {
          Contexts.until(() -> job.status().isPresent());
          assertThat(job.status().orElseThrow().nextRun())
              .contains(Instant.parse("2199-01-07T09:00:00Z"));
          job.runNow();
          Contexts.until(() -> !calls.isEmpty());
        });
    other.schedule(
        "j", Schedule.quartz("0 0 9 ? * 2 2199", ZoneId.of("UTC")), run -> calls.add("repeated"));
    Contexts.until(() -> !job.history().isEmpty());
    assertThat(job.status().orElseThrow().nextRun())
        .contains(Instant.parse("2199-01-07T09:00:00Z"));
    assertThat(job.history())
        .extracting(JobRecord::outcome)
        .containsExactly(JobRecord.Outcome.CUT_OFF);
    assertThat(calls).containsExactly("ran");
  }

  class Late {
    @ScheduledJob(value = "j", every = "100ms", catchUp = "1000")
    public void run(JobRun run) {
      Contexts.until(() -> Instant.now().isAfter(run.scheduledAt().plusMillis(300)));
      calls.add(run.scheduledAt().toString());
    }
  }

  @Test
  void aJobHasTheCatchUpOfItsAnnotation() {
    application()
        .withBean(Late.class, Late::new)
        .run(context -> Contexts.until(() -> calls.size() >= 2));
    assertThat(Instant.parse(calls.get(1))).isEqualTo(Instant.parse(calls.get(0)).plusMillis(100));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void propertiesSwitchTheHealthAndTheSelfDescription(boolean isOn) {
    application()
        .withPropertyValues(
            "management.health.cornerstone.enabled=" + isOn, "cornerstone.self-description=" + isOn)
        .run(context -> {
          assertThat(context.containsBean("cornerstoneHealthIndicator")).isEqualTo(isOn);
          var notes =
              context
                  .getBean(Coordinator.class)
                  .lock("a")
                  .call(
                      Duration.ofSeconds(30),
                      hold -> other.client().kv().get(KeyRange.prefix("a!about/")).join());
          assertThat(notes.kvs()).hasSize(isOn ? 1 : 0);
        });
  }

  static class Accounts {
    @UnderLock(names = "#{@region}/#{#numbers}")
    public boolean holds(String name, int... numbers) {
      return CurrentHold.get(name).isHeld();
    }
  }

  @Test
  void namesCanComeFromABeanAndAnArrayWithRepetitions() {
    application()
        .withBean("region", String.class, () -> "eu")
        .withBean(Accounts.class)
        .run(context -> {
          Accounts accounts = context.getBean(Accounts.class);
          assertThat(accounts.holds("eu/8", 7, 8, 7)).isTrue();
          assertThatThrownBy(() -> accounts.holds("eu/"))
              .isInstanceOf(IllegalArgumentException.class);
        });
  }
}
