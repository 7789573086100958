package io.cornerstone.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

class LastAppendTest {
  private final LastAppend appends = new LastAppend();

  @Test
  void onlyEqualAppendsShareTheirEncoding() {
    assertThat(appends.encode(append("a", 1))).isSameAs(appends.encode(append("a", 1)));
    for (Message other : List.of(append("b", 1), append("b", 2))) {
      assertThat(PeerCodec.decode(appends.encode(other))).isEqualTo(other);
    }
  }

  private static Message append(String command, long commitIndex) {
    final Entry entry = new Entry(1, 3, Entry.Type.COMMAND, ByteString.copyFromUtf8(command));
    return new Message.AppendRequest(1, new LogPosition(1, 2), List.of(entry), commitIndex);
  }
}
