package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.internal.environment.QueuelessLock;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No thread of the client waits behind a virtual thread, which may get no carrier for long. */
@Timeout(120)
class VirtualCallersIT {
  private volatile boolean isBusy = true;

  @Test
  void aWaiterForALockKeepsItsCarrier() {
    int carriers =
        ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class).getParallelism();
    Lock lock = new QueuelessLock();
    AtomicInteger begun = new AtomicInteger();
    Runnable pass =
        () -> {
          begun.incrementAndGet();
          lock.lock();
          lock.unlock();
        };
    Runnable compute =
        () -> {
          begun.incrementAndGet();
          while (isBusy) {
            Thread.onSpinWait();
          }
        };
    try {
      lock.lock();
      var waiter = CompletableFuture.runAsync(pass, Thread::startVirtualThread);
      Eventually.holds(() -> begun.get() == 1);
      for (int i = 0; i < carriers; i++) { // The last one would take the waiter's carrier.
        Thread.startVirtualThread(compute);
      }
      Eventually.holds(() -> begun.get() >= carriers);
      lock.unlock();

      await(waiter);
    } finally {
      isBusy = false;
    }
  }

  @Test
  void aVirtualThreadEntersGrpcOnlyWithTheOnlyCall() throws InterruptedException {
    ClientSeams seams = SystemSeams.create();
    CompletableFuture<Void> loopMayGoOn = new CompletableFuture<>();
    try (FakeEtcd server = new FakeEtcd();
        Client client =
            GrpcClient.start(
                ClientConfig.DEFAULT.withEndpoints(List.of(server.endpoint())),
                seams,
                ForkJoinPool.commonPool())) {
      await(client.kv().get("connects"));
      server.onPut = (request, responses) -> {};
      seams.loop().execute(loopMayGoOn::join);
      try {
        Thread.startVirtualThread(
                () -> {
                  var _ = client.kv().put("first", "");
                  var _ = client.kv().put("second", "");
                })
            .join();
        Eventually.holds(() -> server.puts.get() > 0);
        await(client.kv().get("follows both on the connection"));
        assertThat(server.puts).hasValue(1);
      } finally {
        loopMayGoOn.complete(null);
      }
      Eventually.holds(() -> server.puts.get() == 2);
    }
  }
}
