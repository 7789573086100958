package io.cornerstone.server.bolt;

import io.cornerstone.server.env.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads an etcd database file from an untrusted source.
 *
 * <p>Every number is validated before use, keys must ascend, a walk reads at most as many pages as
 * the file has, and the depth of a tree is limited. A damaged file therefore costs at most one read
 * per page and memory for one page per level, and fails with a {@link DamagedFileException}.
 *
 * <p>The format has no checksums for values. To detect changed values, compare a digest of the
 * whole file. Not thread-safe.
 */
public final class BoltReader {
  /** Deeper than any real tree: with two children per branch, its pages would not fit on a disk. */
  private static final int DEPTH_MAX = 40;

  /** Maximum size of a page with its overflow pages; far above the size of an etcd request. */
  private static final long RUN_BYTES_MAX = 256L << 20;

  /** Far more buckets than etcd uses. */
  private static final int BUCKETS_MAX = 1000;

  private static final int BUCKET_NAME_BYTES_MAX = 100;

  /** Receives the entries of a bucket in order. */
  public interface EntryVisitor {
    void visit(byte[] key, byte[] value) throws IOException;
  }

  private final String name;
  private final DiskFile file;
  private final BoltMeta meta;
  private final Map<String, byte[]> buckets = new LinkedHashMap<>();

  private BoltReader(String name, DiskFile file, BoltMeta meta) {
    this.name = name;
    this.file = file;
    this.meta = meta;
  }

  /**
   * Opens a file and reads the names of its buckets.
   *
   * @param name file name for error messages
   * @param length number of bytes that belong to the database; a digest may follow
   */
  public static BoltReader open(String name, DiskFile file, long length) throws IOException {
    BoltMeta meta = newestMeta(file, length);
    if (meta == null) {
      throw new DamagedFileException(name, 0, "this is not a database of etcd");
    }
    if (meta.pages() * meta.pageBytes() > length) {
      throw new DamagedFileException(
          name, length, "the file ends before its " + meta.pages() + " pages");
    }
    BoltReader reader = new BoltReader(name, file, meta);
    reader.walk(meta.rootPage(), reader::addBucket);
    return reader;
  }

  /**
   * Returns the newest valid meta page. The first one contains the page size; if it is damaged, the
   * second one is searched at each possible page size.
   */
  private static @Nullable BoltMeta newestMeta(DiskFile file, long length) throws IOException {
    BoltMeta newest = metaAt(file, 0, length);
    int from = newest == null ? PageFormat.PAGE_BYTES_MIN : newest.pageBytes();
    int until = newest == null ? PageFormat.PAGE_BYTES_MAX : newest.pageBytes();
    for (int pageBytes = from; pageBytes <= until; pageBytes *= 2) {
      BoltMeta second = metaAt(file, pageBytes, length);
      if (second != null
          && second.pageBytes() == pageBytes
          && (newest == null || second.transaction() > newest.transaction())) {
        newest = second;
      }
    }
    return newest;
  }

  private static @Nullable BoltMeta metaAt(DiskFile file, long position, long length)
      throws IOException {
    int bytes = PageFormat.HEADER_BYTES + PageFormat.META_BYTES;
    ByteBuffer page = ByteBuffer.allocate(bytes);
    boolean isWhole = position + bytes <= length && file.read(page, position) == bytes;
    return isWhole ? BoltMeta.read(page.array()) : null;
  }

  private void addBucket(int flags, byte[] key, byte[] value) throws IOException {
    long position = meta.rootPage() * meta.pageBytes();
    // The value of an inline bucket is always much smaller than a page.
    if (flags != PageFormat.BUCKET_ELEMENT
        || value.length < PageFormat.BUCKET_HEADER_BYTES
        || value.length > meta.pageBytes()) {
      throw new DamagedFileException(
          name, position, "the root page has an entry that is not a bucket");
    }
    if (buckets.size() >= BUCKETS_MAX) {
      throw new DamagedFileException(name, position, "there are too many buckets");
    }
    if (!isPlain(key)) {
      throw new DamagedFileException(name, position, "a bucket has an invalid name");
    }
    buckets.put(new String(key, StandardCharsets.UTF_8), value);
  }

  /** Accepts printable ASCII only, since bucket names appear in one-line error messages. */
  private static boolean isPlain(byte[] bucket) {
    for (byte letter : bucket) {
      if (letter <= ' ' || letter > '~') {
        return false;
      }
    }
    return bucket.length > 0 && bucket.length <= BUCKET_NAME_BYTES_MAX;
  }

  /** Returns the bucket names in file order. */
  public Iterable<String> buckets() {
    return buckets.keySet();
  }

  /** Returns the database size according to its meta page, without data that follows it. */
  public long sizeBytes() {
    return meta.pages() * meta.pageBytes();
  }

  /** Visits the entries of a bucket in order. Does nothing if the bucket does not exist. */
  public void forEach(String bucket, EntryVisitor visitor) throws IOException {
    byte[] header = buckets.get(bucket);
    if (header == null) {
      return;
    }
    ItemVisitor plain = (flags, key, value) -> visitPlain(bucket, flags, key, value, visitor);
    walkBucket(bucket, header, new Walk(plain, false));
  }

  /** Returns the greatest key of a bucket, and reads only the pages on the way to it. */
  public Optional<byte[]> lastKey(String bucket) throws IOException {
    byte[] header = buckets.get(bucket);
    if (header == null) {
      return Optional.empty();
    }
    Walk walk = new Walk((flags, key, value) -> {}, true);
    walkBucket(bucket, header, walk);
    return Optional.ofNullable(walk.lastKey);
  }

  private void walkBucket(String bucket, byte[] header, Walk walk) throws IOException {
    long root = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getLong();
    if (root != 0) {
      walk.tree(root, 0);
    } else {
      walkInline(bucket, header, walk);
    }
  }

  private void visitPlain(String bucket, int flags, byte[] key, byte[] value, EntryVisitor visitor)
      throws IOException {
    if (flags != 0) {
      throw new DamagedFileException(
          name, 0, "bucket " + bucket + " has an entry with unknown flags " + flags);
    }
    visitor.visit(key, value);
  }

  private void walkInline(String bucket, byte[] header, Walk walk) throws IOException {
    byte[] bytes = Arrays.copyOfRange(header, PageFormat.BUCKET_HEADER_BYTES, header.length);
    if (bytes.length < PageFormat.HEADER_BYTES) {
      throw new DamagedFileException(name, 0, "bucket " + bucket + " is truncated");
    }
    Page page = new Page(name, 0, bytes);
    if (!page.isLeaf()) {
      throw page.damaged(0, "bucket " + bucket + " has an inline page that is not a leaf");
    }
    walk.leaf(page);
  }

  private void walk(long root, ItemVisitor visitor) throws IOException {
    new Walk(visitor, false).tree(root, 0);
  }

  private interface ItemVisitor {
    void visit(int flags, byte[] key, byte[] value) throws IOException;
  }

  /** A single walk over one tree. */
  private final class Walk {
    private final ItemVisitor visitor;
    private final boolean skipsToLastLeaf;
    private long pagesRead;
    private byte @Nullable [] lastKey;

    Walk(ItemVisitor visitor, boolean skipsToLastLeaf) {
      this.skipsToLastLeaf = skipsToLastLeaf;
      this.visitor = visitor;
    }

    void tree(long id, int depth) throws IOException {
      Page page = read(id);
      if (depth > DEPTH_MAX) {
        throw page.damaged(0, "a tree has more than " + DEPTH_MAX + " levels");
      }
      if (page.isLeaf()) {
        leaf(page);
        return;
      }
      if (page.count() == 0) {
        throw page.damaged(10, "a branch page has no children");
      }
      for (int i = skipsToLastLeaf ? page.count() - 1 : 0; i < page.count(); i++) {
        tree(page.child(i), depth + 1);
      }
    }

    void leaf(Page page) throws IOException {
      for (int i = 0; i < page.count(); i++) {
        byte[] key = page.key(i);
        byte[] last = lastKey;
        if (last != null && Arrays.compareUnsigned(last, key) >= 0) {
          throw page.damaged(0, "keys are out of order");
        }
        lastKey = key;
        visitor.visit(page.flags(i), key, page.value(i));
      }
    }

    private Page read(long id) throws IOException {
      checkInFile(id, 1);
      long position = id * meta.pageBytes();
      ByteBuffer first = readAt(position, meta.pageBytes()).order(ByteOrder.LITTLE_ENDIAN);
      if (first.getLong(0) != id) {
        throw new DamagedFileException(
            name, position, "page " + id + " contains the id of another page");
      }
      long run = 1 + Integer.toUnsignedLong(first.getInt(12));
      checkInFile(id, run);
      // Every page has one parent, so a walk that reads more pages than the file has contains a
      // cycle.
      pagesRead += run;
      if (pagesRead > meta.pages()) {
        throw new DamagedFileException(name, position, "a tree contains a page twice");
      }
      if (run == 1) {
        return new Page(name, position, first.array());
      }
      if (run * meta.pageBytes() > RUN_BYTES_MAX) {
        throw new DamagedFileException(
            name, position, "a page has " + (run - 1) + " overflow pages");
      }
      return new Page(name, position, readAt(position, (int) (run * meta.pageBytes())).array());
    }

    private void checkInFile(long id, long run) throws IOException {
      if (id < 2 || id >= meta.pages() || run > meta.pages() - id) {
        throw new DamagedFileException(
            name,
            0,
            "a reference to page " + id + " is outside the file's " + meta.pages() + " pages");
      }
    }
  }

  private ByteBuffer readAt(long position, int length) throws IOException {
    ByteBuffer target = ByteBuffer.allocate(length);
    if (file.read(target, position) < length) {
      throw new DamagedFileException(name, position, "unexpected end of file");
    }
    return target;
  }
}
