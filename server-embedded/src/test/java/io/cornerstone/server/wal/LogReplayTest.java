package io.cornerstone.server.wal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.server.raft.Entry;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The checks of entries that follow a compaction. */
final class LogReplayTest {
  private final RecordWriter records = new RecordWriter();
  private final LogReplay replay = new LogReplay(1);

  @BeforeEach
  void compactAllEntries() {
    for (int index = 1; index <= 5; index++) {
      records.put(entry(2, index));
    }
    records.put(LogState.meta(2, 5, 1L));
  }

  @Test
  void acceptsTheNextEntry() {
    assertThat(replayWith(entry(2, 6))).isEmpty();
    assertThat(replay.entries()).containsExactly(entry(2, 6));
  }

  @Test
  void detectsADecreasingTerm() {
    assertThat(replayWith(entry(1, 6))).contains("the term decreases at entry 6");
  }

  @Test
  void detectsAGap() {
    assertThat(replayWith(entry(2, 7))).contains("entry 7 follows entry 5");
  }

  @Test
  void detectsAReplacedCompactedEntry() {
    assertThat(replayWith(entry(3, 5))).contains("entry 5 replaces a compacted entry");
  }

  private Optional<String> replayWith(Entry entry) {
    records.put(entry);
    return replay.apply(records.payload(0).position(RecordWriter.CHAIN_BYTES));
  }

  private static Entry entry(long term, long index) {
    return new Entry(term, index, Entry.Type.COMMAND, ByteString.EMPTY);
  }
}
