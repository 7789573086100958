package io.cornerstone.server.rpc.budget;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.protocol.wire.RangeResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.server.mvcc.RangeResult;
import io.grpc.Drainable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyTest {
  @ParameterizedTest
  @CsvSource({"0, 0", "1, 0", "128, 1", "129, 1", "300, 700", "3, 70000"})
  void hasTheBytesOfTheGeneratedResponse(int count, int valueBytes) throws IOException {
    ByteString value = ByteString.copyFrom(new byte[valueBytes]);
    List<KeyValue> kvs =
        IntStream.range(0, count)
            .mapToObj(i -> KeyValue.newBuilder().setVersion(i).setValue(value).build())
            .toList();
    ResponseHeader header = ResponseHeader.newBuilder().setMemberId(-1).setRevision(7).build();
    RangeResponse rest = RangeResponse.newBuilder().setCount(count).setMore(true).build();
    byte[] expected = rest.toBuilder().setHeader(header).addAllKvs(kvs).build().toByteArray();
    Reply reply = new Reply(header, new RangeResult(kvs, count, true, 7).encodedKvs(), rest);

    assertThat(Reply.MARSHALLER.stream(reply).readAllBytes()).isEqualTo(expected);

    InputStream stream = Reply.MARSHALLER.stream(reply);
    ByteArrayOutputStream drained = new ByteArrayOutputStream();
    assertThat(stream.available()).isEqualTo(expected.length);
    assertThat(((Drainable) stream).drainTo(drained)).isEqualTo(expected.length);
    assertThat(drained.toByteArray()).isEqualTo(expected);
    assertThat(stream.read()).isEqualTo(-1);
  }
}
