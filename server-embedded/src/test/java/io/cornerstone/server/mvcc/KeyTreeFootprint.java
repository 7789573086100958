package io.cornerstone.server.mvcc;

import io.cornerstone.client.fake.TestSeeds;
import java.nio.ByteBuffer;
import java.util.Random;

/**
 * Measures the heap usage of the index per key. Run it by hand, for example with {@code -Xmx512m}.
 * The argument is the number of keys, 1,000,000 by default; keys have 32 bytes and arrive in random
 * order. Prints bytes per key, with and without the key's own array, for one and for three versions
 * per key.
 */
final class KeyTreeFootprint {
  private static final int KEY_BYTES = 32;
  // The array header and the key bytes.
  private static final int KEY_ARRAY_BYTES = 16 + KEY_BYTES;

  private KeyTreeFootprint() {}

  public static void main(String[] arguments) {
    final int keys = arguments.length == 0 ? 1_000_000 : Integer.parseInt(arguments[0]);
    final long before = usedBytes();
    final KeyTree tree = new KeyTree();
    fill(tree, keys);
    report("1 version each", usedBytes() - before, keys, tree);
    update(tree, 2L * keys);
    update(tree, 3L * keys);
    report("3 versions each", usedBytes() - before, keys, tree);
    if (tree.get(new byte[KEY_BYTES]) != null) {
      throw new IllegalStateException("there is no such key");
    }
  }

  private static void fill(KeyTree tree, int keys) {
    final Random random = new Random(TestSeeds.vary(1));
    for (int i = 0; i < keys; i++) {
      final byte[] key = ByteBuffer.allocate(KEY_BYTES).putLong(random.nextLong()).array();
      tree.put(KeyEntry.first(key, new Revision(i + 2L, 0), i + 2L, 1, false));
    }
  }

  private static void update(KeyTree tree, long firstMain) {
    final long[] next = {firstMain};
    tree.scan(
        null,
        null,
        entry -> {
          final Revision revision = new Revision(next[0]++, 0);
          tree.put(entry.withPut(revision, entry.createRevision(), entry.version() + 1, false));
          return true;
        });
  }

  private static void report(String what, long bytes, int keys, KeyTree tree) {
    final long[] counted = {0};
    tree.scan(null, null, entry -> (counted[0] += entry.heapBytes()) > 0);
    final double perKey = (double) bytes / keys;
    System.out.printf(
        "%s: %.1f bytes per key, %.1f without the key's array; the budget counts %.1f%n",
        what, perKey, perKey - KEY_ARRAY_BYTES, (double) counted[0] / keys);
  }

  private static long usedBytes() {
    final Runtime runtime = Runtime.getRuntime();
    long used = Long.MAX_VALUE;
    for (int i = 0; i < 5; i++) {
      System.gc();
      used = Math.min(used, runtime.totalMemory() - runtime.freeMemory());
    }
    return used;
  }
}
