package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

/** A call of a queue listener that outlasts a pause. */
@ExtendWith(OutputCaptureExtension.class)
class ListenerPauseIT {
  private final TestNamespace keys = TestNamespace.open();
  private final Coordinator other = Coordinator.of(keys.newClient());
  private final CoordinatedQueue<String> queue = other.queue("q", Codec.UTF8);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final Semaphore ends = new Semaphore(0);
  private final CompletableFuture<QueueListeners> listeners = new CompletableFuture<>();

  class Listener {
    /** The item "pause" pauses its own queue, which returns at once. Then all items block. */
    @QueueListener(value = "q", timeout = "${limit:}", deliveriesMax = "1")
    public void receive(String item) {
      if (item.equals("pause")) {
        listeners.join().pause("q");
      }
      calls.add(item);
      ends.acquireUninterruptibly();
    }

    @QueueListener(value = "control", errorHandler = "pausing")
    public void control(Boolean fails) throws IOException {
      if (fails) {
        throw new IOException();
      }
      pauseAndReport();
    }
  }

  private void pauseAndReport() {
    listeners.join().pause("q");
    calls.add("paused");
  }

  @AfterEach
  void close() {
    ends.release(100);
    other.close();
    keys.close();
  }

  private ApplicationContextRunner application(String closeTimeout) {
    return Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=" + closeTimeout)
        .withBean("pausing", QueueErrorHandler.class, () -> (item, failure) -> pauseAndReport())
        .withBean(Listener.class, Listener::new);
  }

  /** Returns when the listener is paused, and one of its calls still runs. */
  private QueueListeners pauseBesideACall(ConfigurableApplicationContext context)
      throws InterruptedException {
    listeners.complete(context.getBean(QueueListeners.class));
    queue.put("\"pause\"");
    Contexts.until(() -> calls.contains("pause"));
    return listeners.join();
  }

  @Test
  void aResumedListenerTakesNoItemThatItCannotHandle(CapturedOutput log) {
    application("5s")
        .withPropertyValues("limit=200ms")
        .run(context -> {
          QueueListeners control = pauseBesideACall(context);
          queue.put("\"healthy\"");
          control.resume("q");

          // This warning comes a second after the timeout, so another timeout has passed too.
          Contexts.until(() -> log.getAll().contains("is stuck until it returns"));
          assertThat(queue.async().counts().join()).isEqualTo(new QueueCounts(1, 1, 0, 0));
          Delivery<String> ofIdleInstance = queue.async().take(Duration.ofSeconds(30)).join();
          assertThat(ofIdleInstance.deliveries()).isOne();

          ends.release(2);
          queue.put("\"later\"");
          Contexts.until(() -> calls.contains("later"));
          assertThat(calls).containsExactly("pause", "later");
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "resume and pause", "stop", "resume and stop"})
  void aSecondPauseAndTheShutdownWaitForTheCallUpToTheCloseTimeout(
      String steps, CapturedOutput log) {
    application("300ms")
        .run(context -> {
          QueueListeners control = pauseBesideACall(context);
          if (steps.startsWith("resume")) {
            control.resume("q");
          }
          Runnable end = steps.endsWith("stop") ? context::stop : () -> control.pause("q");

          long start = System.nanoTime();
          end.run();

          assertThat(Duration.ofNanos(System.nanoTime() - start))
              .isGreaterThanOrEqualTo(Duration.ofMillis(300));
          assertThat(log).contains("has not ended within");
          ends.release();
        });
  }

  @Test
  void aSecondPauseReturnsWhenTheCallHasEndedAndItsItemIsDone() {
    application("60s")
        .run(context -> {
          QueueListeners control = pauseBesideACall(context);
          Thread pausing = new Thread(() -> control.pause("q"));

          pausing.start();
          Contexts.until(
              () -> pausing.getState() == Thread.State.TIMED_WAITING || !pausing.isAlive());
          assertThat(pausing.isAlive()).isTrue();
          ends.release();

          Contexts.until(() -> !pausing.isAlive());
          assertThat(queue.async().counts().join()).isEqualTo(new QueueCounts(0, 0, 0, 0));
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPauseFromAListenerOrAnErrorHandlerDoesNotWaitForTheCall(boolean isOfErrorHandler) {
    application("60s")
        .run(context -> {
          QueueListeners control = pauseBesideACall(context);
          control.resume("q");

          other.queue("control", Codec.UTF8).put(String.valueOf(isOfErrorHandler));

          Contexts.until(() -> calls.contains("paused"));
          assertThat(control.isPaused("q")).isTrue();
          ends.release();
        });
  }

  /** The interceptor belongs to a call of the queue that it pauses, or of another one. */
  @ParameterizedTest
  @CsvSource({"q, true", "q, false", "idle, true", "idle, false"})
  void aPauseFromAnInterceptorWaitsNeitherForItsCallNorForAnEarlierOne(
      String name, boolean isBefore) {
    WorkInterceptor breaker =
        work -> {
          if (!isBefore) {
            work.proceed();
          }
          if (work.name().equals(name)) {
            pauseAndReport();
          }
          if (isBefore) {
            work.proceed();
          }
        };
    application("60s")
        .withBean(Idle.class, Idle::new)
        .withBean(WorkInterceptor.class, () -> breaker)
        .run(context -> {
          if (name.equals("q")) {
            listeners.complete(context.getBean(QueueListeners.class));
            ends.release();
          } else {
            pauseBesideACall(context);
          }
          CoordinatedQueue<String> intercepted = other.queue(name, Codec.UTF8);

          intercepted.put("\"item\"");

          Contexts.until(() -> calls.contains("paused"));
          QueueCounts empty = new QueueCounts(0, 0, 0, 0);
          Contexts.until(() -> intercepted.async().counts().join().equals(empty));
          assertThat(listeners.join().isPaused("q")).isTrue();
          assertThat(calls).containsOnlyOnce("item");
          ends.release();
        });
  }

  class Idle {
    @QueueListener("idle")
    public void receive(String item) {
      calls.add(item);
    }
  }

  @Test
  void aPauseFromAHandlerThatIsNoListenerWaitsForTheCall(CapturedOutput log) {
    application("300ms")
        .run(context -> {
          pauseBesideACall(context);
          CoordinatedQueue<String> plain =
              context.getBean(Coordinator.class).queue("plain", Codec.UTF8);
          plain.onItem(1, item -> pauseAndReport());

          plain.put("item");

          Contexts.until(() -> calls.contains("paused"));
          assertThat(log).contains("has not ended within");
          ends.release();
        });
  }

  class Twice {
    @QueueListener(value = "twice", concurrency = "2")
    public void receive(String item) {
      calls.add(item);
      Contexts.until(() -> calls.size() >= 2);
      listeners.join().pause("twice");
      listeners.join().resume("twice");
      listeners.join().pause("twice");
      calls.add("returned");
    }
  }

  @Test
  void callsThatPauseTheirOwnQueueAgainWaitNeitherForThemselvesNorForEachOther() {
    application("60s")
        .withBean(Twice.class, Twice::new)
        .run(context -> {
          listeners.complete(context.getBean(QueueListeners.class));
          other.queue("twice", Codec.UTF8).put("\"item\"");
          other.queue("twice", Codec.UTF8).put("\"item\"");

          Contexts.until(() -> calls.size() == 4);
          assertThat(calls).containsExactly("item", "item", "returned", "returned");
        });
  }
}
