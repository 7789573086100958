package io.cornerstone.server.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.Drainable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WatchEncoderTest {
  private static final long[] IDS = {0, 1, 127, 128, 16_384, -1, Long.MIN_VALUE, Long.MAX_VALUE};

  private final WatchEncoder encoder = new WatchEncoder();

  /** Few choices for each part, so that most responses resemble an earlier one. */
  @Test
  void givesTheBytesOfProtobufWhateverCameBefore() throws IOException {
    Event plain = event(10);
    List<Event> events =
        List.of(
            plain,
            plain.toBuilder().setPrevKv(plain.getKv()).build(),
            event(11),
            event(WatchEncoder.SHARED_BYTES_MAX));
    Random random = new Random(Long.getLong("cornerstone.seed", 1));
    for (int i = 0; i < 5000; i++) {
      WatchResponse.Builder response =
          WatchResponse.newBuilder()
              .setHeader(
                  ResponseHeader.newBuilder()
                      .setRevision(1 + 64 * random.nextInt(2))
                      .setRaftTerm(random.nextInt(8) / 7))
              .setWatchId(IDS[random.nextInt(IDS.length)])
              .setFragment(random.nextInt(10) == 0);
      for (int count = random.nextInt(3); count > 0; count--) {
        response.addEvents(events.get(random.nextInt(events.size())));
      }
      check(response.build());
    }
  }

  private void check(WatchResponse response) throws IOException {
    InputStream stream = encoder.stream(response);
    assertThat(stream.available()).isEqualTo(response.getSerializedSize());
    ByteArrayOutputStream drained = new ByteArrayOutputStream();
    assertThat(((Drainable) stream).drainTo(drained)).isEqualTo(response.getSerializedSize());
    assertThat(drained.toByteArray()).isEqualTo(response.toByteArray());
    assertThat(encoder.parse(encoder.stream(response))).isEqualTo(response);
  }

  private static Event event(int valueBytes) {
    return Event.newBuilder()
        .setKv(KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[valueBytes])))
        .build();
  }
}
