package io.cornerstone.cli.proxy.call;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.proxy.upstream.Caller;
import io.cornerstone.cli.proxy.upstream.NewestRevision;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Responses to serializable reads. Thread-safe.
 *
 * <p>A response is valid only while its revision is the newest that the proxy has seen. So no
 * client reads an older state than it has already seen, and no write has to find the ranges that it
 * changes. The age limit covers changes that the proxy does not see.
 */
public final class RangeCache {
  static final int BYTES_MAX = 32 << 20;
  private static final int OVERHEAD_BYTES = 256;

  /** A request. It includes the token, so that a response is never served to another user. */
  record Key(Caller caller, ByteString request) {}

  /** The state of the cache when a request was sent to a member. */
  record Ticket(long generation, long nanos) {}

  @SuppressWarnings("ArrayRecordComponent") // Entries are neither compared nor changed.
  private record Entry(byte[] response, long revision, long nanos, long bytes) {}

  private final long bytesMax;
  private final long ageNanosMax;
  private final LongSupplier nanos;

  /** The least recently used entry is first. */
  private final Map<Key, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);

  private long bytes;
  private long generation;
  private long hits;
  private long misses;

  /**
   * @param shareBytes of the memory budget; the cache uses at most 32 MiB of it
   */
  public RangeCache(Duration ageMax, LongSupplier nanos, long shareBytes) {
    this.bytesMax = Math.min(BYTES_MAX, shareBytes);
    this.ageNanosMax = ageMax.toNanos();
    this.nanos = nanos;
  }

  synchronized byte @Nullable [] get(Key key, long revisionMin) {
    Entry entry = entries.get(key);
    if (entry != null
        && entry.revision >= revisionMin
        && nanos.getAsLong() - entry.nanos < ageNanosMax) {
      hits++;
      return entry.response;
    }
    misses++;
    remove(key);
    return null;
  }

  synchronized Ticket ticket() {
    return new Ticket(generation, nanos.getAsLong());
  }

  /** Adds a response, unless the cache was cleared after the request was sent. */
  synchronized void put(Key key, Ticket ticket, byte[] response) {
    String token = key.caller.token();
    long size =
        (long) response.length
            + key.request.size()
            + (token == null ? 0 : token.length())
            + OVERHEAD_BYTES;
    if (ticket.generation != generation || ageNanosMax == 0 || size > bytesMax / 8) {
      return;
    }
    remove(key);
    entries.put(key, new Entry(response, NewestRevision.of(response), ticket.nanos, size));
    bytes += size;
    while (bytes > bytesMax) {
      remove(entries.keySet().iterator().next());
    }
  }

  /** Drops all responses, after a change that creates no revision. */
  public synchronized void clear() {
    entries.clear();
    bytes = 0;
    generation++;
  }

  public synchronized int size() {
    return entries.size();
  }

  public synchronized long hits() {
    return hits;
  }

  public synchronized long misses() {
    return misses;
  }

  private void remove(Key key) {
    Entry removed = entries.remove(key);
    bytes -= removed == null ? 0 : removed.bytes;
  }
}
