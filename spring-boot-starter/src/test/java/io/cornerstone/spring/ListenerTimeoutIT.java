package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

@WithCluster
class ListenerTimeoutIT {
  static class Hanging {
    @QueueListener(
        value = "mails",
        timeout = "${limit:50ms}",
        deliveriesMax = "1",
        errorHandler = "forgiving")
    public void send(String mail) throws IOException {
      hang();
    }

    @TimerListener(value = "reminders", timeout = "50ms", deliveriesMax = "1")
    public void remind(String reminder) throws IOException {
      hang();
    }

    /** Reports the interrupt as a driver does, with its own exception and a cleared flag. */
    private static void hang() throws IOException {
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        throw new IOException("the call was cancelled");
      }
    }
  }

  @Test
  void aCallThatExceedsItsTimeoutFailsAndBypassesTheErrorHandler(TestNamespace keys) {
    List<Exception> forgiven = new CopyOnWriteArrayList<>();
    Contexts.on(keys)
        .withBean(Hanging.class)
        .withBean(
            "forgiving", QueueErrorHandler.class, () -> (item, failure) -> forgiven.add(failure))
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          CoordinatedQueue<String> mails = coordinator.queue("mails", Codec.UTF8);
          CoordinatedTimers<String> reminders = coordinator.timers("reminders", Codec.UTF8);
          mails.put("\"hello\"");
          reminders.set("order-7", Schedule.at(Instant.now()), "\"call back\"");
          Contexts.until(() -> mails.deadLetters(1).size() == 1);
          Contexts.until(() -> reminders.deadLetters("", "", 1).size() == 1);

          assertThat(mails.deadLetters(1).get(0).lastFailure().orElseThrow().error())
              .contains("not done within 50 ms");
          assertThat(reminders.get("order-7").orElseThrow().lastFailure().orElseThrow().error())
              .contains("not done within 50 ms");
          assertThat(forgiven).isEmpty();
        });
  }

  @Test
  void aTimeoutOfZeroEndsTheStart(TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("limit=0s")
        .withBean(Hanging.class)
        .run(context ->
            assertThat(Contexts.analysisOf(context)).contains("@QueueListener", "is invalid"));
  }
}
