package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.PartitionHold;
import io.cornerstone.recipes.Partitions;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Leaders and partitions that the application has started itself, when its context closes. */
@WithCluster
class LeaderShutdownIT {
  static class Consumer implements LeaderTask.Listener, Partitions.Listener, AutoCloseable {
    final List<String> calls = new CopyOnWriteArrayList<>();
    final Coordinator coordinator;

    Consumer(Coordinator coordinator) {
      this.coordinator = coordinator;
    }

    @Override
    public void onElected(CoordinatedHold hold) {
      calls.add("started");
    }

    @Override
    public void onAssigned(int partition, PartitionHold hold) {
      onElected(hold);
    }

    @Override
    public void onRevoked(CoordinatedHold hold) {
      calls.add("stopped");
    }

    @Override
    public void onRevoked(int partition, PartitionHold hold) {
      onRevoked(hold);
    }

    @Override
    public void close() {
      calls.add("destroyed");
    }
  }

  @Test
  void theyOutlastAStopAndEndBeforeAnyBeanIsDestroyed(TestNamespace keys) {
    Contexts.on(keys)
        .withBean(Consumer.class)
        .run(context -> {
          Consumer consumer = context.getBean(Consumer.class);
          LeaderTask task = consumer.coordinator.lead("leader", consumer);
          consumer.coordinator.partitions("parts", 1, consumer);
          Contexts.until(() -> consumer.calls.size() == 2);
          context.stop();
          context.start();
          assertThat(task.isLeader()).isTrue();

          context.close();

          assertThat(consumer.calls)
              .containsExactly("started", "started", "stopped", "stopped", "destroyed");
        });
  }

  @Test
  void theLeaderOfASharedCoordinatorGoesOn(TestNamespace keys, Client client) {
    try (Coordinator shared = Coordinator.of(client)) {
      LeaderTask task = shared.lead("leader", new Consumer(shared));
      Contexts.until(task::isLeader);

      Contexts.on(keys)
          .withBean(Coordinator.class, () -> shared, bean -> bean.setDestroyMethodName(""))
          .run(context -> assertThat(context).hasSingleBean(Coordinator.class));

      assertThat(task.isLeader()).isTrue();
    }
  }
}
