package io.cornerstone.cli.v2.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Merges edits into the operations of one transaction, and shows the keys as they are after them.
 * As transactions require, no key is both put and deleted.
 */
public final class Batch implements Keys {
  /** Upper bound for the encoding of an operation, without key and value. */
  private static final int OPERATION_BYTES = 24;

  private final Keys base;
  private final int operationsMax;
  private final long bytesMax;
  private final TreeMap<String, byte[]> puts = new TreeMap<>();
  private final Set<String> deletes = new TreeSet<>();
  private final List<String> deletedPrefixes = new ArrayList<>();
  private long bytes;

  public Batch(Keys base, int operationsMax, long bytesMax) {
    this.base = base;
    this.operationsMax = operationsMax;
    this.bytesMax = bytesMax;
  }

  /**
   * Adds an edit that was computed from this batch, or returns false if it needs another
   * transaction. Always accepts the first edit: if that is too large, the server refuses it alone.
   */
  public boolean add(Edit edit) {
    long addedBytes = bytes(edit);
    int added = edit.puts.size() + edit.deletes.size() + edit.deletedPrefixes.size();
    boolean fits =
        operations() + added <= operationsMax
            && bytes + addedBytes <= bytesMax
            && edit.puts.keySet().stream().noneMatch(this::hasDeletedPrefix);
    if (!fits && !isEmpty()) {
      return false;
    }
    bytes += addedBytes;
    edit.deletedPrefixes.forEach(prefix -> puts.subMap(prefix, Layout.end(prefix)).clear());
    deletedPrefixes.addAll(edit.deletedPrefixes);
    edit.deletes.forEach(puts::remove);
    deletes.addAll(edit.deletes);
    deletes.removeAll(edit.puts.keySet());
    puts.putAll(edit.puts);
    return true;
  }

  public boolean isEmpty() {
    return operations() == 0;
  }

  public Map<String, byte[]> puts() {
    return Collections.unmodifiableMap(puts);
  }

  public Set<String> deletes() {
    return Collections.unmodifiableSet(deletes);
  }

  public List<String> deletedPrefixes() {
    return Collections.unmodifiableList(deletedPrefixes);
  }

  @Override
  public byte @Nullable [] get(String key) {
    byte[] put = puts.get(key);
    return put != null || isDeleted(key) ? put : base.get(key);
  }

  /** Requires that a deleted prefix covers all of the keys or none, as for a node's children. */
  @Override
  public List<String> list(String prefix, String after, int limit) {
    Set<String> keys = new TreeSet<>(base.list(prefix, after, limit + deletes.size()));
    keys.removeIf(this::isDeleted);
    keys.addAll(puts.subMap(after, false, Layout.end(prefix), false).keySet());
    return keys.stream().limit(limit).toList();
  }

  private int operations() {
    return puts.size() + deletes.size() + deletedPrefixes.size();
  }

  private boolean isDeleted(String key) {
    return deletes.contains(key) || hasDeletedPrefix(key);
  }

  private boolean hasDeletedPrefix(String key) {
    return deletedPrefixes.stream().anyMatch(key::startsWith);
  }

  private static long bytes(Edit edit) {
    return edit.puts.entrySet().stream()
            .mapToLong(put -> bytes(put.getKey()) + put.getValue().length)
            .sum()
        + edit.deletes.stream().mapToLong(Batch::bytes).sum()
        + 2 * edit.deletedPrefixes.stream().mapToLong(Batch::bytes).sum();
  }

  private static long bytes(String key) {
    return (long) OPERATION_BYTES + key.getBytes(UTF_8).length;
  }
}
