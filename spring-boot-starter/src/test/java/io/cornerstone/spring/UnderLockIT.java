package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.SimpleTransactionStatus;

@WithCluster
class UnderLockIT {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  static class Accounts {
    @UnderLock("${locks:accounts}/#{#account}")
    public String book(String account, Callable<String> work) throws Exception {
      return work.call();
    }

    @UnderLock("report")
    public <T> T locked(Callable<T> work) throws Exception {
      return work.call();
    }

    @UnderLock(value = "report", timeout = "50ms")
    public void report() {}

    @UnderLock(value = "report", timeout = "0s")
    public void reportAtOnce() {}

    @UnderLock("report")
    public void reportPatiently() {}

    @UnderLock(value = "report", skipIfHeld = true)
    public Optional<String> tryReport() {
      return Optional.of("ran");
    }
  }

  private static ApplicationContextRunner accounts(TestNamespace keys) {
    return Contexts.on(keys).withBean(Accounts.class);
  }

  @Test
  @Tag("smoke")
  void holdsTheLockOfTheArgumentAndOffersTheHold(TestNamespace keys, Client client) {
    accounts(keys)
        .run(context -> {
          try (Coordinator other = Coordinator.of(client)) {
            Callable<String> work =
                () -> {
                  assertThat(other.lock("accounts/anna").runIfFree(hold -> {})).isFalse();
                  assertThat(other.lock("accounts/ben").runIfFree(hold -> {})).isTrue();
                  CurrentHold.get().write(Op.put("booked", "1"));
                  return "done";
                };
            assertThat(context.getBean(Accounts.class).book("anna", work)).isEqualTo("done");
            other.lock("accounts/anna").run(PATIENCE, hold -> {});
          }
          assertThat(client.kv().get("booked").join().kvs()).hasSize(1);
          assertThatThrownBy(CurrentHold::get).isInstanceOf(IllegalStateException.class);
        });
  }

  @Test
  void holdsTheLockForAFutureThatTheReturnTypeDoesNotShow(TestNamespace keys) {
    accounts(keys)
        .run(context -> {
          Accounts accounts = context.getBean(Accounts.class);
          CompletableFuture<Boolean> isHeld =
              accounts.locked(() ->
                  CompletableFuture.supplyAsync(
                      CurrentHold.get()::isHeld,
                      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS)));

          assertThat(isHeld).isCompletedWithValue(true);
        });
  }

  @Test
  void restoresTheOuterHoldAfterAnInnerCall(TestNamespace keys) {
    accounts(keys)
        .run(context -> {
          Accounts accounts = context.getBean(Accounts.class);
          Callable<String> key = () -> CurrentHold.get().key().utf8();
          String both = accounts.book("anna", () -> accounts.book("ben", key) + " " + key.call());
          assertThat(both).matches("accounts/ben/\\S+ accounts/anna/\\S+");
        });
  }

  @Test
  void throwsTheExceptionsOfTheMethodAsTheyAre(TestNamespace keys) {
    accounts(keys)
        .run(context -> {
          for (Exception own :
              List.of(new TimeoutException(), new IOException(), new ArithmeticException())) {
            Callable<String> failing =
                () -> {
                  throw own;
                };
            assertThatThrownBy(() -> context.getBean(Accounts.class).book("anna", failing))
                .isSameAs(own);
          }
        });
  }

  @Test
  void timesOutSkipsOrIsInterruptedWhileAnotherHolds(TestNamespace keys, Client client) {
    accounts(keys)
        .run(context -> {
          Accounts accounts = context.getBean(Accounts.class);
          assertThat(accounts.tryReport()).contains("ran");
          try (Coordinator other = Coordinator.of(client)) {
            other
                .lock("report")
                .run(
                    PATIENCE,
                    hold -> {
                      assertThatThrownBy(accounts::report)
                          .isInstanceOf(LockTimeoutException.class)
                          .hasMessageContaining("report");
                      assertThatThrownBy(accounts::reportAtOnce)
                          .isInstanceOf(LockTimeoutException.class);
                      assertThat(accounts.tryReport()).isEmpty();
                      Thread.currentThread().interrupt();
                      assertThatThrownBy(accounts::reportPatiently)
                          .isInstanceOf(CancellationException.class);
                      assertThat(Thread.interrupted()).isTrue();
                    });
          }
        });
  }

  @Test
  void interruptsTheMethodWhenTheSessionIsLost(TestNamespace keys) {
    accounts(keys)
        .withPropertyValues("cornerstone.session-ttl=2s")
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          Callable<String> work =
              () -> {
                var _ =
                    coordinator
                        .client()
                        .leases()
                        .revoke(coordinator.sessions().current().orElseThrow().leaseId());
                CountDownLatch never = new CountDownLatch(1);
                return "not interrupted: "
                    + never.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
              };
          assertThatThrownBy(() -> context.getBean(Accounts.class).book("anna", work))
              .isInstanceOf(HoldLostException.class)
              .hasCauseExactlyInstanceOf(InterruptedException.class);
        });
  }

  @Test
  @SuppressWarnings("NullAway")
  void refusesNullInTheName(TestNamespace keys) {
    accounts(keys)
        .run(context ->
            assertThatThrownBy(() -> context.getBean(Accounts.class).book(null, () -> ""))
                .hasMessageContaining("#account is null")
                .hasMessageNotContaining("-parameters"));
  }

  interface Ledger {
    @UnderLock("ledger/#{#p0}")
    String close(int year);
  }

  static final class FinalLedger implements Ledger {
    @Override
    public String close(int year) {
      return CurrentHold.get().key().utf8();
    }
  }

  @Test
  void worksOnInterfacesAndWithoutBootsProxies(TestNamespace keys) {
    Contexts.on(keys)
        .withPropertyValues("spring.aop.auto=false")
        .withBean(FinalLedger.class)
        .run(context ->
            assertThat(context.getBean(Ledger.class).close(2026)).startsWith("ledger/2026/"));
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAsync
  @EnableCaching
  static class Advised {
    @Bean
    CacheManager caches() {
      return new ConcurrentMapCacheManager();
    }
  }

  static class Reports {
    @Async
    @UnderLock("async")
    public CompletableFuture<Boolean> later() {
      return CompletableFuture.completedFuture(CurrentHold.get().isHeld());
    }

    /** The condition runs in the advice of the cache, which has the order of transactions. */
    @Cacheable(
        cacheNames = "reports",
        condition = "T(io.cornerstone.spring.CurrentHold).get().isHeld()")
    @UnderLock("cached")
    public String cached() {
      return "report";
    }
  }

  @Test
  void runsInsideAsyncAndOutsideOfOtherAdvice(TestNamespace keys) {
    Contexts.on(keys)
        .withUserConfiguration(Advised.class)
        .withBean(Reports.class)
        .run(context -> {
          assertThat(context.getBean(Reports.class).later().get()).isTrue();
          assertThat(context.getBean(Reports.class).cached()).isEqualTo("report");
        });
  }

  /** Each step of a transaction fails outside of the lock. */
  static class Transactions implements PlatformTransactionManager {
    final List<Boolean> wasHeld = new ArrayList<>();

    @Override
    public TransactionStatus getTransaction(@Nullable TransactionDefinition definition) {
      wasHeld.add(CurrentHold.get().isHeld());
      return new SimpleTransactionStatus();
    }

    @Override
    public void commit(TransactionStatus status) {
      wasHeld.add(CurrentHold.get().isHeld());
    }

    @Override
    public void rollback(TransactionStatus status) {}
  }

  static class Transfers {
    @Transactional
    @UnderLock("transfers")
    public void transfer() {}
  }

  @EnableTransactionManagement(order = 0)
  static class EarlyTransactions {}

  @EnableTransactionManagement(order = Ordered.HIGHEST_PRECEDENCE)
  static class OutermostTransactions {}

  @Test
  void staysOutsideOfTransactionsWithAnOrderOfTheirOwn(TestNamespace keys) {
    ApplicationContextRunner runner =
        Contexts.on(keys).withBean(Transactions.class).withBean(Transfers.class);
    runner
        .withUserConfiguration(EarlyTransactions.class)
        .run(context -> {
          context.getBean(Transfers.class).transfer();
          assertThat(context.getBean(Transactions.class).wasHeld).containsExactly(true, true);
        });
    runner
        .withUserConfiguration(OutermostTransactions.class)
        .run(context -> assertThat(Contexts.analysisOf(context)).contains("HIGHEST_PRECEDENCE"));
  }

  @Test
  void stillLocksForBeansThatAreBeingDestroyed(TestNamespace keys) {
    List<Optional<String>> results = new ArrayList<>();
    accounts(keys)
        .withBean(Flusher.class)
        .run(context -> context.getBean(Flusher.class).results = results);
    assertThat(results).containsExactly(Optional.of("ran"));
  }

  static class Flusher implements DisposableBean {
    private final Accounts accounts;
    List<Optional<String>> results = new ArrayList<>();

    Flusher(Accounts accounts) {
      this.accounts = accounts;
    }

    @Override
    public void destroy() {
      results.add(accounts.tryReport());
    }
  }

  @Test
  void stillLocksForAnExecutorThatFinishesItsTasks(TestNamespace keys) {
    CompletableFuture<Runnable> lastTask = new CompletableFuture<>();
    List<Optional<String>> results = new ArrayList<>();
    @SuppressWarnings("serial")
    ThreadPoolTaskExecutor executor =
        new ThreadPoolTaskExecutor() {
          @Override
          public void destroy() {
            lastTask.getNow(() -> {}).run();
            super.destroy();
          }
        };
    Contexts.on(keys)
        .withBean(ThreadPoolTaskExecutor.class, () -> executor)
        .withBean(Accounts.class)
        .run(context -> {
          Accounts accounts = context.getBean(Accounts.class);
          lastTask.complete(() -> results.add(accounts.tryReport()));
        });
    assertThat(results).containsExactly(Optional.of("ran"));
  }
}
