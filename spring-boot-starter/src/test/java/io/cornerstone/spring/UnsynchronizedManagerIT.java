package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.cornerstone.client.codec.Codec;
import io.cornerstone.recipes.CoordinatedQueue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.spring.AfterCommitIT.Manager;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The managers of message brokers bind a resource, and tell nobody of their commits. */
class UnsynchronizedManagerIT {
  @RegisterExtension final AdapterCluster cluster = new AdapterCluster();

  /** It is no bean, like the manager of a listener container. */
  private final Manager broker = new Manager();

  private final TransactionTemplate unsynchronized = new TransactionTemplate(broker);

  UnsynchronizedManagerIT() {
    broker.setTransactionSynchronization(Manager.SYNCHRONIZATION_NEVER);
  }

  private List<String> itemsAfter(Consumer<CoordinatedQueue<String>> work) {
    cluster
        .runner()
        .run(
            context -> work.accept(context.getBean(Coordinator.class).queue("orders", Codec.UTF8)));
    return cluster.under("orders/body/").stream().map(item -> item.value().utf8()).toList();
  }

  @Test
  void refusesAWriteThatWouldPrecedeTheCommit() {
    Consumer<CoordinatedQueue<String>> work =
        orders -> {
          assertThatIllegalStateException()
              .isThrownBy(
                  () -> unsynchronized.executeWithoutResult(open -> orders.putAfterCommit("early")))
              .withMessageContainingAll("the queue orders", "SYNCHRONIZATION_ALWAYS");
          orders.putAfterCommit("afterwards");
        };

    assertThat(itemsAfter(work)).containsExactly("afterwards");
  }

  @Test
  void followsADatabaseTransactionInsideIt() {
    TransactionTemplate database = new TransactionTemplate(new Manager());
    Consumer<CoordinatedQueue<String>> work =
        orders ->
            unsynchronized.executeWithoutResult(outer ->
                database.executeWithoutResult(inner -> {
                  orders.putAfterCommit("inner");
                  assertThat(cluster.under("orders/body/")).isEmpty();
                }));

    assertThat(itemsAfter(work)).containsExactly("inner");
  }

  @Test
  void writesAtOnceWhileItIsSuspended() {
    TransactionTemplate suspending = new TransactionTemplate(broker);
    suspending.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
    Consumer<CoordinatedQueue<String>> work =
        orders ->
            unsynchronized.executeWithoutResult(
                outer -> suspending.executeWithoutResult(inner -> orders.putAfterCommit("now")));

    assertThat(itemsAfter(work)).containsExactly("now");
  }

  @Test
  void writesAtOnceBesideAResourceWithoutATransactionAsThatOfOpenInView() {
    Consumer<CoordinatedQueue<String>> work =
        orders -> {
          TransactionSynchronizationManager.bindResource(this, new ResourceHolderSupport() {});
          try {
            orders.putAfterCommit("now");
          } finally {
            TransactionSynchronizationManager.unbindResource(this);
          }
        };

    assertThat(itemsAfter(work)).containsExactly("now");
  }
}
