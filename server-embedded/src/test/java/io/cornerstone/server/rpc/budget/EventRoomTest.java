package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.advanceSeconds;
import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class EventRoomTest {
  private static final int ALL = 100_000;

  private final ResponseBudget budget = new ResponseBudget(() -> ALL);
  private final EmbeddedChannel client = connect();
  private final Context.CancellableContext call = Context.ROOT.withCancellation();
  private final EventRoom room =
      new EventRoom(
          budget,
          new StreamBacklog(new AtomicLong(), budget, () -> true),
          new ClientSocket(client, 1),
          call);
  private final Stream stream = new Stream();

  @Test
  void largeEventsWaitUntilThereIsRoom() {
    assertThat(budget.open(connect(), true).reserveOrClose(ALL)).isTrue();
    assertThat(room.reserve(ALL, stream)).isTrue();
    assertThat(room.reserve(ALL, stream)).isFalse();
    assertThat(room.reserve(ALL, stream)).isFalse();
    assertThat(room.reserve(1, stream)).isTrue();
    advanceSeconds(client, 2);
    assertThat(stream.wakeUps).isZero();

    room.queued();
    advanceSeconds(client, 2);

    assertThat(stream.wakeUps).isEqualTo(1);
    assertThat(room.reserve(ALL, stream)).isTrue();
  }

  @Test
  void endedStreamLeavesNoTimer() {
    assertThat(room.reserve(2 * ALL, stream)).isTrue();
    assertThat(room.reserve(ALL, stream)).isFalse();

    call.cancel(null);
    advanceSeconds(client, 1);

    assertThat(client.runScheduledPendingTasks()).isEqualTo(-1);
  }

  private static final class Stream implements Runnable {
    private int wakeUps;

    @Override
    public void run() {
      wakeUps++;
    }
  }
}
