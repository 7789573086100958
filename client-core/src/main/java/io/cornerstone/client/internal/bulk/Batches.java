package io.cornerstone.client.internal.bulk;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.protocol.EtcdError;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Splits entries into batches that one transaction can hold. Not thread-safe. */
final class Batches {
  /** Leaves room below the 1.5 MiB that a server accepts by default. */
  private static final long BYTES_MAX = 1 << 20;

  /** The tags, the lengths and the lease of one put in a request. */
  private static final int FRAMING_BYTES = 32;

  private final Iterable<? extends Map.Entry<Bytes, Bytes>> entries;
  private final List<Map.Entry<Bytes, Bytes>> unconfirmed = new ArrayList<>();
  private @Nullable Iterator<? extends Map.Entry<Bytes, Bytes>> source;
  private int entriesMax;
  private long bytesMax = BYTES_MAX;

  Batches(Iterable<? extends Map.Entry<Bytes, Bytes>> entries, int entriesMax) {
    this.entries = entries;
    this.entriesMax = entriesMax;
  }

  /**
   * Reads the first entry of a collection, so that its iterator notices a later change. Otherwise,
   * a collection that the caller clears for reuse would look like an empty one.
   */
  void open() {
    if (entries instanceof Collection) {
      readEntry();
    }
  }

  /**
   * Returns the first unconfirmed entries; none at the end. A batch ends before a repeated key,
   * since a transaction cannot write a key twice.
   */
  List<Map.Entry<Bytes, Bytes>> next(BooleanSupplier isCancelled) {
    Set<Bytes> keys = new HashSet<>();
    long bytes = 0;
    int size = 0;
    while (size < entriesMax
        && !isCancelled.getAsBoolean()
        && (size < unconfirmed.size() || readEntry())) {
      Map.Entry<Bytes, Bytes> entry = unconfirmed.get(size);
      bytes += bytesOf(entry);
      if (!keys.add(entry.getKey()) || (size > 0 && bytes > bytesMax)) {
        break;
      }
      size++;
    }
    return List.copyOf(unconfirmed.subList(0, size));
  }

  private boolean readEntry() {
    if (source == null) {
      source = entries.iterator();
    }
    if (!source.hasNext()) {
      source = Collections.emptyIterator(); // A database cursor may refuse a second question.
      return false;
    }
    unconfirmed.add(copy(source.next()));
    return true;
  }

  /** Refuses null. The copy is needed because a source may reuse its entry. */
  static <T> Map.Entry<T, T> copy(Map.Entry<T, T> entry) {
    T key = requireNonNull(requireNonNull(entry, "an entry is null").getKey(), "a key is null");
    return Map.entry(
        key, requireNonNull(entry.getValue(), () -> "the value of " + key + " is null"));
  }

  void confirm(List<Map.Entry<Bytes, Bytes>> batch) {
    unconfirmed.subList(0, batch.size()).clear();
  }

  /** Halves the limit that a refused batch has exceeded. Returns false if that cannot help. */
  boolean shrink(List<Map.Entry<Bytes, Bytes>> batch, EtcdException refusal) {
    if (batch.size() == 1) {
      return false;
    }
    EtcdError error = refusal.error().orElse(null);
    if (error == EtcdError.TOO_MANY_OPS) {
      entriesMax = batch.size() / 2;
      return true;
    }
    if (SizeErrors.isRequestTooLarge(refusal)) {
      bytesMax = batch.stream().mapToLong(Batches::bytesOf).sum() / 2;
      return true;
    }
    return false;
  }

  private static long bytesOf(Map.Entry<Bytes, Bytes> entry) {
    return (long) FRAMING_BYTES + entry.getKey().size() + entry.getValue().size();
  }
}
