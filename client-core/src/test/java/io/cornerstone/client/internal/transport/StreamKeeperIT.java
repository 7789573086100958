package io.cornerstone.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StreamKeeperIT {
  private boolean isHeapFull;

  @Test
  void theNextUserOpensAStreamIfThereWasNoHeapForTheTimer() {
    try (FakeEtcd server = new FakeEtcd()) {
      ClientConfig config = ClientConfig.DEFAULT.withEndpoints(List.of(server.endpoint()));
      ClientSeams seams =
          new ClientSeams(
              () -> 0,
              () -> 0,
              new BusyLoop(),
              Runnable::run,
              new Random(TestSeeds.vary(1)),
              () -> 1);
      Transport transport = new Transport(config, seams, Runnable::run);
      try {
        transport.start();
        var stream = transport.stream(LeaseGrpc.getLeaseKeepAliveMethod(), new OneUser());
        stream.ensureOpen();
        isHeapFull = true;
        assertThatThrownBy(() -> stream.replace("by the test")).hasMessage("on purpose");
        isHeapFull = false;

        stream.ensureOpen();

        assertThat(stream.diagnose().opened()).isEqualTo(2);
      } finally {
        transport.close();
      }
    }
  }

  /** The test is one task of this loop, so nothing else runs. */
  private final class BusyLoop implements Loop {
    @Override
    public void execute(Runnable task) {}

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
      if (isHeapFull) {
        throw new OutOfMemoryError("on purpose");
      }
      return Timer.NONE;
    }

    @Override
    public void end() {}
  }

  private static final class OneUser implements StreamKeeper.Handler<LeaseKeepAliveResponse> {
    @Override
    public void onOpened() {}

    @Override
    public void onMessage(LeaseKeepAliveResponse message) {}

    @Override
    public void onLost() {}

    @Override
    public int users() {
      return 1;
    }
  }
}
