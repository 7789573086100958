package io.cornerstone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import io.cornerstone.server.rpc.budget.BatchUnwrapper;
import io.cornerstone.server.rpc.budget.MessageBatch;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufHolder;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.DefaultByteBufHolder;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WatchBatcherTest {
  private final WatchEncoder encoder = new WatchEncoder();
  private final List<Object> writes = new ArrayList<>();
  private final WatchBatcher batcher = new WatchBatcher(encoder, () -> true, writes::add);
  private final BatchUnwrapper unwrapper = new BatchUnwrapper();
  private final EmbeddedChannel connection = new EmbeddedChannel(unwrapper);

  @Test
  void aConnectionTakesBatchesOnlyAfterAPlainMessageHasPassed() throws IOException {
    WatchBatcher waiting = new WatchBatcher(encoder, unwrapper::takesBatches, writes::add);
    connection.writeOutbound(new DefaultByteBufHolder(Unpooled.wrappedBuffer(new byte[100])));
    waiting.add(response(100));
    waiting.add(response(100));
    waiting.flush();
    assertThat(writes).hasSize(2);
    send(writes.remove(0));
    waiting.add(response(100));
    waiting.add(response(100));
    waiting.flush();
    assertThat(writes).hasSize(2).last().isInstanceOf(MessageBatch.class);
  }

  @Test
  void thePartOfAValueThatLooksLikeABatchStaysAsItIs() throws IOException {
    send(response(100));
    assertThat(passed(new byte[100])).hasSize(100);
  }

  @Test
  void anEventForManyWatchersNeedsFewWritesOfBoundedSize() {
    WatchResponse response = response(100);
    for (int id = 0; id < 1000; id++) {
      batcher.add(response.toBuilder().setWatchId(id).build());
    }
    batcher.flush();
    assertThat(writes).hasSizeLessThan(10);
    assertThat(writes.stream().map(MessageBatch.class::cast))
        .allMatch(batch -> batch.size() < 2 * WatchBatcher.BYTES_MAX);
    assertThat(writes.stream().mapToInt(batch -> ((MessageBatch) batch).count()).sum())
        .isEqualTo(1000);
  }

  @Test
  void theClientReadsResponsesOfAllSizesAndKindsInOrder() throws IOException {
    List<WatchResponse> kinds =
        List.of(
            response(0),
            response(3000),
            response(WatchEncoder.SHARED_BYTES_MAX),
            WatchResponse.newBuilder().setCreated(true).build(),
            WatchResponse.getDefaultInstance());
    Random random = new Random(Long.getLong("cornerstone.seed", 1));
    List<WatchResponse> sent = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      WatchResponse kind = kinds.get(random.nextInt(kinds.size()));
      sent.add(kind.toBuilder().setWatchId(random.nextInt(3) * 100L).build());
      batcher.add(sent.get(i));
      if (random.nextInt(10) == 0) {
        batcher.flush();
      }
    }
    batcher.flush();
    assertThat(received()).isEqualTo(sent);
  }

  /** Frames a write as gRPC does, and returns what leaves the pipeline. */
  private byte[] send(Object write) throws IOException {
    byte[] message =
        MessageBatch.orSingle(WatchResponse.class, encoder).stream(write).readAllBytes();
    return passed(
        ByteBuffer.allocate(5 + message.length)
            .put((byte) 0)
            .putInt(message.length)
            .put(message)
            .array());
  }

  private byte[] passed(byte[] frame) {
    connection.releaseOutbound();
    connection.writeOutbound(new DefaultByteBufHolder(Unpooled.wrappedBuffer(frame)));
    return ByteBufUtil.getBytes(connection.<ByteBufHolder>readOutbound().content());
  }

  private List<WatchResponse> received() throws IOException {
    send(response(100));
    ByteArrayOutputStream wire = new ByteArrayOutputStream();
    for (Object write : writes) {
      wire.write(send(write));
    }
    List<WatchResponse> responses = new ArrayList<>();
    for (ByteBuffer bytes = ByteBuffer.wrap(wire.toByteArray()); bytes.hasRemaining(); ) {
      assertThat(bytes.get()).isZero();
      byte[] message = new byte[bytes.getInt()];
      bytes.get(message);
      responses.add(WatchResponse.parseFrom(message));
    }
    return responses;
  }

  private static WatchResponse response(int valueBytes) {
    KeyValue kv = KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[valueBytes])).build();
    return WatchResponse.newBuilder()
        .setHeader(ResponseHeader.newBuilder().setRevision(2))
        .addEvents(Event.newBuilder().setKv(kv))
        .build();
  }
}
