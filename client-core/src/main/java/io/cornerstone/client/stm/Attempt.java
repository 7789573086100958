package io.cornerstone.client.stm;

import static io.cornerstone.internal.environment.ParkingFuture.completedFuture;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.stm.Mailbox;
import io.cornerstone.client.internal.stm.SnapshotReader;
import io.cornerstone.client.kv.GetResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The reads and writes of one attempt, as one body sees them. Its futures complete in steps.
 *
 * @param writes the writes of that body; nested bodies share all other parts
 */
record Attempt(
    Terms terms,
    Mailbox mailbox,
    SnapshotReader reader,
    ReadWriteSet readWriteSet,
    WriteBuffer writes) {
  static Attempt begin(Terms terms, Mailbox mailbox) {
    SnapshotReader reader =
        new SnapshotReader(terms.keyspace(), mailbox, terms.isolation().pinsSnapshot());
    ReadWriteSet readWriteSet = new ReadWriteSet(terms.isolation());
    return new Attempt(terms, mailbox, reader, readWriteSet, readWriteSet.writes());
  }

  /** The same attempt, for a nested body. */
  Attempt nested() {
    return new Attempt(terms, mailbox, reader, readWriteSet, writes.nested());
  }

  boolean isCompacted() {
    return reader.isCompacted();
  }

  CompletableFuture<Optional<Bytes>> get(Bytes key) {
    return getAll(List.of(key)).thenApply(values -> values.get(0));
  }

  /** Returns a value for each key, and asks the server only for the unknown ones. */
  CompletableFuture<List<Optional<Bytes>>> getAll(List<Bytes> keys) {
    writes.beginRead(keys.stream().map(KeyRange::single).toList());
    Map<Bytes, Optional<Bytes>> values = new HashMap<>();
    List<KeyRange> unknown = new ArrayList<>();
    for (Bytes key : new LinkedHashSet<>(keys)) {
      Optional<Bytes> known = readWriteSet.known(key, writes);
      if (known == null) {
        unknown.add(KeyRange.single(key));
      } else {
        values.put(key, known);
      }
    }
    return fetch(unknown)
        .thenApply(results -> {
          for (int i = 0; i < unknown.size(); i++) {
            Bytes key = unknown.get(i).key();
            values.put(key, readWriteSet.read(key, results.get(i), writes));
          }
          return keys.stream().map(values::get).toList();
        });
  }

  CompletableFuture<List<StmEntry>> range(KeyRange range) {
    writes.beginRead(List.of(range));
    return fetch(List.of(range))
        .thenApply(results -> readWriteSet.read(range, results.get(0), writes));
  }

  private CompletableFuture<List<GetResult>> fetch(List<KeyRange> ranges) {
    if (ranges.isEmpty()) {
      return completedFuture(List.of());
    }
    return reader
        .read(ranges)
        .thenApply(answer -> {
          readWriteSet.pin(answer.revision());
          return answer.results();
        });
  }
}
