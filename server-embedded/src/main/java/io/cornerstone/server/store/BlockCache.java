package io.cornerstone.server.store;

import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A cache of blocks that were read from files. It has a fixed size and no locks: the position of a
 * block determines its set of two slots, where it replaces the older entry. A race can lose an
 * entry. Blocks never change, so they are never invalidated.
 */
final class BlockCache {
  /** 32 MiB, but at most an eighth of the heap. */
  static final long DEFAULT_BYTES = Math.min(32L << 20, Runtime.getRuntime().maxMemory() / 8);

  /** Longer blocks contain one large value and are not cached. */
  private static final int BLOCK_BYTES_MAX = 8 << 10;

  private static final int WAYS = 2;

  private record Entry(long segmentSerial, int block, byte[] bytes) {}

  private final AtomicReferenceArray<@Nullable Entry> entries;

  /**
   * @param bytesMax maximum size; 0 disables the cache
   */
  BlockCache(long bytesMax) {
    long places = Math.min(bytesMax / BLOCK_BYTES_MAX, 1 << 24) / WAYS * WAYS;
    this.entries = new AtomicReferenceArray<>((int) places);
  }

  byte @Nullable [] find(long segmentSerial, int block) {
    if (entries.length() == 0) {
      return null;
    }
    int place = place(segmentSerial, block);
    for (int way = 0; way < WAYS; way++) {
      Entry entry = entries.get(place + way);
      if (entry != null && entry.segmentSerial == segmentSerial && entry.block == block) {
        return entry.bytes;
      }
    }
    return null;
  }

  void add(long segmentSerial, int block, byte[] bytes) {
    if (entries.length() > 0 && bytes.length <= BLOCK_BYTES_MAX) {
      int place = place(segmentSerial, block);
      entries.set(place + 1, entries.getAndSet(place, new Entry(segmentSerial, block, bytes)));
    }
  }

  /**
   * Consecutive blocks get consecutive sets, so the recent part of a segment never evicts itself.
   */
  private int place(long segmentSerial, int block) {
    int first = (int) (segmentSerial * 0x9E3779B97F4A7C15L >>> 36);
    return Math.floorMod(first + block, entries.length() / WAYS) * WAYS;
  }
}
