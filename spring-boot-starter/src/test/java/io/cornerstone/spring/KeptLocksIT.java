package io.cornerstone.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.spring.Transacting.Code;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionTemplate;

/** The locks of {@code run}, {@code call} and {@code runIfFree} inside a transaction. */
class KeptLocksIT {
  private static final Duration WAIT = Duration.ofSeconds(30);

  @RegisterExtension
  static final SharedApplication APP =
      new SharedApplication(TransactionsIT.Database.class, Transacting.class, Annotated.class);

  private final JdbcTemplate db = APP.bean(JdbcTemplate.class);
  private final Coordinator own = APP.bean(Coordinator.class);
  private final Transacting in = APP.bean(Transacting.class);
  private final Annotated annotated = APP.bean(Annotated.class);

  static class Annotated {
    @UnderLock("#{#name}")
    public void locked(String name, Code code) throws Exception {
      code.run();
    }
  }

  enum Kind {
    LOCK,
    LOCKS,
    COHORT,
    WRITE;

    CoordinatedAccess of(Coordinator coordinator) {
      return switch (this) {
        case LOCK -> coordinator.lock(name());
        case LOCKS -> coordinator.locks(name(), "second");
        case COHORT -> coordinator.cohortLock(name());
        case WRITE -> coordinator.readWriteLock(name()).write();
      };
    }

    boolean isTaken() throws Exception {
      return !of(APP.other()).runIfFree(hold -> {});
    }

    /** Also for the threads of the former holder's coordinator. */
    void awaitFree() throws Exception {
      of(APP.other()).run(WAIT, hold -> {});
      of(APP.bean(Coordinator.class)).acquire(WAIT).close();
    }
  }

  @BeforeEach
  void reset() {
    db.update("update account set cents = 0");
  }

  private int cents() {
    return requireNonNull(db.queryForObject("select cents from account", Integer.class));
  }

  private void book() {
    db.update("update account set cents = ?", cents() + 1);
  }

  @ParameterizedTest
  @EnumSource
  void eachCallKeepsItsLockUntilTheCommit(Kind kind) throws Exception {
    CoordinatedAccess lock = kind.of(own);
    for (Code call :
        List.<Code>of(
            () -> lock.run(WAIT, hold -> book()),
            () -> lock.run(hold -> book()),
            () -> assertThat(lock.<Integer, RuntimeException>call(WAIT, hold -> 7)).isEqualTo(7),
            () -> assertThat(lock.runIfFree(hold -> book())).isTrue(),
            () -> lock.withHoldTimeout(WAIT).run(WAIT, hold -> book()))) {
      in.writing(() -> {
        call.run();
        call.run();
        assertThat(kind.isTaken()).isTrue();
      });
      kind.awaitFree();
    }
    assertThat(cents()).isEqualTo(8);
  }

  @ParameterizedTest
  @EnumSource
  void losesNoUpdate(Kind kind) throws Exception {
    Callable<Boolean> pay =
        () -> {
          in.writing(() -> kind.of(own).run(WAIT, hold -> book()));
          return true;
        };
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (Future<Boolean> payment : threads.invokeAll(Collections.nCopies(12, pay))) {
        assertThat(payment.get()).isTrue();
      }
    }
    assertThat(cents()).isEqualTo(12);
  }

  @ParameterizedTest
  @EnumSource
  void keepsTheLockOfFailedWorkUntilTheRollback(Kind kind) throws Exception {
    CoordinatedHold.Work<RuntimeException> failing =
        hold -> {
          throw new ArithmeticException();
        };
    Code code =
        () -> {
          assertThatThrownBy(() -> kind.of(own).run(WAIT, failing))
              .isInstanceOf(ArithmeticException.class);
          assertThat(kind.isTaken()).isTrue();
          throw new UnsupportedOperationException();
        };

    assertThatThrownBy(() -> in.writing(code)).isInstanceOf(UnsupportedOperationException.class);
    kind.awaitFree();
  }

  @ParameterizedTest
  @EnumSource
  void aLossBeforeTheCommitRollsBack(Kind kind) throws Exception {
    CoordinatedAccess lock = kind.of(own);
    Code afterTheWork =
        () -> {
          book();
          CoordinatedHold hold = lock.call(WAIT, same -> same);
          assertThat(hold.isHeld()).isTrue();
          APP.lose(hold);
        };
    Code swallowed =
        () -> {
          book();
          assertThatThrownBy(() -> lock.run(WAIT, APP::lose)).isInstanceOf(HoldLostException.class);
        };

    for (Code code : List.of(swallowed, afterTheWork)) {
      assertThatThrownBy(() -> in.writing(code))
          .isInstanceOf(HoldLostException.class)
          .hasMessageContaining("rolled back");
      assertThat(cents()).isZero();
      assertThat(Thread.interrupted()).isFalse();
      kind.awaitFree();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aDeletionThatNoWatchHasReportedYetRollsBack(Kind kind) throws Exception {
    Client operator = APP.other().client();
    Code code =
        () -> {
          book();
          kind.of(own).run(WAIT, hold -> operator.kv().delete(hold.key()).join());
        };

    for (int i = 0; i < 5; i++) { // The watch can win a single race.
      assertThatThrownBy(() -> in.writing(code)).isInstanceOf(HoldLostException.class);
      assertThat(cents()).isZero();
      kind.awaitFree();
    }
  }

  @Test
  void aLossAfterTheCommitIsNotThrown() throws Exception {
    List<CoordinatedHold> holds = new ArrayList<>();
    in.writing(() -> {
      book();
      own.lock("late").run(WAIT, holds::add);
      Transacting.onCommit(() -> APP.lose(holds.get(0)));
    });
    assertThat(cents()).isOne();
  }

  @Test
  void workThatReleasesItsLockCommits() throws Exception {
    in.writing(() -> {
      for (int i = 0; i < 2; i++) {
        own.lock("early").run(WAIT, CoordinatedHold::close);
        book();
        assertThat(APP.isTaken("early")).isFalse();
      }
    });
    assertThat(cents()).isEqualTo(2);
  }

  @Test
  void aHoldTimeoutCoversOnlyTheWork() throws Exception {
    Duration limit = Duration.ofMillis(100);
    CoordinatedHold.Work<RuntimeException> endless = hold -> new CountDownLatch(1).await();
    in.writing(() -> {
      assertThatThrownBy(() -> own.lock("slow").withHoldTimeout(limit).run(WAIT, endless))
          .isInstanceOf(HoldTimeoutException.class);
      own.lock("slow").run(WAIT, hold -> book());
      assertThat(APP.isTaken("slow")).isTrue();
    });
    assertThat(cents()).isOne();
  }

  @Test
  void otherHoldsEndWithTheirWork() throws Exception {
    in.writing(() -> {
      own.semaphore("other", 1).run(WAIT, hold -> {});
      own.readWriteLock("read").read().run(WAIT, hold -> {});
      own.lock("acquired").acquire(WAIT).close();
      for (Lock lock : List.of(own.lock("view").asLock(), registry().obtain("adapter"))) {
        lock.lock();
        lock.lock(); // The adapter looks at its hold through runIfFree.
        lock.unlock();
        lock.unlock();
      }
      assertThat(List.of("other", "read", "acquired", "view", "adapter")).noneMatch(APP::isTaken);
    });
  }

  private LockRegistry<?> registry() throws Exception {
    Class<?> type = Class.forName("io.cornerstone.spring.integration.ClusterLockRegistry");
    return (LockRegistry<?>)
        BeanUtils.instantiateClass(
            type.getDeclaredConstructor(Coordinator.class, String.class), own, "");
  }

  @Test
  void onlyAnOpenTransactionKeepsALock() throws Exception {
    Code unkept =
        () -> {
          own.lock("unkept").run(WAIT, hold -> {});
          assertThat(APP.isTaken("unkept")).isFalse();
        };
    in.eachPlaceWithoutOpenTransaction(unkept);
  }

  @Test
  void aNewTransactionKeepsOnlyItsOwnLocks() throws Exception {
    in.writing(() -> {
      own.lock("outer").run(WAIT, hold -> {});
      in.separate(() -> {
        own.lock("inner").run(WAIT, hold -> {});
        own.lock("outer").run(WAIT, hold -> {});
        assertThat(APP.isTaken("inner")).isTrue();
      });
      assertThat(APP.isTaken("inner")).isFalse();
      assertThat(APP.isTaken("outer")).isTrue();
    });
    assertThat(APP.isTaken("outer")).isFalse();
  }

  @Test
  void anAnnotatedMethodStillKeepsItsLockInAReadOnlyTransaction() throws Exception {
    in.reading(() -> {
      annotated.locked("report", () -> {});
      assertThat(APP.isTaken("report")).isTrue();
    });
    assertThat(APP.isTaken("report")).isFalse();
  }

  @Test
  void aWriterThatStillReadsBecomesAReader() throws Exception {
    var lock = own.readWriteLock("rates");
    Lock read = lock.asReadWriteLock().readLock();
    var rival = APP.other().readWriteLock("rates");
    in.writing(() -> {
      lock.write().run(WAIT, hold -> read.lock());
      assertThat(rival.read().runIfFree(hold -> {})).isFalse();
    });

    assertThat(rival.read().runIfFree(hold -> {})).isTrue();
    assertThat(rival.write().runIfFree(hold -> {})).isFalse();
    read.unlock();
  }

  @Test
  void aCallThatWouldWaitForItsOwnTransactionNamesIt() throws Exception {
    in.writing(() -> {
      own.locks("p", "q").run(WAIT, hold -> {});
      for (Code code :
          List.<Code>of(
              () -> own.locks("q", "s").run(WAIT, hold -> {}),
              () -> own.lock("p").acquire(WAIT).close(),
              () -> own.cohortLock("p").run(WAIT, hold -> {}))) {
        assertThatThrownBy(code::run)
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("the transaction of this thread keeps locks p, q");
      }
    });

    assertThatThrownBy(() -> own.lock("p").run(WAIT, hold -> own.lock("p").acquire(WAIT).close()))
        .hasMessageNotContaining("transaction");
  }

  @Test
  @Tag("long")
  void aWaitWithoutALimitGetsThatOfTheAnnotation() throws Exception {
    String limit = (String) UnderLock.class.getMethod("timeout").getDefaultValue();
    try (CoordinatedHold _ = APP.other().lock("busy").acquire(WAIT)) {
      assertThatThrownBy(() -> in.writing(() -> own.lock("busy").run(hold -> {})))
          .isInstanceOf(LockTimeoutException.class)
          .hasMessageContaining("within %d s", DurationStyle.detectAndParse(limit).toSeconds());
    }
  }

  @Test
  void releasesEarlyIfToldSo() throws Exception {
    try (TestNamespace keys = TestNamespace.open();
        Client client = keys.newClient();
        var context =
            Contexts.application(keys, TransactionsIT.Database.class, Transacting.class)
                .run("--cornerstone.hold-until-commit=false")) {
      context
          .getBean(Transacting.class)
          .writing(() -> {
            context.getBean(Coordinator.class).lock("early").run(WAIT, hold -> {});
            assertThat(client.kv().get(KeyRange.prefix("early/")).join().kvs()).isEmpty();
          });
    }
  }

  @ParameterizedTest
  @EnumSource
  void releasesIfJtaCompletesOnAnotherThread(Kind kind) throws Exception {
    OuterTransaction jta = new OuterTransaction();
    jta.join(() -> kind.of(own).run(WAIT, hold -> {}));
    assertThat(kind.isTaken()).isTrue();

    jta.completeOnAnotherThread();

    kind.awaitFree();
    kind.of(own).run(WAIT, hold -> assertThat(hold.isHeld()).isTrue());
  }

  @Test
  void anAnnotatedMethodAlsoReleasesOnAnotherThread() throws Exception {
    OuterTransaction jta = new OuterTransaction();
    jta.join(() -> annotated.locked("jta", () -> {}));
    assertThat(APP.isTaken("jta")).isTrue();

    jta.completeOnAnotherThread();

    assertThat(APP.isTaken("jta")).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void anEndOnAnotherThreadLeavesTheLockToWorkThatStillRuns(Kind kind) throws Exception {
    OuterTransaction jta = new OuterTransaction();
    jta.join(() -> kind.of(own).run(WAIT, hold -> {}));

    kind.of(own)
        .run(
            WAIT,
            hold -> {
              jta.completeOnAnotherThread();
              assertThat(kind.isTaken()).isTrue();
            });

    kind.awaitFree();
  }

  /** Behaves as Spring's manager for JTA does inside a transaction that a container has begun. */
  private static final class OuterTransaction extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;

    private final transient List<TransactionSynchronization> callbacks = new ArrayList<>();

    void join(Code code) {
      new TransactionTemplate(this).executeWithoutResult(status -> code.runUnchecked());
    }

    void completeOnAnotherThread() throws Exception {
      try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
        int status = TransactionSynchronization.STATUS_COMMITTED;
        thread.submit(() -> invokeAfterCompletion(callbacks, status)).get();
      }
    }

    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
      return true;
    }

    @Override
    protected void registerAfterCompletionWithExistingTransaction(
        Object transaction, List<TransactionSynchronization> synchronizations) {
      callbacks.addAll(synchronizations);
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}
  }
}
