package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.retry.annotation.Backoff;
import org.springframework.retry.annotation.RetryConfiguration;
import org.springframework.retry.annotation.Retryable;

/** The start warns exactly if retries or a cache run inside the lock of their method. */
@ExtendWith(OutputCaptureExtension.class)
class InnerAdviceIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  static class Accounts {
    private final List<Long> tokens = new ArrayList<>();

    @UnderLock("account")
    @Retryable(backoff = @Backoff(1))
    public void book() {
      tokens.add(CurrentHold.get().fencingToken());
      throw new IllegalStateException("planted");
    }

    public int acquisitions() {
      assertThat(tokens).hasSize(3);
      return Set.copyOf(tokens).size();
    }
  }

  @Retryable
  interface Retried {
    void onInterface();
  }

  @Cacheable("prices")
  static class Prices implements Retried {
    @Override
    @UnderLock("price")
    public void onInterface() {}

    public void unlocked() {}
  }

  @EnableCaching(proxyTargetClass = true)
  static class Caching {}

  /** What {@code @EnableRetry} imports; the annotation itself needs AspectJ. */
  @SuppressWarnings("serial")
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static class Retries extends RetryConfiguration {
    private final int order;

    Retries(int order) {
      this.order = order;
    }

    @Override
    public int getOrder() {
      return order;
    }
  }

  private ApplicationContextRunner runner() {
    return Contexts.bare().withPropertyValues(cluster.properties().toArray(String[]::new));
  }

  private int acquisitionsOfThreeAttempts(int retryOrder) {
    AtomicInteger acquisitions = new AtomicInteger();
    runner()
        .withBean(Retries.class, () -> new Retries(retryOrder))
        .withBean(Accounts.class)
        .run(context -> {
          Accounts accounts = context.getBean(Accounts.class);
          assertThatThrownBy(accounts::book).hasMessage("planted");
          acquisitions.set(accounts.acquisitions());
        });
    return acquisitions.get();
  }

  @Test
  void theDefaultOrderOfRetriesGetsAWarning(CapturedOutput log) {
    assertThat(acquisitionsOfThreeAttempts(Ordered.LOWEST_PRECEDENCE - 1)).isEqualTo(1);
    assertThat(log).contains("Accounts.book", "@EnableRetry(order = 0)");
  }

  @Test
  void theRemedyWorksAndSilencesIt(CapturedOutput log) {
    assertThat(acquisitionsOfThreeAttempts(0)).isEqualTo(3);
    assertThat(log).doesNotContain("@Retryable");
  }

  @Test
  void annotationsOfTheClassAndItsInterfacesCountIfTheyAreEnabled(CapturedOutput log) {
    runner().withBean(Prices.class).run(context -> assertThat(context).hasNotFailed());
    assertThat(log).doesNotContain("Prices.");

    runner()
        .withUserConfiguration(Caching.class)
        .withBean(ConcurrentMapCacheManager.class, () -> new ConcurrentMapCacheManager())
        .withBean(Retries.class, () -> new Retries(Ordered.LOWEST_PRECEDENCE))
        .withBean(Prices.class)
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(log).contains("@Cacheable on", "@Retryable on").doesNotContain("unlocked");
  }
}
