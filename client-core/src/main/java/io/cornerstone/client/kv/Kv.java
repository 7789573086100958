package io.cornerstone.client.kv;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.bulk.BulkPut;
import io.cornerstone.client.lease.LeaseId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/**
 * Reads and writes keys. See {@link io.cornerstone.client.Client} for threads, deadlines and
 * failures.
 *
 * <p>Keys and values are given as bytes, or as text that is encoded in UTF-8.
 *
 * <p>The client retries gets. It sends a put, delete or compaction again only if no server can have
 * applied it; otherwise the call fails with {@link io.cornerstone.client.IndeterminateException}.
 */
public interface Kv {
  /** Reads the newest version of one key, linearizable. */
  default CompletableFuture<GetResult> get(Bytes key) {
    return get(KeyRange.single(key));
  }

  /** Reads the newest version of one key, linearizable. */
  default CompletableFuture<GetResult> get(String key) {
    return get(KeyRange.single(key));
  }

  /** Reads one key. */
  default CompletableFuture<GetResult> get(Bytes key, GetOptions options) {
    return get(KeyRange.single(key), options);
  }

  /** Reads one key. */
  default CompletableFuture<GetResult> get(String key, GetOptions options) {
    return get(KeyRange.single(key), options);
  }

  /** Reads the newest versions of all keys in a range, linearizable, in ascending order. */
  default CompletableFuture<GetResult> get(KeyRange range) {
    return get(range, GetOptions.DEFAULT);
  }

  /**
   * Reads the keys in a range. A range without keys gives an empty result.
   *
   * <p>If the response is too large for the server, the client reads the range in pages at one
   * revision, within the same deadline. After a compaction it starts again, so it times out if
   * compactions come faster than it reads.
   *
   * <p>All such reads in a JVM, and the fragments of watchers, may take half of the heap together.
   * A read that finds too little left tries again after a pause. A result that does not fit alone
   * fails with {@code RESOURCE_EXHAUSTED}; {@link #scan} has no limit.
   *
   * <p>Fails with {@link io.cornerstone.client.CompactedException} if the requested revision is
   * compacted, and with {@code FUTURE_REV} if it does not exist yet.
   */
  CompletableFuture<GetResult> get(KeyRange range, GetOptions options);

  /** Reads all keys of a range; see {@link #scan(KeyRange, ScanOptions)}. */
  default Flow.Publisher<KeyValue> scan(KeyRange range) {
    return scan(range, ScanOptions.DEFAULT);
  }

  /**
   * Reads a range of any size, in ascending order of keys and at one revision.
   *
   * <pre>{@code
   * client.kv().scan(KeyRange.prefix("orders/")).subscribe(subscriber); // A Flow.Subscriber.
   * }</pre>
   *
   * <p>The first page is a get. The rest comes as one stream from servers that support it
   * (RangeStream, etcd 3.7), and in pages from other servers or after the stream has failed. The
   * next page or part is requested when the subscriber needs it, so that at most one is in memory.
   * The call timeout applies to each page, and to the silence of a stream.
   *
   * <p>Each subscriber starts a new scan. Signals arrive on the callback executor. The scan fails
   * with {@link io.cornerstone.client.CompactedException} if its revision is compacted meanwhile,
   * unless it has {@link ScanOptions#withResumeAfterCompaction}.
   */
  Flow.Publisher<KeyValue> scan(KeyRange range, ScanOptions options);

  /** Writes one key. */
  default CompletableFuture<PutResult> put(Bytes key, Bytes value) {
    return put(key, value, PutOptions.DEFAULT);
  }

  /** Writes one key. */
  default CompletableFuture<PutResult> put(String key, String value) {
    return put(key, value, PutOptions.DEFAULT);
  }

  /**
   * Writes one key.
   *
   * <p>Refused with {@code LEASE_NOT_FOUND} if the lease does not exist, and with {@code
   * KEY_NOT_FOUND} if the key is to keep its value or lease and does not exist.
   */
  CompletableFuture<PutResult> put(Bytes key, Bytes value, PutOptions options);

  /** Writes one key; see {@link #put(Bytes, Bytes, PutOptions)}. */
  default CompletableFuture<PutResult> put(String key, Bytes value, PutOptions options) {
    return put(Bytes.of(requireNonNull(key, "key")), value, options);
  }

  /** Writes one key; see {@link #put(Bytes, Bytes, PutOptions)}. */
  default CompletableFuture<PutResult> put(String key, String value, PutOptions options) {
    return put(
        Bytes.of(requireNonNull(key, "key")), Bytes.of(requireNonNull(value, "value")), options);
  }

  /** Writes any number of keys without a lease; see {@link #putAll(Map, LeaseId)}. */
  default CompletableFuture<PutAllResult> putAll(Map<String, String> entries) {
    return putAll(entries, LeaseId.NONE);
  }

  /**
   * Writes any number of keys, in the order of the map; see {@link #putAll(Iterable, LeaseId)}. The
   * map is not copied, so it must not change before the call has completed.
   */
  default CompletableFuture<PutAllResult> putAll(Map<String, String> entries, LeaseId lease) {
    return putAll(
        BulkPut.mapped(requireNonNull(entries, "entries").entrySet(), Bytes::of, Bytes::of), lease);
  }

  /** Writes any number of keys without a lease; see {@link #putAll(Iterable, LeaseId)}. */
  default CompletableFuture<PutAllResult> putAll(
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries) {
    return putAll(entries, LeaseId.NONE);
  }

  /**
   * Writes any number of keys in order, in batches. Each batch is atomic, but the call is not. Of
   * two entries with the same key, the later one wins.
   *
   * <p>A batch has up to 128 entries and 1 MiB, or a single larger entry. One batch is open at a
   * time, and the call timeout applies to each. If the cluster has lower limits, the client halves
   * the batch.
   *
   * <p>The client iterates over the entries once, and keeps about one batch in memory. It does so
   * on its own callback threads, even if you have set an executor, so the iterator may block. Pass
   * a stream as {@code stream::iterator}, and keep it open until the call has completed. A
   * collection must not change until then. The calling thread reads its first entry, so that a
   * fail-fast iterator reports a change.
   *
   * <p>Fails with {@link PutAllException}, which tells where to resume. A batch of unknown outcome
   * is never repeated. If the future is cancelled, no further batch starts, and the outcome of the
   * open one is unknown.
   *
   * <p>An implementation that does not override this method sends one {@link #put} after the other.
   * It begins to read on the calling thread. It continues on the client's own threads if those puts
   * return futures of the client, and otherwise in their stages.
   *
   * @param lease the lease of all keys, or {@link LeaseId#NONE}
   */
  default CompletableFuture<PutAllResult> putAll(
      Iterable<? extends Map.Entry<Bytes, Bytes>> entries, LeaseId lease) {
    return BulkPut.oneByOne(
        this, requireNonNull(entries, "entries"), PutOptions.DEFAULT.withLease(lease));
  }

  /** Deletes one key. Deleting a key that does not exist is not an error. */
  default CompletableFuture<DeleteResult> delete(Bytes key) {
    return delete(KeyRange.single(key));
  }

  /** Deletes one key. Deleting a key that does not exist is not an error. */
  default CompletableFuture<DeleteResult> delete(String key) {
    return delete(KeyRange.single(key));
  }

  /** Deletes one key. */
  default CompletableFuture<DeleteResult> delete(Bytes key, DeleteOptions options) {
    return delete(KeyRange.single(key), options);
  }

  /** Deletes one key. */
  default CompletableFuture<DeleteResult> delete(String key, DeleteOptions options) {
    return delete(KeyRange.single(key), options);
  }

  /** Deletes all keys in a range, at one revision. */
  default CompletableFuture<DeleteResult> delete(KeyRange range) {
    return delete(range, DeleteOptions.DEFAULT);
  }

  /** Deletes all keys in a range, at one revision. */
  CompletableFuture<DeleteResult> delete(KeyRange range, DeleteOptions options);

  /** Compacts the store, without waiting until the space is free. */
  default CompletableFuture<Header> compact(long revision) {
    return compact(revision, CompactOptions.DEFAULT);
  }

  /**
   * Drops the versions of all keys that were replaced before a revision. Reads and watches below
   * that revision fail from then on.
   *
   * <p>Refused with {@code COMPACTED} at or below the revision of the last compaction, and with
   * {@code FUTURE_REV} if it does not exist yet.
   */
  CompletableFuture<Header> compact(long revision, CompactOptions options);

  /** The same operations with another call timeout. */
  Kv withTimeout(Duration timeout);
}
