package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.spring.internal.Phases;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;

@WithCluster
class QueueListenerIT {
  public record Mail(String to, int size) {}

  static class Mailer {
    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

    @QueueListener(value = "${queue:mails}", concurrency = "2")
    @UnderLock("mailbox/#{#mails[0].to()}")
    public void send(List<Mail> mails) {
      seen.add(mails);
    }

    @QueueListener(value = "flaky", deliveriesMax = "2")
    public void fail(Delivery<Mail> item) throws IOException {
      seen.add(item.payload().to() + item.deliveries());
      throw new IOException("expected by the test");
    }

    @QueueListener("slow")
    public void linger(Mail mail) throws Exception {
      seen.add(mail);
      mayEnd.get();
    }

    public @Nullable Object next() throws InterruptedException {
      return seen.poll(30, TimeUnit.SECONDS);
    }

    public void finish() {
      mayEnd.complete(null);
    }
  }

  private static ApplicationContextRunner mailer(TestNamespace keys) {
    return Contexts.on(keys)
        .withPropertyValues("cornerstone.close-timeout=60s")
        .withBean("mailer", Mailer.class, Mailer::new, bean -> bean.setLazyInit(true));
  }

  private static CoordinatedQueue<Mail> queue(BeanFactory beans, String name) {
    return beans
        .getBean(Coordinator.class)
        .queue(name, beans.getBean(JsonCodecs.class).of(Mail.class));
  }

  @Test
  void readsAGenericPayloadAndGoesOnAfterABrokenOne(TestNamespace keys) {
    mailer(keys)
        .run(context -> {
          CoordinatedQueue<String> texts =
              context.getBean(Coordinator.class).queue("mails", Codec.UTF8);
          texts.put("not JSON");
          texts.put("[{\"to\": \"anna\", \"size\": 3}]");
          assertThat(context.getBean(Mailer.class).next()).isEqualTo(List.of(new Mail("anna", 3)));
        });
  }

  @Test
  void deliversAgainAfterAFailureUntilTheItemIsADeadLetter(TestNamespace keys) {
    mailer(keys)
        .run(context -> {
          CoordinatedQueue<Mail> flaky = queue(context, "flaky");
          flaky.put(new Mail("anna", 1));
          assertThat(context.getBean(Mailer.class).next()).isEqualTo("anna1");
          assertThat(context.getBean(Mailer.class).next()).isEqualTo("anna2");
          Contexts.until(() -> flaky.deadLetters(1).size() == 1);
        });
  }

  @Test
  void finishesItsItemBeforeTheServerDrainsAndListensAgainAfterARestart(TestNamespace keys) {
    mailer(keys)
        .run(context -> {
          Mailer mailer = context.getBean(Mailer.class);
          SmartLifecycle work = context.getBean("cornerstoneAnnotatedWork", SmartLifecycle.class);
          assertThat(work.getPhase())
              .isGreaterThan(SmartLifecycle.DEFAULT_PHASE - 1024)
              .isLessThan(Phases.REGISTRATION);
          queue(context, "slow").put(new Mail("anna", 1));
          assertThat(mailer.next()).isEqualTo(new Mail("anna", 1));
          CompletableFuture<Void> stopped = new CompletableFuture<>();
          work.stop(() -> stopped.complete(null));
          queue(context, "slow").put(new Mail("ben", 2));
          assertThat(stopped).isNotDone();
          mailer.finish();
          stopped.get();
          context.start();
          assertThat(mailer.next()).isEqualTo(new Mail("ben", 2));
        });
  }
}
