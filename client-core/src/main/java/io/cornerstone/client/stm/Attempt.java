package io.cornerstone.client.stm;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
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

/** The reads and writes of one run of a body, in either form. Its futures complete in steps. */
final class Attempt {
  private final SnapshotReader reader;
  private final ReadWriteSet readWriteSet;

  Attempt(Keyspace keyspace, Mailbox mailbox, Isolation isolation) {
    this.reader = new SnapshotReader(keyspace, mailbox, isolation.pinsSnapshot());
    this.readWriteSet = new ReadWriteSet(isolation);
  }

  ReadWriteSet readWriteSet() {
    return readWriteSet;
  }

  boolean isCompacted() {
    return reader.isCompacted();
  }

  CompletableFuture<Optional<Bytes>> get(Bytes key) {
    return getAll(List.of(key)).thenApply(values -> values.get(0));
  }

  /** Returns a value for each key, and asks the server only for the unknown ones. */
  CompletableFuture<List<Optional<Bytes>>> getAll(List<Bytes> keys) {
    Map<Bytes, Optional<Bytes>> values = new HashMap<>();
    List<KeyRange> unknown = new ArrayList<>();
    for (Bytes key : new LinkedHashSet<>(keys)) {
      Optional<Bytes> known = readWriteSet.known(key);
      if (known == null) {
        unknown.add(KeyRange.single(key));
      } else {
        values.put(key, known);
      }
    }
    return fetch(unknown)
        .thenApply(
            results -> {
              for (int i = 0; i < unknown.size(); i++) {
                Bytes key = unknown.get(i).key();
                values.put(key, readWriteSet.read(key, results.get(i)));
              }
              return keys.stream().map(values::get).toList();
            });
  }

  CompletableFuture<List<StmEntry>> range(KeyRange range) {
    return fetch(List.of(range)).thenApply(results -> readWriteSet.read(range, results.get(0)));
  }

  private CompletableFuture<List<GetResult>> fetch(List<KeyRange> ranges) {
    if (ranges.isEmpty()) {
      return completedFuture(List.of());
    }
    return reader
        .read(ranges)
        .thenApply(
            answer -> {
              readWriteSet.pin(answer.revision());
              return answer.results();
            });
  }
}
