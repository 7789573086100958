package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.TimerRun;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

@WithCluster
class TimerListenerIT {
  public record Reminder(String to) {}

  static class Reminders {
    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

    @TimerListener(value = "${name:plain}", concurrency = "2")
    public void remind(Reminder reminder) {
      seen.add(List.of(reminder, CurrentHold.get().isHeld()));
    }

    @TimerListener(value = "flaky", deliveriesMax = "2", backoff = "10ms")
    public void fail(TimerRun<Reminder> timer) throws IOException {
      seen.add(timer.key() + " " + timer.payload().to() + " " + timer.attempt());
      throw new IOException("expected by the test");
    }

    public @Nullable Object next() throws InterruptedException {
      return seen.poll(30, TimeUnit.SECONDS);
    }
  }

  static class WithoutParameter {
    @TimerListener("reminders")
    public void remind() {}
  }

  @Test
  void passesPayloadsAndRuns(TestNamespace keys) {
    Contexts.on(keys)
        .withBean(Reminders.class)
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          Codec<Reminder> codec = context.getBean(JsonCodecs.class).of(Reminder.class);
          Reminders bean = context.getBean(Reminders.class);
          Schedule now = Schedule.at(Instant.now());

          coordinator.timers("plain", codec).set("order-7", now, new Reminder("anna"));
          assertThat(bean.next()).isEqualTo(List.of(new Reminder("anna"), true));

          CoordinatedTimers<Reminder> flaky = coordinator.timers("flaky", codec);
          flaky.set("order-8", now, new Reminder("bert"));
          assertThat(bean.next()).isEqualTo("order-8 bert 1");
          assertThat(bean.next()).isEqualTo("order-8 bert 2");
          Contexts.until(() -> flaky.deadLetters("", "", 1).size() == 1);
        });
  }

  @Test
  void aMethodWithoutAParameterEndsTheStart(TestNamespace keys) {
    Contexts.on(keys)
        .withBean(WithoutParameter.class)
        .run(context ->
            assertThat(Contexts.analysisOf(context))
                .contains("@TimerListener", "must take one parameter"));
  }
}
