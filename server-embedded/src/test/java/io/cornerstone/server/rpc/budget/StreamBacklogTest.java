package io.cornerstone.server.rpc.budget;

import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.advanceSeconds;
import static io.cornerstone.server.rpc.budget.ResponseBudgetTest.connect;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many watch streams whose clients do not read. */
class StreamBacklogTest {
  private static final int ALL = 1 << 20;
  private static final int THRESHOLD = 128 << 10;
  private static final int STREAMS = 300;

  private final LargeResponses responses =
      new LargeResponses(new ResponseBudget(() -> ALL), MemoryBudget.ofHeap());
  private final EmbeddedChannel stalled = connect();

  @ParameterizedTest
  @ValueSource(ints = {40, 4000, 30_000, 100_000})
  void stalledStreamsStayWithinTheBudgetAndOneThatReadsIsServed(int size) {
    List<Watch> flood = flood(size);

    assertThat(flood.stream().mapToLong(Watch::cost).sum())
        .isLessThan(2L * ALL + size + STREAMS * 3L * StreamBacklog.FREE_BYTES);
    assertThat(stalled.isOpen()).isTrue();
    Watch reader = new Watch(connect());
    for (int i = 0; i < 100; i++) {
      assertThat(reader.offer(i % 2 == 0 ? 1000 : 30_000)).isTrue();
      reader.read();
    }
  }

  @Test
  void aStreamThatHasStoppedIsToldOnceWhenItsClientReadsAgain() {
    Watch watch = new Watch(stalled);
    watch.fill(4000);
    assertThat(watch.call.unsentBytes).isBetween((long) THRESHOLD, THRESHOLD + 4100L);

    watch.read();
    assertThat(watch.offer(4000)).isTrue();
    watch.read();

    assertThat(watch.signals).isEqualTo(1);
  }

  @Test
  void streamsThatEndOrDrainGiveTheirRoomBack() {
    for (int i = 0; i < 20; i++) {
      Watch watch = new Watch(stalled);
      watch.fill(4000);
      assertThat(watch.call.unsentBytes).isGreaterThanOrEqualTo(THRESHOLD);
      if (i % 2 == 0) {
        watch.listener.onCancel();
      } else {
        watch.read();
      }
    }
  }

  @Test
  void connectionsThatKeepTheBudgetFullAreClosed() {
    flood(30_000);
    advanceSeconds(stalled, ResponseBudget.GRACE_SECONDS + 2);

    assertThat(stalled.isOpen()).isFalse();
  }

  private List<Watch> flood(int size) {
    List<Watch> flood = Stream.generate(() -> new Watch(stalled)).limit(STREAMS).toList();
    flood.forEach(watch -> watch.fill(size));
    return flood;
  }

  private final class Watch implements ServerCallHandler<WatchRequest, WatchResponse> {
    private final EmbeddedChannel channel;
    private final RecordedCall<WatchRequest, WatchResponse> call;
    private final ServerCall.Listener<WatchRequest> listener;
    private @Nullable ServerCall<WatchRequest, WatchResponse> served;
    private @Nullable EventRoom room;
    private int signals;

    Watch(EmbeddedChannel channel) {
      this.channel = channel;
      this.call = new RecordedCall<>(WatchGrpc.getWatchMethod(), new ClientSocket(channel, 1));
      this.listener = responses.interceptCall(call, new Metadata(), this);
    }

    @Override
    public ServerCall.Listener<WatchRequest> startCall(
        ServerCall<WatchRequest, WatchResponse> started, Metadata headers) {
      served = started;
      room = EventRoom.KEY.get();
      started.setOnReadyThreshold(THRESHOLD);
      return new ServerCall.Listener<>() {
        @Override
        public void onReady() {
          signals++;
        }
      };
    }

    boolean offer(int size) {
      if (!requireNonNull(served).isReady() || !requireNonNull(room).reserve(size, () -> {})) {
        return false;
      }
      served.sendMessage(WatchResponse.newBuilder().setCancelReason("x".repeat(size)).build());
      room.queued();
      channel.runPendingTasks();
      return true;
    }

    void fill(int size) {
      while (offer(size)) {
        assertThat(call.unsentBytes).isLessThan(ALL);
      }
    }

    void read() {
      call.unsentBytes = 0;
      listener.onReady();
    }

    long cost() {
      return call.unsentBytes + (long) call.responses * StreamBacklog.MESSAGE_BYTES;
    }
  }
}
