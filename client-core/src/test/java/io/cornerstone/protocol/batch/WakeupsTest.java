package io.cornerstone.protocol.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.internal.callback.Callbacks;
import io.cornerstone.client.internal.env.SystemSeams;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WakeupsTest {
  private final List<String> order = new ArrayList<>();

  @Test
  void aReadDefersWakeupsUntilItsEnd() {
    ChannelHandler grpc =
        new ChannelInboundHandlerAdapter() {
          @Override
          public void channelRead(ChannelHandlerContext context, Object bytes) {
            defer("wake");
            order.add("read");
          }
        };
    new EmbeddedChannel(new BatchingHandler(grpc)).writeInbound("bytes");
    defer("outside");
    assertThat(order).containsExactly("read", "wake", "outside");
  }

  @Test
  void aFailedBatchStillWakes() {
    Runnable work =
        () -> {
          defer("wake");
          throw new IllegalStateException();
        };
    assertThatThrownBy(() -> Wakeups.batch(work)).isInstanceOf(IllegalStateException.class);
    assertThat(order).containsExactly("wake");
  }

  @Test
  void userCodeOnADirectExecutorRunsOutsideTheBatch() {
    Callbacks direct = new Callbacks(Runnable::run, SystemSeams::callbackPool);
    Wakeups.batch(() -> {
      defer("earlier");
      direct.execute(() -> {
        defer("own");
        order.add("user");
      });
    });
    assertThat(order).containsExactly("earlier", "own", "user");
  }

  private void defer(String name) {
    Wakeups.defer(() -> order.add(name));
  }
}
