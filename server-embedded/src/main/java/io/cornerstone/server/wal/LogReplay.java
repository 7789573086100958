package io.cornerstone.server.wal;

import com.google.protobuf.ByteString;
import io.cornerstone.server.raft.ClusterConfig;
import io.cornerstone.server.raft.Entry;
import io.cornerstone.server.raft.HardState;
import io.cornerstone.server.raft.LogPosition;
import io.cornerstone.server.raft.SnapshotMeta;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Restores the start, the hard state and the entries of a log from its records. The entries have
 * the indexes {@code [base, base + entries.size())} at any time. Compacted entries are checked like
 * all others, but dropped as soon as the record of the compaction is read.
 */
final class LogReplay {
  private final List<Entry> entries = new ArrayList<>();
  private long base;
  private @Nullable SnapshotMeta start;
  private HardState hardState = HardState.EMPTY;

  /**
   * @param firstIndex the first index of the first remaining segment
   */
  LogReplay(long firstIndex) {
    this.base = firstIndex;
  }

  /**
   * Applies all records of a batch, from the buffer's position on.
   *
   * @return the problem, if the records are invalid; since their checksums are correct, this means
   *     a bug in the writer
   */
  Optional<String> apply(ByteBuffer records) {
    try {
      while (records.hasRemaining()) {
        int bodyBytes = records.getInt();
        byte type = records.get();
        if (bodyBytes < 0 || bodyBytes > records.remaining()) {
          return Optional.of("a record is longer than its batch");
        }
        ByteBuffer body = records.slice(records.position(), bodyBytes).order(records.order());
        records.position(records.position() + bodyBytes);
        Optional<String> problem = apply(type, body);
        if (problem.isPresent()) {
          return problem;
        }
      }
      return Optional.empty();
    } catch (BufferUnderflowException e) {
      return Optional.of("a record is too short");
    }
  }

  private Optional<String> apply(byte type, ByteBuffer body) {
    switch (type) {
      case RecordWriter.ENTRY -> {
        return add(body);
      }
      case RecordWriter.HARD_STATE ->
          hardState = new HardState(body.getLong(), body.getLong(), body.getLong());
      case RecordWriter.START -> {
        LogPosition last = new LogPosition(body.getLong(), body.getLong());
        SortedSet<Long> voters = members(body);
        SortedSet<Long> learners = members(body);
        SortedSet<Long> outgoing = body.hasRemaining() ? members(body) : new TreeSet<>();
        start = new SnapshotMeta(last, new ClusterConfig(voters, outgoing, learners));
        dropBefore(last.index());
      }
      default -> {
        return Optional.of("record type " + type + " is unknown");
      }
    }
    return body.hasRemaining() ? Optional.of("a record is too long") : Optional.empty();
  }

  /** Drops the entries before {@code index}, but keeps the last entry to validate the next one. */
  private void dropBefore(long index) {
    long count = Math.min(index - base, entries.size() - 1L);
    if (count > 0) {
      entries.subList(0, (int) count).clear();
      base += count;
    }
  }

  private static SortedSet<Long> members(ByteBuffer body) {
    SortedSet<Long> members = new TreeSet<>();
    for (int left = body.getInt(); left > 0; left--) {
      members.add(body.getLong());
    }
    return members;
  }

  private Optional<String> add(ByteBuffer body) {
    long term = body.getLong();
    long index = body.getLong();
    byte code = body.get();
    if (code != RecordWriter.COMMAND && code != RecordWriter.CONFIG) {
      return Optional.of("entry type " + code + " is unknown");
    }
    if (index > base + entries.size()) {
      return Optional.of("entry " + index + " follows entry " + (base + entries.size() - 1));
    }
    if (start != null && index <= start.last().index()) {
      return Optional.of("entry " + index + " replaces a compacted entry");
    }
    if (index < base) {
      // The replaced entries were in a deleted segment; the log begins at this entry or later.
      base = index;
      entries.clear();
    }
    if (index < base + entries.size()) {
      entries.subList((int) (index - base), entries.size()).clear();
    }
    if (!entries.isEmpty() && entries.getLast().term() > term) {
      return Optional.of("the term decreases at entry " + index);
    }
    Entry.Type type = code == RecordWriter.CONFIG ? Entry.Type.CONFIG : Entry.Type.COMMAND;
    entries.add(new Entry(term, index, type, ByteString.copyFrom(body)));
    return Optional.empty();
  }

  /** The problem of the whole log, if there is one. Called after all batches were applied. */
  Optional<String> problem() {
    if (start == null) {
      return Optional.of("there is no record of where the log begins");
    }
    if (base > start.last().index() + 1) {
      return Optional.of(
          "entries "
              + (start.last().index() + 1)
              + " to "
              + (base - 1)
              + " are missing: a segment file was lost");
    }
    if (base + entries.size() <= start.last().index()) {
      return Optional.of("the log ends before its own beginning");
    }
    return Optional.empty();
  }

  SnapshotMeta start() {
    if (start == null) {
      throw new IllegalStateException("asked before problem()");
    }
    return start;
  }

  HardState hardState() {
    return hardState;
  }

  /** The entries after {@link #start}. */
  List<Entry> entries() {
    int dropped = (int) (start().last().index() + 1 - base);
    return List.copyOf(entries.subList(dropped, entries.size()));
  }
}
