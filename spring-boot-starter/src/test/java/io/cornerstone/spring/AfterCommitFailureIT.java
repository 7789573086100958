package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.AfterCommitException;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.spring.AfterCommitIT.Manager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** A write that cannot follow the commit is never dropped in silence. */
@ExtendWith(OutputCaptureExtension.class)
class AfterCommitFailureIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  private static ApplicationContextRunner withoutCluster() {
    return Contexts.withoutCluster()
        .withPropertyValues("cornerstone.call-timeout=200ms")
        .withBean(Manager.class, Manager::new);
  }

  @Test
  void theCallerLearnsThatOnlyTheDatabaseHasCommitted() {
    withoutCluster()
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          TransactionTemplate transaction = new TransactionTemplate(context.getBean(Manager.class));
          AtomicInteger otherCallbacks = new AtomicInteger();
          assertThatThrownBy(() ->
                  transaction.executeWithoutResult(status -> {
                    for (int i = 0; i < 1_000; i++) {
                      coordinator.queue("orders", Codec.UTF8).putAfterCommit("a");
                    }
                    coordinator.topic("news", Codec.UTF8).publishAfterCommit("a");
                    for (int i = 1; i <= 20; i++) {
                      coordinator.queue("late" + i, Codec.UTF8).putAfterCommit("a");
                    }
                    AfterCommitIT.afterCommit(otherCallbacks::incrementAndGet);
                  }))
              .isInstanceOf(AfterCommitException.class)
              .hasMessageContaining("has committed, but the write to the queue orders")
              .hasMessageContaining("the write to the topic news has failed")
              .hasMessageContaining("not sent: 1019 writes to the queue orders, the queue late1,")
              .hasMessageEndingWith("the queue late20")
              .hasCauseInstanceOf(TimeoutException.class);
          assertThat(otherCallbacks).hasValue(1);
        });
  }

  @Test
  void aFullQueueDoesNotCostTheWritesToOthers() {
    cluster
        .runner()
        .withBean(Manager.class, Manager::new)
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          CoordinatedQueue<String> audit =
              coordinator.queue("audit", Codec.UTF8, QueueOptions.DEFAULT.withCapacity(1));
          CoordinatedQueue<String> orders = coordinator.queue("orders", Codec.UTF8);
          audit.put("first");
          assertThatThrownBy(() ->
                  new TransactionTemplate(context.getBean(Manager.class))
                      .executeWithoutResult(status -> {
                        audit.putAfterCommit("a");
                        orders.putAfterCommit("a");
                        audit.putAfterCommit("b");
                      }))
              .isInstanceOf(AfterCommitException.class)
              .hasMessageEndingWith("not sent: 1 write to the queue audit");
          assertThat(orders.async().counts().join().waiting()).isEqualTo(1);
        });
  }

  @Test
  void eachKindOfWriteWaitsForALimitedTime() {
    List<Consumer<Coordinator>> writes =
        List.of(
            each -> each.queue("a", Codec.UTF8).putAfterCommit(""),
            each -> each.topic("a", Codec.UTF8).publishAfterCommit(""),
            each -> each.timers("a", Codec.UTF8).cancelAfterCommit("a"),
            each ->
                each.timers("a", Codec.UTF8)
                    .setAfterCommit("a", Schedule.every(Duration.ofDays(1)), ""));
    withoutCluster()
        .run(context -> {
          for (Consumer<Coordinator> write : writes) {
            assertThatThrownBy(() -> write.accept(context.getBean(Coordinator.class)))
                .isInstanceOf(AfterCommitException.class)
                .hasMessageStartingWith("no transaction is open");
          }
        });
  }

  @Test
  void aFailureThatCannotBeThrownIsLogged(CapturedOutput log) {
    withoutCluster()
        .run(context -> {
          Coordinator coordinator = context.getBean(Coordinator.class);
          new TransactionTemplate(new Manager())
              .executeWithoutResult(
                  status -> coordinator.queue("orders", Codec.UTF8).putAfterCommit("a"));
          assertThat(log).contains("ERROR", "has committed, but the write to the queue orders");
        });
  }

  /** The coordinator is the application's own. */
  @Test
  void aReactiveTransactionIsRefusedAndABlockingOneBesideItWorks() {
    cluster
        .runner()
        .withBean(Coordinator.class, () -> Coordinator.connect(cluster.config()))
        .withBean(Manager.class, Manager::new)
        .withBean(Reactive.class, Reactive::new)
        .run(context -> {
          CoordinatedQueue<String> orders =
              context.getBean(Coordinator.class).queue("orders", Codec.UTF8);
          Mono<Object> reactive =
              Mono.fromRunnable(() -> orders.putAfterCommit("early"))
                  .as(TransactionalOperator.create(context.getBean(Reactive.class))::transactional);
          assertThatThrownBy(reactive::block)
              .isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("after the transactional publisher");

          new TransactionTemplate(context.getBean(Manager.class))
              .executeWithoutResult(status -> orders.putAfterCommit("blocking"));
          assertThat(orders.async().take().join().payload()).isEqualTo("blocking");
        });
  }

  @SuppressWarnings("serial")
  static class Reactive extends AbstractReactiveTransactionManager {
    @Override
    protected Object doGetTransaction(TransactionSynchronizationManager manager) {
      return new Object();
    }

    @Override
    protected Mono<Void> doBegin(
        TransactionSynchronizationManager manager,
        Object transaction,
        TransactionDefinition definition) {
      return Mono.empty();
    }

    @Override
    protected Mono<Void> doCommit(
        TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
      return Mono.empty();
    }

    @Override
    protected Mono<Void> doRollback(
        TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
      return Mono.empty();
    }
  }
}
