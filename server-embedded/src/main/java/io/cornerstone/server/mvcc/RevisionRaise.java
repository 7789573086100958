package io.cornerstone.server.mvcc;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;

/** Raises the revision of a store that no member uses, as a restore with a raised revision does. */
public final class RevisionRaise {
  /** Room for lost writes if the clock is behind. A second of the clock makes up for it. */
  private static final long STEP_MIN = 1_000_000;

  private RevisionRaise() {}

  /**
   * Returns a revision above those of all earlier clusters. No cluster makes a million revisions a
   * second, so none overtakes the clock in microseconds.
   */
  public static long at(long wallMillis) {
    return wallMillis * 1000;
  }

  /**
   * Raises the revision to {@code wanted} or above, and compacts up to it, so that watchers cannot
   * miss the gap. The caller commits, and opens the store anew.
   */
  public static void write(Engine engine, long current, long wanted) {
    final long raised = Math.max(wanted, current + STEP_MIN);
    engine.append(new Revision(raised, 0), false, KeyValue.getDefaultInstance());
    engine.putState(
        MvccStore.META_BUCKET,
        MvccStore.COMPACT_REVISION_KEY,
        ByteString.copyFrom(ByteBuffer.allocate(Long.BYTES).putLong(raised).flip()));
  }

  /** Whether a store holds no change but raises, which have an empty key. */
  public static boolean isAllOf(Engine engine) {
    final AtomicBoolean hasKey = new AtomicBoolean();
    engine.scan(
        new Revision(0, 0),
        new Revision(Long.MAX_VALUE, 0),
        change -> {
          hasKey.set(!change.kv().getKey().isEmpty());
          return !hasKey.get();
        });
    return !hasKey.get();
  }
}
