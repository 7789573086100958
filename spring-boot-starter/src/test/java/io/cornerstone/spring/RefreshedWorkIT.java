package io.cornerstone.spring;

import static io.cornerstone.spring.Contexts.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CurrentWork;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.spring.config.CornerstoneConfigAutoConfiguration;
import io.cornerstone.testkit.namespace.TestNamespace;
import jakarta.annotation.PreDestroy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/** Annotated methods while the imported configuration changes. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class RefreshedWorkIT {
  private final TestNamespace keys = TestNamespace.open();
  private final Client client = keys.newClient();

  static class Journal {
    final List<String> lines = new CopyOnWriteArrayList<>();
    final Set<Long> tokens = ConcurrentHashMap.newKeySet();
    final CountDownLatch mayEnd = new CountDownLatch(1);
  }

  @RefreshScope
  static class Prices {
    private final Journal journal;
    private final int discount;

    Prices(Journal journal, @Value("${discount:0}") int discount) {
      this.journal = journal;
      this.discount = discount;
    }

    public int discount() {
      return discount;
    }

    @ScheduledJob(value = "reprice", onDemand = true)
    @UnderLock("prices")
    public void reprice() throws InterruptedException {
      journal.lines.add("begin " + discount);
      journal.mayEnd.await();
      journal.lines.add("end " + discount + ", locked: " + CurrentHold.get("prices").isHeld());
    }
  }

  @RefreshScope
  static class Feed {
    private final Journal journal;
    private final int discount;

    Feed(Journal journal, @Value("${discount:0}") int discount) {
      this.journal = journal;
      this.discount = discount;
    }

    public int discount() {
      return discount;
    }

    /** As a read of a socket, its wait ignores interrupts. */
    @Partitioned(value = "feed", count = "1")
    public void serve(int partition, PartitionHold hold) throws InterruptedException {
      CompletableFuture<Boolean> socket = new CompletableFuture<>();
      CurrentWork.onStop(() -> socket.complete(true));
      journal.tokens.add(hold.fencingToken());
      journal.lines.add("begin " + discount);
      try {
        socket.join();
        new CountDownLatch(1).await();
      } finally {
        journal.lines.add("end " + discount);
      }
    }
  }

  static class Reports {
    @ScheduledJob(value = "daily", cron = "${daily:0 2 * * *}")
    public void daily() {}

    @ScheduledJob(value = "weekly", cron = "${weekly:-}")
    public void weekly() {}

    @QueueListener(value = "reports-${random.uuid}", concurrency = "${workers:1}")
    public void print(String report) {}
  }

  static class Listening {
    @QueueListener("items")
    public void handle(String item) {}

    public void shutdown() {}
  }

  static class Closing extends Listening {
    @PreDestroy
    void release() {}
  }

  static class Destroyed {
    @Bean
    @RefreshScope
    Listening inferred() {
      return new Listening();
    }

    @Bean(destroyMethod = "")
    @RefreshScope
    Closing annotated() {
      return new Closing();
    }

    @Bean(destroyMethod = "")
    @RefreshScope
    Listening harmless() {
      return new Listening();
    }

    @Bean
    Closing singleton() {
      return new Closing();
    }
  }

  @AfterEach
  void close() {
    client.close();
    keys.close();
  }

  private ConfigurableApplicationContext start(Class<?> bean) {
    return Contexts.application(keys, Journal.class, bean)
        .sources(RefreshAutoConfiguration.class, CornerstoneConfigAutoConfiguration.class)
        .properties("spring.cloud.inetutils.ignored-interfaces=.*")
        .run("--spring.config.import=optional:cornerstone:config/");
  }

  private void change(ConfigurableApplicationContext context, String name, String value) {
    AtomicBoolean isApplied = new AtomicBoolean();
    context.addApplicationListener(event -> {
      if (event instanceof RefreshScopeRefreshedEvent) {
        isApplied.set(true);
      }
    });
    client.kv().put("config/" + name, value).join();
    until(isApplied::get);
  }

  @Test
  void aRunningJobHoldsUpNoChangeAndTheNextRunHasTheNewBean() throws Exception {
    try (ConfigurableApplicationContext context = start(Prices.class)) {
      Journal journal = context.getBean(Journal.class);
      CoordinatedJob job = context.getBean(Coordinator.class).job("reprice");
      until(() -> job.status().isPresent());
      job.runNow();
      until(() -> journal.lines.contains("begin 0"));

      change(context, "banner", "sale");
      change(context, "discount", "5");

      assertThat(context.getBean(Prices.class).discount()).isEqualTo(5);
      journal.mayEnd.countDown();
      job.runNow();
      until(() -> journal.lines.size() == 4);
      assertThat(journal.lines)
          .containsExactly("begin 0", "end 0, locked: true", "begin 5", "end 5, locked: true");
    }
  }

  @Test
  void aPartitionRestartsOnTheNewBeanAndKeepsItsOwner(CapturedOutput log) {
    try (ConfigurableApplicationContext context = start(Feed.class)) {
      Journal journal = context.getBean(Journal.class);
      until(() -> journal.lines.contains("begin 0"));

      change(context, "discount", "5");

      assertThat(context.getBean(Feed.class).discount()).isEqualTo(5);
      until(() -> journal.lines.size() == 3);
      assertThat(journal.lines).containsExactly("begin 0", "end 0", "begin 5");
      assertThat(journal.tokens).hasSize(1);
      assertThat(log).doesNotContain("of feed failed");
    }
  }

  @Test
  void warnsOfARefreshedBeanThatHasADestroyMethod(CapturedOutput log) {
    start(Destroyed.class).close();

    assertThat(log.getAll().lines().filter(line -> line.contains("destroy method")))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("bean inferred"),
            line -> assertThat(line).contains("bean annotated"));
  }

  @Test
  void warnsOnceOfEachChangedAttribute(CapturedOutput log) {
    try (ConfigurableApplicationContext context = start(Reports.class)) {
      change(context, "daily", "0 3 * * *");
      change(context, "weekly", "0 3 * * 1");
      change(context, "workers", "2");
      change(context, "daily", "0 2 * * *");

      assertThat(log.getAll().lines().filter(line -> line.contains("until you restart")))
          .satisfiesExactly(
              line -> assertThat(line).contains("cron", "${daily:", "Reports.daily"),
              line -> assertThat(line).contains("cron", "Reports.weekly"),
              line -> assertThat(line).contains("concurrency", "Reports.print"));
    }
  }
}
