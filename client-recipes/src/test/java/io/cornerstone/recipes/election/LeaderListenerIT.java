package io.cornerstone.recipes.election;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.FaultProxy;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code onRevoked} comes in time even if the application is short of threads. */
@WithCluster
@Timeout(120)
class LeaderListenerIT {
  private static final Duration WAIT = Duration.ofSeconds(60);

  private final CompletableFuture<Void> revoked = new CompletableFuture<>();
  private final LeaderTask.Listener listener =
      new LeaderTask.Listener() {
        @Override
        public void onElected(CoordinatedHold hold) {}

        @Override
        public void onRevoked(CoordinatedHold hold) {
          revoked.complete(null);
        }
      };

  @Test
  void withoutANewThread(Client client) throws Exception {
    AtomicBoolean isExhausted = new AtomicBoolean();
    ThreadFactory threads =
        task -> {
          if (isExhausted.get()) {
            throw new OutOfMemoryError("unable to create native thread");
          }
          return new Thread(task);
        };
    try (Coordinator coordinator =
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withThreadFactory(threads))) {
      LeaderTask task = coordinator.lead("leader", listener);
      task.awaitLeadership(WAIT);
      isExhausted.set(true);

      task.resign();

      revoked.get(WAIT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void inAnOutageWhileTheCallbackExecutorIsBusy(TestCluster cluster) throws Exception {
    ExecutorService callbacks = Executors.newSingleThreadExecutor();
    try (FaultProxy proxy = FaultProxy.before(cluster.endpoints().get(0));
        Coordinator coordinator =
            Coordinator.connect(
                ClientConfig.DEFAULT
                    .withEndpoints(List.of(proxy.endpoint()))
                    .withCallbackExecutor(callbacks),
                CoordinatorOptions.DEFAULT
                    .withSessionTtl(Duration.ofSeconds(3))
                    .withCloseTimeout(Duration.ofMillis(100)))) {
      coordinator.lead("leader", listener).awaitLeadership(WAIT);
      var _ = callbacks.submit(() -> revoked.get());

      proxy.refuse();

      revoked.get(WAIT.toSeconds(), TimeUnit.SECONDS);
    } finally {
      callbacks.shutdownNow();
    }
  }
}
