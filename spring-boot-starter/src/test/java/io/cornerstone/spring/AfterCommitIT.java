package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NOT_SUPPORTED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRED;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_REQUIRES_NEW;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.CoordinatedTimers;
import io.cornerstone.recipes.CoordinatedTopic;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.PermanentFailureException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.transaction.support.TransactionTemplate;

/** Puts, messages and timers in the transactions of a real database. */
@ExtendWith(OutputCaptureExtension.class)
class AfterCommitIT {
  @RegisterExtension static final SharedApplication APP = new SharedApplication(Database.class);

  private static final Schedule DAILY = Schedule.every(Duration.ofDays(1));

  private final String name = UUID.randomUUID().toString();
  private final Coordinator coordinator = APP.bean(Coordinator.class);
  private final Manager manager = APP.bean(Manager.class);
  private final ApplicationEventPublisher events = APP.bean(Database.class).events;
  private final CoordinatedQueue<String> queue = coordinator.queue(name, Codec.UTF8);
  private final CoordinatedTopic<String> topic = coordinator.topic(name + "-news", Codec.UTF8);
  private final CoordinatedTimers<String> timers = coordinator.timers(name, Codec.UTF8);

  record Before(Runnable body) {}

  record After(Runnable body) {}

  @EnableTransactionManagement
  static class Database {
    private final ApplicationEventPublisher events;

    Database(ApplicationEventPublisher events) {
      this.events = events;
    }

    @Bean
    Manager manager() {
      return new Manager();
    }

    @Bean
    OuterManager outerManager() {
      return new OuterManager();
    }

    @TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
    void on(Before event) {
      event.body().run();
    }

    @TransactionalEventListener
    void on(After event) {
      event.body().run();
    }
  }

  /** Runs code inside the commit, where JPA flushes and calls the callbacks of entities. */
  @SuppressWarnings("serial")
  static class Manager extends DataSourceTransactionManager {
    private Runnable nextFlush = () -> {};

    Manager() {
      super(new DriverManagerDataSource("jdbc:h2:mem:"));
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
      Runnable flush = nextFlush;
      nextFlush = () -> {};
      flush.run();
      super.doCommit(status);
    }
  }

  /** Joins a transaction that was begun outside of Spring, as the manager for JTA does. */
  @SuppressWarnings("serial")
  static class OuterManager extends AbstractPlatformTransactionManager {
    private List<TransactionSynchronization> waiting = List.of();

    @Override
    protected Object doGetTransaction() {
      return this;
    }

    @Override
    protected boolean isExistingTransaction(Object transaction) {
      return true;
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {}

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}

    @Override
    protected void registerAfterCompletionWithExistingTransaction(
        Object transaction, List<TransactionSynchronization> synchronizations) {
      waiting = synchronizations;
    }
  }

  interface Body {
    void run() throws Exception;
  }

  static void unchecked(Body body) {
    try {
      body.run();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  static void afterCommit(Body body) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void afterCommit() {
            unchecked(body);
          }
        });
  }

  private static void in(
      PlatformTransactionManager manager, int propagation, Consumer<TransactionStatus> body) {
    TransactionTemplate template = new TransactionTemplate(manager);
    template.setPropagationBehavior(propagation);
    template.executeWithoutResult(body);
  }

  private void commit(int propagation, Body body) {
    in(manager, propagation, status -> unchecked(body));
  }

  private void commit(Body body) {
    commit(PROPAGATION_REQUIRED, body);
  }

  private void rollBack(int propagation, Body body) {
    in(
        manager,
        propagation,
        status -> {
          unchecked(body);
          status.setRollbackOnly();
        });
  }

  private void rollBack(Body body) {
    rollBack(PROPAGATION_REQUIRED, body);
  }

  private List<String> takeAll() {
    List<String> items = new ArrayList<>();
    while (queue.async().counts().join().waiting() > 0) {
      items.add(queue.async().take().join().payload());
    }
    return items;
  }

  @Test
  void writesFollowTheCommitInTheirOrderAndNeverARollback(CapturedOutput log) throws Exception {
    List<String> messages = new CopyOnWriteArrayList<>();
    topic.onMessage(messages::add);
    timers.set("kept", DAILY, "old");
    rollBack(() -> {
      queue.putAfterCommit("declined");
      topic.publishAfterCommit("declined");
      timers.setAfterCommit("declined", DAILY, "");
      timers.cancelAfterCommit("kept");
    });
    commit(() -> {
      for (String each : List.of("a", "b")) {
        queue.putAfterCommit(each, ItemOptions.DEFAULT.withDeduplicationKey(each));
        queue.putAfterCommit(each, ItemOptions.DEFAULT.withDeduplicationKey(each));
        topic.publishAfterCommit(each);
        timers.setAfterCommit(each, DAILY, each);
      }
      timers.cancelAfterCommit("a");
      manager.nextFlush = () -> assertThat(takeAll()).isEmpty();
      assertThat(timers.get("b")).isEmpty();
    });

    assertThat(takeAll()).containsExactly("a", "b");
    assertThat(timers.list("", "", 10)).map(timer -> timer.key()).containsExactly("b", "kept");
    Contexts.until(() -> messages.size() >= 2);
    assertThat(messages).containsExactly("a", "b");
    assertThat(log).doesNotContain(name);
  }

  @Test
  void anItemReplacesADeadLetterOnlyAfterTheCommit() throws Exception {
    ItemOptions keyed = ItemOptions.DEFAULT.withDeduplicationKey("order-7");
    queue.put("bad", keyed);
    queue.async().take().join().fail(new PermanentFailureException("wrong address")).join();

    rollBack(() -> queue.putAfterCommit("declined", keyed));
    assertThat(queue.counts().dead()).isOne();
    commit(() -> queue.putAfterCommit("corrected", keyed));

    assertThat(takeAll()).containsExactly("corrected");
    assertThat(queue.counts().dead()).isZero();
  }

  @Test
  void withoutATransactionTheItemIsPutAtOnce() {
    queue.putAfterCommit("none");
    rollBack(() -> commit(PROPAGATION_NOT_SUPPORTED, () -> queue.putAfterCommit("suspended")));
    assertThat(takeAll()).containsExactly("none", "suspended");
  }

  @Test
  void anItemFollowsTheTransactionThatReallyCommits() {
    rollBack(() -> {
      queue.putAfterCommit("outer");
      commit(() -> queue.putAfterCommit("joined"));
      commit(PROPAGATION_NESTED, () -> queue.putAfterCommit("nested"));
      commit(PROPAGATION_REQUIRES_NEW, () -> queue.putAfterCommit("new"));
      assertThat(takeAll()).containsExactly("new");
    });
    commit(() -> rollBack(PROPAGATION_REQUIRES_NEW, () -> queue.putAfterCommit("declined")));
    assertThat(takeAll()).isEmpty();
  }

  @Test
  void aRollbackToASavepointDropsOnlyTheItemsAfterIt() {
    commit(() -> {
      rollBack(PROPAGATION_NESTED, () -> queue.putAfterCommit("before any other"));
      queue.putAfterCommit("a");
      rollBack(
          PROPAGATION_NESTED,
          () -> commit(PROPAGATION_NESTED, () -> queue.putAfterCommit("two levels")));
      commit(
          PROPAGATION_NESTED,
          () -> {
            queue.putAfterCommit("b");
            rollBack(PROPAGATION_NESTED, () -> queue.putAfterCommit("inner"));
          });
      queue.putAfterCommit("c");
    });
    assertThat(takeAll()).containsExactly("a", "b", "c");
  }

  @Test
  void noCallbackOfATransactionLosesItsItem() {
    commit(() -> {
      events.publishEvent(new Before(() -> queue.putAfterCommit("before")));
      manager.nextFlush =
          () -> {
            queue.putAfterCommit("flush");
            afterCommit(() -> queue.putAfterCommit("last callback"));
          };
      afterCommit(() -> queue.putAfterCommit("callback"));
      events.publishEvent(new After(() -> queue.putAfterCommit("listener")));
      events.publishEvent(new After(() -> commit(() -> queue.putAfterCommit("joined"))));
    });
    assertThat(takeAll())
        .containsExactly("before", "flush", "callback", "last callback", "listener", "joined");
  }

  @Test
  void anotherCallbackThatThrowsDoesNotLoseTheItem() {
    assertThatThrownBy(() ->
            commit(() -> {
              afterCommit(() -> Integer.parseInt("broken"));
              queue.putAfterCommit("a");
            }))
        .isInstanceOf(NumberFormatException.class);
    assertThat(takeAll()).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anItemWaitsForATransactionFromOutsideOfSpring(boolean commits) {
    OuterManager outer = APP.bean(OuterManager.class);
    in(outer, PROPAGATION_REQUIRED, status -> queue.putAfterCommit("a"));
    assertThat(takeAll()).isEmpty();

    TransactionSynchronizationUtils.invokeAfterCompletion(
        outer.waiting,
        commits
            ? TransactionSynchronization.STATUS_COMMITTED
            : TransactionSynchronization.STATUS_ROLLED_BACK);
    assertThat(takeAll()).hasSize(commits ? 1 : 0);
  }

  @Test
  void aReadOnlyTransactionAndAManagerThatIsNoBeanPutToo() {
    TransactionTemplate reading = new TransactionTemplate(manager);
    reading.setReadOnly(true);
    reading.executeWithoutResult(status -> queue.putAfterCommit("a"));
    in(new Manager(), PROPAGATION_REQUIRED, status -> queue.putAfterCommit("b"));
    assertThat(takeAll()).containsExactly("a", "b");
  }

  @Test
  void aCommitWithAnUnknownOutcomePutsNothingAndSaysSo(CapturedOutput log) {
    manager.nextFlush =
        () -> {
          throw new TransactionSystemException("no answer");
        };
    assertThatThrownBy(() -> commit(() -> queue.putAfterCommit("a"))).hasMessage("no answer");
    assertThat(takeAll()).isEmpty();
    assertThat(log).contains("unknown; not sent: 1 write to the queue " + name);
  }

  @Test
  void anInterruptDoesNotLoseTheItem() {
    commit(() -> {
      queue.putAfterCommit("a");
      afterCommit(Thread.currentThread()::interrupt);
    });
    assertThat(Thread.interrupted()).isTrue();
    assertThat(takeAll()).containsExactly("a");
  }

  @Test
  void payloadsAreEncodedAndCheckedBeforeTheCommit() {
    Codec<StringBuilder> mutable =
        Codec.of(text -> Bytes.of(text.toString()), bytes -> new StringBuilder(bytes.utf8()));
    commit(() -> {
      StringBuilder order = new StringBuilder("first");
      coordinator.queue(name, mutable).putAfterCommit(order);
      order.append(" changed");
      assertThatThrownBy(() -> timers.setAfterCommit("a", DAILY, "x".repeat(20_000)))
          .hasMessageContaining("at most");
      String huge = "x".repeat(2_000_000);
      assertThatThrownBy(() -> queue.putAfterCommit(huge)).hasMessageContaining("at most");
      assertThatThrownBy(() -> topic.publishAfterCommit(huge)).hasMessageContaining("at most");
      assertThatThrownBy(() -> timers.cancelAfterCommit(""))
          .isInstanceOf(IllegalArgumentException.class);
    });
    assertThat(takeAll()).containsExactly("first");
  }

  @Test
  void aCoordinatorThatIsNoBeanRefuses() {
    assertThatThrownBy(() -> APP.other().queue(name, Codec.UTF8).putAfterCommit("a"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("make it a bean");
  }

  @Test
  void aPlainWriteKeepsItsMeaningAndWarnsOnceForEachName(CapturedOutput log) {
    Body writes =
        () -> {
          queue.put("a");
          coordinator.queue(name, Codec.UTF8).put("a", ItemOptions.DEFAULT, Duration.ofMinutes(1));
          topic.publish("a");
          timers.set("a", DAILY, "");
        };
    rollBack(writes);
    commit(writes);
    commit(() -> coordinator.queue(name + "-2", Codec.UTF8).async().put("a").join());
    commit(() -> coordinator.timers(name + "-2", Codec.UTF8).cancel("a"));

    assertThat(takeAll()).hasSize(4);
    assertThat(log.getAll().lines().filter(line -> line.contains(name)))
        .satisfiesExactly(
            line -> assertThat(line).contains("WARN", "the queue " + name + " ", "putAfterCommit"),
            line -> assertThat(line).contains("the topic", "publishAfterCommit"),
            line -> assertThat(line).contains("the timers", "setAfterCommit"),
            line -> assertThat(line).contains("the queue " + name + "-2"),
            line -> assertThat(line).contains("the timers " + name + "-2"));
  }

  @Test
  void aPlainPutThatCannotPrecedeACommitDoesNotWarn(CapturedOutput log) throws Exception {
    queue.put("none");
    commit(() -> {
      commit(PROPAGATION_NOT_SUPPORTED, () -> queue.put("suspended"));
      afterCommit(() -> queue.put("callback"));
      events.publishEvent(new After(() -> unchecked(() -> queue.put("listener"))));
    });
    TransactionTemplate reading = new TransactionTemplate(manager);
    reading.setReadOnly(true);
    reading.executeWithoutResult(status -> unchecked(() -> queue.put("read-only")));

    assertThat(takeAll()).hasSize(5);
    assertThat(log).doesNotContain(name);
  }
}
