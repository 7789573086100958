package io.cornerstone.client.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeEnv;
import io.cornerstone.client.fake.Steps;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class KeepAliveHandleTest {
  private final Steps callbacks = new Steps();
  private final SuspendDetector clock =
      new SuspendDetector(new FakeEnv(Runnable::run).transport(callbacks).seams(), () -> {});

  @Test
  void deliversEarlierChangesBeforeClosed() {
    List<LeaseState> states = new ArrayList<>();
    KeepAliveHandle handle = handle(states::add);
    handle.moveTo(new LeaseState.Active());
    handle.close();
    handle.moveTo(new LeaseState.AtRisk());
    callbacks.run();
    assertThat(states).containsExactly(new LeaseState.Active(), new LeaseState.Closed());
  }

  @Test
  void closedIsTheLastCallIfAChangeRacesWithIt() throws Exception {
    ExecutorService closer = Executors.newSingleThreadExecutor();
    try {
      for (int round = 0; round < 500; round++) {
        AtomicReference<LeaseState> last = new AtomicReference<>();
        KeepAliveHandle handle = handle(last::set);
        Future<?> closing = closer.submit(handle::close);
        for (int i = 0; i < 20_000 && !closing.isDone(); i++) {
          handle.moveTo(new LeaseState.Active());
          handle.moveTo(new LeaseState.AtRisk());
        }
        closing.get();
        callbacks.run();
        assertThat(last).as("round %d", round).hasValue(new LeaseState.Closed());
      }
    } finally {
      closer.shutdown();
    }
  }

  private KeepAliveHandle handle(KeepAlive.Listener listener) {
    return new KeepAliveHandle(
        LeaseId.NONE,
        Validity.unknown(),
        listener,
        clock,
        callbacks,
        closed -> {},
        CompletableFuture::new);
  }
}
