package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.FakeWatchStore;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Virtual threads that lose their carriers in the middle of calls hold up no other thread. */
@Timeout(120)
class VirtualCallersIT {
  private static final int ROUNDS = 10;

  private final AtomicInteger calls = new AtomicInteger();
  private volatile boolean isBusy;
  private volatile boolean isOver;

  @Test
  void renewalsAndCallsGoOnWhileAllCarriersAreBusy() throws InterruptedException {
    List<Thread> callers = new ArrayList<>();
    try (FakeEtcd server = new FakeEtcd(new FakeWatchStore());
        Client client = Client.connect(server.endpoint())) {
      server.ttlSeconds = 600;
      try {
        for (int i = 0; i < 200; i++) {
          callers.add(Thread.startVirtualThread(() -> callOrCompute(client)));
        }
        for (int round = 1; round <= ROUNDS; round++) {
          int before = calls.get();
          isBusy = false;
          Eventually.holds(() -> calls.get() > before + 400);
          isBusy = true;

          await(client.kv().put("key", "value"));
          KeepAlive lease = client.leases().keepAlive(new LeaseId(round));
          Eventually.holds(() -> lease.state() instanceof LeaseState.Active);
        }
      } finally {
        isOver = true;
        for (Thread caller : callers) {
          caller.join();
        }
      }
      assertThat(server.keepAlives).hasValue(ROUNDS);
    }
  }

  private void callOrCompute(Client client) {
    while (!isOver) {
      if (isBusy) {
        Thread.onSpinWait();
      } else {
        client.kv().get("key").orTimeout(2, TimeUnit.MINUTES).join();
        calls.incrementAndGet();
      }
    }
  }
}
