package io.cornerstone.server.datadir;

import com.google.protobuf.ByteString;
import io.cornerstone.server.mvcc.Engine;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Records in a store which restore its data comes from, if any. Ids follow from the configuration
 * alone, and every restored log starts at the same position, so Raft cannot tell two restores
 * apart. Members therefore compare their marks. Later members inherit the mark with a snapshot.
 */
public final class RestoreMark {
  private static final String BUCKET = "cluster";
  private static final ByteString KEY = ByteString.copyFromUtf8("restore");
  private static final byte FORMAT = 1;
  private static final int BYTES = 1 + 2 * Long.BYTES;

  private RestoreMark() {}

  /**
   * Marks a restored store.
   *
   * @param file the fingerprint of the snapshot file
   * @param revision the revision after the restore, which is positive
   */
  public static void write(Engine engine, long file, long revision) {
    final ByteBuffer mark = ByteBuffer.allocate(BYTES).put(FORMAT).putLong(file).putLong(revision);
    engine.putState(BUCKET, KEY, ByteString.copyFrom(mark.flip()));
  }

  /** Marks a store that starts empty. */
  public static void writeNone(Engine engine) {
    write(engine, 0, 0);
  }

  /**
   * Returns the mark as the text that peers compare, so its wording must never change. The result
   * is empty if the store has no mark of a known format.
   */
  static Optional<String> read(Engine engine) {
    final ByteString stored = engine.state(BUCKET).get(KEY);
    if (stored == null || stored.size() != BYTES || stored.byteAt(0) != FORMAT) {
      return Optional.empty();
    }
    final ByteBuffer mark = stored.substring(1).asReadOnlyByteBuffer();
    final String file = HexFormat.of().toHexDigits(mark.getLong());
    final long revision = mark.getLong();
    return Optional.of(
        revision == 0 ? "not restored" : "restored from file " + file + " to revision " + revision);
  }
}
