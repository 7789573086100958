package io.cornerstone.protocol.library;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class ExactCumulatorTest {
  @Test
  void theJoinedBufferHasOnlyTheUnreadBytes() {
    ByteBuf rest = Unpooled.copiedBuffer("read, left", US_ASCII).skipBytes(6);
    ByteBuf next = Unpooled.copiedBuffer(" and new", US_ASCII);

    ByteBuf joined =
        ExactCumulator.INSTANCE.cumulate(new UnpooledByteBufAllocator(false), rest, next);

    assertThat(joined.toString(US_ASCII)).isEqualTo("left and new");
    assertThat(joined.capacity()).isEqualTo(joined.readableBytes());
    assertThat(rest.refCnt() + next.refCnt()).isZero();
    joined.release();
  }
}
