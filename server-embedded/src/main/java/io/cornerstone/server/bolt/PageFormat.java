package io.cornerstone.server.bolt;

/**
 * Constants of the page format, shared by reader and writer. Numbers are little-endian.
 *
 * <p>A page starts with its id (8 bytes), flags (2), element count (2) and number of overflow pages
 * (4). Elements of 16 bytes follow, then their keys and values. An element contains the offset of
 * its key relative to the element itself. {@code docs/internals/snapshot-format.md} describes the
 * whole format.
 */
final class PageFormat {
  static final int MAGIC = 0xED0CDAED;
  static final int VERSION = 2;

  /** Page size of files written here. Files to be read state their own. */
  static final int PAGE_BYTES = 4096;

  static final int PAGE_BYTES_MIN = 512;
  static final int PAGE_BYTES_MAX = 1 << 16;

  static final int HEADER_BYTES = 16;
  static final int ELEMENT_BYTES = 16;

  static final int BRANCH = 0x01;
  static final int LEAF = 0x02;
  static final int META = 0x04;
  static final int FREE_LIST = 0x10;

  /** Flag of a leaf element whose value is a bucket header. */
  static final int BUCKET_ELEMENT = 0x01;

  /**
   * Root page (8 bytes) and sequence number (8). If the root page is 0, the bucket's only page
   * follows inline.
   */
  static final int BUCKET_HEADER_BYTES = 16;

  /**
   * Size of the meta data after the page header. The last 8 bytes are the checksum of the others.
   */
  static final int META_BYTES = 64;

  static final int META_CHECKED_BYTES = META_BYTES - 8;

  /** The element count has 16 bits, and 0xFFFF has a special meaning in free lists. */
  static final int ELEMENTS_MAX = 0xFFFE;

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private PageFormat() {}

  /** FNV-1a, 64 bits. */
  static long checksum(byte[] bytes, int from, int length) {
    long hash = FNV_OFFSET;
    for (int i = from; i < from + length; i++) {
      hash = (hash ^ (bytes[i] & 0xFF)) * FNV_PRIME;
    }
    return hash;
  }
}
