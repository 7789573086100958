package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedJob;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.JobRun;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Locks, leaders and listeners with a real database and a transaction manager of their own. */
class TransactionsIT {
  @RegisterExtension
  static final SharedApplication APP = new SharedApplication(Database.class, Work.class);

  private final JdbcTemplate db = APP.bean(JdbcTemplate.class);
  private final TransactionTemplate transactions = APP.bean(TransactionTemplate.class);
  private final Work work = APP.bean(Work.class);

  @EnableTransactionManagement
  static class Database {
    private final DataSource source =
        new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

    @Bean
    JdbcTemplate db() {
      JdbcTemplate db = new JdbcTemplate(source);
      db.execute("create table account(cents int); insert into account values (0)");
      return db;
    }

    @Bean
    DataSourceTransactionManager manager() {
      return new DataSourceTransactionManager(source);
    }

    @Bean
    TransactionTemplate transactions(PlatformTransactionManager manager) {
      return new TransactionTemplate(manager);
    }
  }

  static class Work {
    private final BlockingQueue<Consumer<Hold>> deliveries = new LinkedBlockingQueue<>();

    @UnderLock("account")
    @Transactional
    public void inTransaction(Runnable body) {
      body.run();
    }

    @UnderLock("account")
    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void inNewTransaction(Runnable body) {
      body.run();
    }

    @UnderLock(value = "#{#name}", timeout = "200ms")
    public void locked(String name, Runnable body) {
      body.run();
    }

    @UnderLock(names = {"accounts/#{#from}", "accounts/#{#to}"})
    @Transactional
    public void transfer(int from, List<Integer> to, Runnable body) {
      body.run();
    }

    @UnderLock(value = "account", holdTimeout = "200ms")
    @Transactional
    public void inLimitedTime(Runnable body) {
      body.run();
    }

    @LeaderOnly("books")
    @Transactional
    public Optional<Boolean> asLeader(Runnable body) {
      body.run();
      return Optional.of(true);
    }

    @QueueListener("bookings")
    @Transactional
    public void receive(Delivery<String> item) {
      deliveries.remove().accept(item);
    }

    @ScheduledJob(value = "closing", cron = "0 2 29 2 *")
    @Transactional
    public void closeBooks() {
      deliveries.remove().accept(CurrentHold.get());
    }

    @ScheduledJob(value = "hasty", cron = "0 2 29 2 *")
    @Transactional
    public void completeEarly(JobRun run) throws InterruptedException {
      run.complete();
    }

    public void onNextDelivery(Consumer<Hold> body) {
      deliveries.add(body);
    }
  }

  @BeforeEach
  void reset() {
    db.update("update account set cents = 0");
    Contexts.until(() -> APP.bean(LeaderStatus.class).isLeader("books"));
  }

  private int cents() {
    return requireNonNull(db.queryForObject("select cents from account", Integer.class));
  }

  private void book() {
    db.update("update account set cents = ?", cents() + 1);
  }

  private void bookAndLose() {
    book();
    APP.lose(CurrentHold.get());
  }

  private void inCallersTransaction(Runnable body) {
    transactions.executeWithoutResult(status -> body.run());
  }

  @Test
  void losesNoUpdateOfTransactionalCallers() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(4);
    Callable<Object> pay =
        Executors.callable(() ->
            inCallersTransaction(() -> {
              work.inTransaction(this::book);
              assertThat(APP.isTaken("account")).isTrue();
            }));
    for (Future<Object> payment : threads.invokeAll(Collections.nCopies(20, pay))) {
      payment.get();
    }
    threads.shutdown();

    assertThat(cents()).isEqualTo(20);
    assertThat(APP.isTaken("account")).isFalse();
  }

  @Test
  void keepsSeveralNamesUntilTheCallerCommits() {
    List<String> names = List.of("accounts/7", "accounts/8", "accounts/9");
    inCallersTransaction(() -> {
      work.transfer(9, List.of(7, 8, 9), this::book);
      work.transfer(7, List.of(9), this::book);
      work.locked("accounts/8", this::book);
      assertThat(names).allMatch(APP::isTaken);
      assertThatThrownBy(() -> work.transfer(7, List.of(6), this::book))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("only some");
    });

    assertThat(names).noneMatch(APP::isTaken);
    assertThat(cents()).isEqualTo(3);
  }

  @Test
  void rollsBackAfterTheHoldTimeoutEvenIfTheMethodSwallowsTheInterrupt() {
    Runnable slow =
        () -> {
          book();
          assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
        };

    assertThatThrownBy(() -> work.inLimitedTime(slow))
        .isInstanceOf(HoldTimeoutException.class)
        .hasMessageContaining("hold timeout of 200 ms");
    assertThatThrownBy(() ->
            inCallersTransaction(
                () -> assertThatThrownBy(() -> work.inLimitedTime(slow)).isNotNull()))
        .isInstanceOf(HoldTimeoutException.class);

    assertThat(cents()).isZero();
    assertThat(Thread.interrupted()).isFalse();
    assertThat(APP.isTaken("account")).isFalse();
  }

  @Test
  void aStoppedMethodKeepsItsInterruptPastARollback() {
    List<Boolean> isInterrupted = new ArrayList<>();
    Runnable stopped =
        () -> {
          APP.lose(CurrentHold.get());
          while (!Thread.currentThread().isInterrupted()) {
            LockSupport.park();
          }
        };
    Runnable body =
        () -> {
          assertThatThrownBy(() -> inCallersTransaction(stopped))
              .isInstanceOf(HoldLostException.class);
          isInterrupted.add(Thread.interrupted());
        };

    assertThatThrownBy(() -> work.locked("account", body)).isInstanceOf(HoldLostException.class);
    assertThat(isInterrupted).containsExactly(true);
  }

  @Test
  void releasesAfterTheRollbackOfTheCaller() {
    transactions.executeWithoutResult(status -> {
      work.locked("account", this::book);
      work.locked("account", this::book);
      assertThat(APP.isTaken("account")).isTrue();
      status.setRollbackOnly();
    });

    assertThat(APP.isTaken("account")).isFalse();
    assertThat(cents()).isZero();
  }

  @Test
  void releasesAtOnceAfterATransactionOfItsOwn() {
    inCallersTransaction(() -> {
      work.inNewTransaction(this::book);
      assertThat(APP.isTaken("account")).isFalse();
    });
  }

  @Test
  void releasesEarlyIfToldSo() {
    try (TestNamespace keys = TestNamespace.open();
        Client client = keys.newClient();
        var context =
            Contexts.application(keys, Database.class, Work.class)
                .run("--cornerstone.hold-until-commit=false")) {
      context
          .getBean(TransactionTemplate.class)
          .executeWithoutResult(status -> {
            context.getBean(Work.class).inTransaction(() -> {});
            assertThat(client.kv().get(KeyRange.prefix("account/")).join().kvs()).isEmpty();
          });
    }
  }

  @Test
  void theTimeoutEndsADeadlock() {
    inCallersTransaction(() -> {
      work.locked("first", () -> {});
      CompletableFuture<Void> opponent =
          CompletableFuture.runAsync(() ->
              inCallersTransaction(() -> {
                work.locked("second", () -> {});
                work.locked("first", () -> {});
              }));
      assertThatThrownBy(opponent::join).hasCauseInstanceOf(LockTimeoutException.class);
      work.locked("second", () -> {});
    });
  }

  @Test
  void rollsBackAfterALoss() {
    assertThatThrownBy(() -> work.inTransaction(this::bookAndLose))
        .isInstanceOf(HoldLostException.class);
    assertThatThrownBy(() -> work.locked("account", () -> inCallersTransaction(this::bookAndLose)))
        .isInstanceOf(HoldLostException.class);
    assertThatThrownBy(() -> work.asLeader(this::bookAndLose))
        .isInstanceOf(HoldLostException.class);

    assertThat(cents()).isZero();
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void rollsTheCallerBackAfterALossBetweenTheMethodAndTheCommit() {
    for (Consumer<Runnable> guarded :
        List.<Consumer<Runnable>>of(work::inTransaction, work::asLeader)) {
      List<Hold> holds = new ArrayList<>();
      Runnable caller =
          () -> {
            guarded.accept(() -> holds.add(CurrentHold.get()));
            book();
            APP.lose(holds.get(0));
          };

      assertThatThrownBy(() -> inCallersTransaction(caller)).isInstanceOf(HoldLostException.class);

      assertThat(cents()).isZero();
      assertThat(Thread.interrupted()).isFalse();
    }
  }

  @Test
  void rollsBackAfterALossInACallbackBeforeTheCommit() {
    TransactionSynchronization slow =
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            bookAndLose();
          }
        };

    assertThatThrownBy(() ->
            work.inTransaction(
                () -> TransactionSynchronizationManager.registerSynchronization(slow)))
        .isInstanceOf(HoldLostException.class);

    assertThat(cents()).isZero();
  }

  @Test
  void reportsNoLossAfterACommit() {
    Runnable loseAfterCommit =
        () -> {
          book();
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void afterCommit() {
                  APP.lose(CurrentHold.get());
                }
              });
        };

    work.inTransaction(loseAfterCommit);
    assertThat(work.asLeader(loseAfterCommit)).contains(true);

    assertThat(cents()).isEqualTo(2);
    assertThat(Thread.interrupted()).isFalse();
  }

  @Test
  void tellsThatACallWithTwoTransactionsIsPartlyDone() {
    Runnable two =
        () -> {
          inCallersTransaction(this::book);
          inCallersTransaction(this::bookAndLose);
        };

    assertThatThrownBy(() -> work.locked("account", two))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("partly done");

    assertThat(cents()).isEqualTo(1);
  }

  @Test
  void commitsAfterAnEndThatTheHolderHasChosen() throws Exception {
    work.locked(
        "account",
        () -> {
          CurrentHold.get().close();
          inCallersTransaction(this::book);
        });
    work.onNextDelivery(item -> {
      book();
      ((Delivery<?>) item).postpone(Duration.ofHours(1)).join();
    });

    APP.other().queue("bookings", Codec.UTF8).put("\"a\"");

    Contexts.until(() -> cents() == 2);
  }

  @Test
  void rollsAListenerBackWhoseItemIsLost() throws Exception {
    work.onNextDelivery(item -> {
      db.update("update account set cents = cents + 100");
      APP.lose(item);
    });
    work.onNextDelivery(item -> db.update("update account set cents = cents + 1"));

    APP.other().queue("bookings", Codec.UTF8).put("\"a\"");

    Contexts.until(() -> cents() % 100 == 1);
    assertThat(cents()).isEqualTo(1);
  }

  @Test
  void rollsBackARunThatWasLostAndCommitsItsRepeat() throws Exception {
    work.onNextDelivery(hold -> {
      hold.close(); /* It has no effect on a run. */
      bookAndLose();
    });
    work.onNextDelivery(hold -> book());
    CoordinatedJob job = APP.other().job("closing");
    Contexts.until(() -> job.status().isPresent());

    job.runNow();

    Contexts.until(() -> job.status().orElseThrow().lastSuccess().isPresent());
    assertThat(job.history().get(0).attempt()).isEqualTo(2);
    assertThat(cents()).isEqualTo(1);
  }

  @Test
  void aRunCannotBeCompleteBeforeItsTransaction() throws Exception {
    CoordinatedJob job = APP.other().job("hasty");
    Contexts.until(() -> job.status().isPresent());

    job.runNow();

    Contexts.until(() -> !job.history().isEmpty());
    assertThat(job.history().get(0).detail()).contains("before the transaction has committed");
  }

  @Test
  void commitsAfterAListenerHasFailedItsItemItself() throws Exception {
    work.onNextDelivery(item -> {
      book();
      ((Delivery<?>) item).fail(new PermanentFailureException("no such account")).join();
    });

    APP.other().queue("bookings", Codec.UTF8).put("\"a\"");

    Contexts.until(() -> cents() == 1);
  }
}
