package io.cornerstone.client.internal.stm;

import static io.cornerstone.internal.environment.ParkingFuture.completedFuture;
import static io.cornerstone.internal.environment.ParkingFuture.failedFuture;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.protocol.EtcdError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Sends the reads of one attempt. Thread-safe. */
public final class SnapshotReader {
  /** The default limit of a server. No call reports the actual one. */
  private static final int BATCH_KEYS_MAX = 128;

  private static final long NEWEST = 0;

  private final Keyspace keyspace;
  private final Mailbox mailbox;
  private final boolean pinsSnapshot;

  /** The revision of the first read. Other reads wait for it. */
  private final AtomicReference<@Nullable CompletableFuture<Long>> pinned = new AtomicReference<>();

  private volatile boolean isCompacted;

  /** One result for each range that was asked for, and the revision that they show. */
  public record Answer(long revision, List<GetResult> results) {}

  public SnapshotReader(Keyspace keyspace, Mailbox mailbox, boolean pinsSnapshot) {
    this.keyspace = keyspace;
    this.mailbox = mailbox;
    this.pinsSnapshot = pinsSnapshot;
  }

  /** Whether a read has failed because its revision was compacted. */
  public boolean isCompacted() {
    return isCompacted;
  }

  /** Reads one or more ranges at one revision. */
  public CompletableFuture<Answer> read(List<KeyRange> ranges) {
    if (!pinsSnapshot) {
      return inBatches(ranges, NEWEST, BATCH_KEYS_MAX);
    }
    CompletableFuture<Long> mine = new ParkingFuture<>();
    CompletableFuture<Long> earlier = pinned.compareAndExchange(null, mine);
    if (earlier != null) {
      return earlier.thenCompose(revision -> inBatches(ranges, revision, BATCH_KEYS_MAX));
    }
    return inBatches(ranges, NEWEST, BATCH_KEYS_MAX)
        .whenComplete((answer, failure) -> {
          if (failure == null) {
            mine.complete(answer.revision());
          } else {
            pinned.set(null); // The body may handle the failure, and read again.
            mine.completeExceptionally(failure);
          }
        });
  }

  /** The first batch decides the revision, and shows whether the server accepts its size. */
  private CompletableFuture<Answer> inBatches(List<KeyRange> ranges, long revision, int sizeMax) {
    int size = Math.min(ranges.size(), sizeMax);
    return send(ranges.subList(0, size), revision)
        .thenCompose(first -> withRest(first, ranges, size))
        .exceptionallyCompose(failure -> {
          if (Completions.unwrap(failure) instanceof CompactedException) {
            isCompacted = true;
          }
          return size > 1 && hasTooManyOps(failure)
              ? inBatches(ranges, revision, (size + 1) / 2)
              : failedFuture(failure);
        });
  }

  /** Whether the server has refused a transaction for the number of its parts. */
  public static boolean hasTooManyOps(Throwable failure) {
    return Completions.unwrap(failure) instanceof EtcdException refused
        && refused.error().orElse(null) == EtcdError.TOO_MANY_OPS;
  }

  private CompletableFuture<Answer> withRest(Answer first, List<KeyRange> ranges, int size) {
    List<CompletableFuture<Answer>> batches = new ArrayList<>(List.of(completedFuture(first)));
    for (int from = size; from < ranges.size(); from += size) {
      batches.add(
          send(ranges.subList(from, Math.min(from + size, ranges.size())), first.revision()));
    }
    return ParkingFuture.allOf(batches.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> batches.stream().flatMap(batch -> Waiting.join(batch).results().stream()))
        .thenApply(results -> new Answer(first.revision(), results.toList()));
  }

  private CompletableFuture<Answer> send(List<KeyRange> batch, long revision) {
    GetOptions options = GetOptions.DEFAULT.withRevision(revision);
    if (batch.size() == 1) {
      return mailbox
          .send(() -> keyspace.kv().get(batch.get(0), options))
          .thenApply(
              got -> new Answer(revision == NEWEST ? got.revision() : revision, List.of(got)));
    }
    List<Op> gets = batch.stream().map(range -> Op.get(range, options)).toList();
    return mailbox
        .send(() -> keyspace.txn().then(gets).commit())
        .thenApply(got ->
            new Answer(
                revision == NEWEST ? got.revision() : revision,
                IntStream.range(0, gets.size()).mapToObj(got::get).toList()));
  }
}
