package io.cornerstone.server.wal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The first sector of a segment file; see {@code docs/internals/wal-format.md}.
 *
 * @param begins whether the log begins with this segment, so that earlier ones are ignored
 * @param firstBatch number of the first batch in this segment
 * @param chain value of the chain of checksums after the last batch of the previous segment
 */
record WalFileHeader(
    Wal.Metadata metadata, WalFileName name, boolean begins, long firstBatch, int chain) {
  static final int BYTES = Frame.SECTOR;
  private static final long MAGIC = 0x004c_4157_4e52_4f43L; // "CORNWAL", in little-endian order.
  private static final int VERSION = 1;
  private static final int SUM_AT = BYTES - 4;

  /** Writes all {@link #BYTES} bytes at the buffer's position. */
  void putInto(ByteBuffer target) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.putLong(MAGIC).putInt(VERSION).putInt(begins ? 1 : 0);
    bytes.putLong(metadata.clusterId()).putLong(metadata.memberId());
    bytes.putLong(name.sequence()).putLong(name.firstIndex());
    bytes.putLong(firstBatch).putInt(chain);
    bytes.putInt(SUM_AT, sum(bytes.array()));
    target.put(bytes.array());
  }

  /** Reads a header that must belong to the segment {@code name} in {@code file}. */
  static WalFileHeader parse(byte[] sector, WalFileName name, Path file)
      throws Wal.DamagedException {
    ByteBuffer bytes = ByteBuffer.wrap(sector).order(ByteOrder.LITTLE_ENDIAN);
    if (bytes.getInt(SUM_AT) != sum(sector)) {
      throw new Wal.DamagedException(file, 0, "the checksum of the header is wrong");
    }
    if (bytes.getLong() != MAGIC) {
      throw new Wal.DamagedException(file, 0, "not a segment of a write-ahead log");
    }
    int version = bytes.getInt();
    if (version != VERSION) {
      throw new Wal.DamagedException(file, 8, "format version " + version + " is unknown");
    }
    boolean begins = bytes.getInt() != 0;
    Wal.Metadata metadata = new Wal.Metadata(bytes.getLong(), bytes.getLong());
    WalFileName written = new WalFileName(bytes.getLong(), bytes.getLong());
    if (!written.equals(name)) {
      throw new Wal.DamagedException(
          file, 32, "the file was renamed; its original name is " + written);
    }
    return new WalFileHeader(metadata, name, begins, bytes.getLong(), bytes.getInt());
  }

  private static int sum(byte[] sector) {
    CRC32C crc = new CRC32C();
    crc.update(sector, 0, SUM_AT);
    return (int) crc.getValue();
  }
}
