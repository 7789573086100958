package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.annotation.AliasFor;

class ListenerControlIT {
  @RegisterExtension
  static final SharedApplication APP = new SharedApplication(Mailer.class, Handlers.class);

  private final Mailer mailer = APP.bean(Mailer.class);
  private final QueueListeners listeners = APP.bean(QueueListeners.class);

  /** An annotation of the application, composed of two of the starter. */
  @Retention(RetentionPolicy.RUNTIME)
  @QueueListener("")
  @UnderLock("mailbox")
  @interface MailListener {
    @AliasFor(annotation = QueueListener.class, attribute = "value")
    String queue();
  }

  static class Mailer {
    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    @MailListener(queue = "paused")
    public void send(String mail) {
      seen.add(mail + " under " + CurrentHold.get().key().utf8().replaceAll("/.*", ""));
    }

    @QueueListener(value = "failing", errorHandler = "forgiving", deliveriesMax = "1")
    public void fail(Integer number) throws IOException {
      throw new IOException("no " + number);
    }

    @QueueListener(value = "fragile", errorHandler = "pausing")
    public void crash(String item) throws IOException {
      throw new IOException(item);
    }

    public void note(String event) {
      seen.add(event);
    }

    public @Nullable String next() throws InterruptedException {
      return seen.poll(30, TimeUnit.SECONDS);
    }
  }

  static class Handlers {
    @Bean
    QueueErrorHandler pausing(Mailer mailer, QueueListeners listeners) {
      return (item, failure) -> {
        listeners.pause("fragile");
        mailer.note("paused at " + failure.getMessage());
      };
    }

    /** Forgives a payload that cannot be read, and no failure of the method. */
    @Bean
    QueueErrorHandler forgiving(Mailer mailer) {
      return (item, failure) -> {
        boolean isOfMethod = failure.getClass() == IOException.class;
        mailer.note(isOfMethod ? String.valueOf(failure.getMessage()) : "unreadable");
        if (isOfMethod) {
          throw failure;
        }
      };
    }
  }

  @Test
  void aPausedListenerLeavesItemsToOthers() throws Exception {
    CoordinatedQueue<String> queue = APP.other().queue("paused", Codec.UTF8);

    listeners.pause("paused");
    assertThat(listeners.isPaused("paused")).isTrue();
    assertThat(queue.cancel(queue.put("\"dropped\""))).isTrue();
    queue.put("\"kept\"");
    listeners.resume("paused");

    assertThat(mailer.next()).isEqualTo("kept under mailbox");
    assertThat(listeners.isPaused("paused")).isFalse();
    assertThatThrownBy(() -> listeners.pause("pased")).hasMessageContaining("no method has");
  }

  @Test
  void theErrorHandlerDecidesWhetherAnItemIsDone() throws Exception {
    CoordinatedQueue<String> queue = APP.other().queue("failing", Codec.UTF8);

    queue.put("junk");
    String refused = queue.put("7");

    assertThat(mailer.next()).isEqualTo("unreadable");
    assertThat(mailer.next()).isEqualTo("no 7");
    Contexts.until(() -> !queue.deadLetters(9).isEmpty());
    assertThat(queue.deadLetters(9)).extracting(DeadLetter::itemId).containsExactly(refused);
  }

  @Test
  void aListenerCanPauseItself() throws Exception {
    CoordinatedQueue<String> queue = APP.other().queue("fragile", Codec.UTF8);
    listeners.pause("fragile");
    queue.put("\"first\"");
    String second = queue.put("\"second\"");

    listeners.resume("fragile");

    assertThat(mailer.next()).isEqualTo("paused at first");
    assertThat(queue.cancel(second)).isTrue();
  }

  static class Slow {
    private final BlockingQueue<String> begun = new LinkedBlockingQueue<>();
    private final Semaphore ends = new Semaphore(0);

    @QueueListener("slow")
    public void receive(Delivery<String> item) throws InterruptedException {
      begun.add(item.payload());
      ends.acquire();
    }
  }

  @Test
  void aCallThatOutlastsAPauseCountsTowardTheConcurrencyButNotAsAFailure() {
    Slow slow = new Slow();
    try (TestNamespace keys = TestNamespace.open();
        Coordinator other = Coordinator.of(keys.newClient())) {
      CoordinatedQueue<String> queue = other.queue("slow", Codec.UTF8);
      Contexts.on(keys)
          .withPropertyValues("cornerstone.close-timeout=400ms")
          .withBean(Slow.class, () -> slow)
          .run(context -> {
            queue.put("\"first\"");
            assertThat(slow.begun.poll(30, TimeUnit.SECONDS)).isEqualTo("first");
            context.getBean(QueueListeners.class).pause("slow");
            queue.put("\"second\"");
            context.getBean(QueueListeners.class).resume("slow");

            assertThat(queue.async().counts().join().taken()).isOne();
            assertThat(slow.begun).isEmpty();
            slow.ends.release();
            assertThat(slow.begun.poll(30, TimeUnit.SECONDS)).isEqualTo("second");
          });

      CompletableFuture<Integer> deliveries = new CompletableFuture<>();
      queue.startWorker(
          1,
          item -> {
            deliveries.complete(item.deliveries());
            return List.of();
          });
      assertThat(deliveries).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(1);
    }
  }

  static class LoaderProbe {
    private final CompletableFuture<ClassLoader> seen = new CompletableFuture<>();

    @QueueListener("probes")
    public void receive(String item) {
      seen.complete(Thread.currentThread().getContextClassLoader());
    }
  }

  /** Devtools loads the application with a child of the libraries' loader. */
  @Test
  void listenersAndCallbacksHaveTheClassLoaderOfTheApplication() {
    ClassLoader restart = new ClassLoader(getClass().getClassLoader()) {};
    LoaderProbe probe = new LoaderProbe();
    try (TestNamespace keys = TestNamespace.open()) {
      Contexts.on(keys)
          .withClassLoader(restart)
          .withBean(LoaderProbe.class, () -> probe)
          .run(context -> {
            Coordinator coordinator = context.getBean(Coordinator.class);
            CompletableFuture<ClassLoader> ofHandler = new CompletableFuture<>();
            CoordinatedQueue<String> own = coordinator.queue("own", Codec.UTF8);
            own.onItem(
                1, item -> ofHandler.complete(Thread.currentThread().getContextClassLoader()));
            own.put("a");
            coordinator.queue("probes", Codec.UTF8).put("\"a\"");

            assertThat(probe.seen.get(30, TimeUnit.SECONDS)).isSameAs(restart);
            assertThat(ofHandler.get(30, TimeUnit.SECONDS)).isSameAs(restart);
          });
    }
  }
}
