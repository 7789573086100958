package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.FakeWatchStore;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.watch.Watcher;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client that is closed while its loop still has tasks, as on a busy machine. */
@Timeout(120)
class LateLoopIT {
  private final ClientSeams system = SystemSeams.create();
  private final CompletableFuture<Void> ending = new CompletableFuture<>();
  private final List<RuntimeException> failures = new CopyOnWriteArrayList<>();

  @Test
  void theLastTasksStillHaveTheNetworkThreads() {
    ClientSeams seams =
        new ClientSeams(
            system.clock(),
            system.wallMillis(),
            new LateLoop(),
            system.blocking(),
            system.random(),
            system.leaseIds());
    try (FakeEtcd server = new FakeEtcd(new FakeWatchStore())) {
      server.ttlSeconds = 600;
      ClientConfig config = ClientConfig.DEFAULT.withEndpoints(List.of(server.endpoint()));
      KeepAlive lease;
      try (Client client = GrpcClient.start(config, seams, ForkJoinPool.commonPool())) {
        Watcher watcher = client.watch().listen(event -> {});
        await(watcher.created());
        lease = client.leases().keepAlive(new LeaseId(5));
        Eventually.holds(() -> server.keepAlives.get() > 0);
        system.loop().execute(ending::join);
        watcher.close();
      }

      assertThat(failures).isEmpty();
      assertThat(await(lease.ended())).isInstanceOf(LeaseState.Closed.class);
    }
  }

  /** Records what its tasks throw, and catches up only when it is told to end. */
  private final class LateLoop implements Loop {
    @Override
    public void execute(Runnable task) {
      system
          .loop()
          .execute(() -> {
            try {
              task.run();
            } catch (RuntimeException e) {
              failures.add(e);
            }
          });
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
      return system.loop().schedule(delayNanos, task);
    }

    @Override
    public void end() {
      ending.complete(null);
      CompletableFuture.runAsync(() -> {}, system.loop()).join();
      system.loop().end();
    }
  }
}
