package io.cornerstone.server.backup;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.bolt.BoltReader;
import io.cornerstone.server.env.Disk;
import io.cornerstone.server.env.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Reads a snapshot file created by etcd or by this server: a database file, followed by its SHA-256
 * digest if it was created by the Snapshot call. Not thread-safe.
 */
public final class SnapshotFile implements AutoCloseable {
  private static final int DIGEST_BYTES = 32;
  private static final int ALIGNMENT = 512;
  private static final int COPY_BYTES = 1 << 16;

  /**
   * Result of {@code snapshot status}.
   *
   * @param hash CRC-32C over the bucket names and all keys and values, as computed by etcdctl
   * @param revision last revision in the file
   * @param totalKeys number of keys that exist at that revision
   * @param totalBytes size of the database
   * @param version etcd version of the data format; empty before 3.6
   */
  public record Status(long hash, long revision, long totalKeys, long totalBytes, String version) {}

  private final Path path;
  private final DiskFile file;
  private final BoltReader reader;

  private SnapshotFile(Path path, DiskFile file, BoltReader reader) {
    this.path = path;
    this.file = file;
    this.reader = reader;
  }

  /**
   * Opens a snapshot file.
   *
   * @param checkDigest whether to require a valid digest; a copy of a database file has none
   * @throws IOException with a message of one line that contains the file name and the problem
   */
  public static SnapshotFile open(Disk disk, Path path, boolean checkDigest) throws IOException {
    DiskFile file;
    try {
      file = disk.open(path, false);
    } catch (NoSuchFileException e) {
      throw new IOException("snapshot file " + path + " does not exist", e);
    }
    try {
      boolean hasDigest = file.size() % ALIGNMENT == DIGEST_BYTES;
      long length = hasDigest ? file.size() - DIGEST_BYTES : file.size();
      if (checkDigest) {
        checkDigest(path, file, hasDigest, length);
      }
      return new SnapshotFile(path, file, BoltReader.open(path.toString(), file, length));
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  private static void checkDigest(Path path, DiskFile file, boolean hasDigest, long length)
      throws IOException {
    if (!hasDigest) {
      throw new IOException(
          path
              + " has no digest at its end: if it is a copy of a database file, skip the hash"
              + " check");
    }
    if (!MessageDigest.isEqual(
        digest(path, file, length), read(path, file, length, DIGEST_BYTES).array())) {
      throw new IOException(path + " is damaged: its content does not match its digest");
    }
  }

  private static byte[] digest(Path path, DiskFile file, long length) throws IOException {
    MessageDigest digest = sha256();
    for (long at = 0; at < length; at += COPY_BYTES) {
      digest.update(read(path, file, at, (int) Math.min(COPY_BYTES, length - at)));
    }
    return digest.digest();
  }

  private static ByteBuffer read(Path path, DiskFile file, long at, int length) throws IOException {
    ByteBuffer target = ByteBuffer.allocate(length);
    if (file.read(target, at) < length) {
      throw new IOException(path + ", byte " + at + ": unexpected end of file");
    }
    return target.flip();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  Path path() {
    return path;
  }

  BoltReader reader() {
    return reader;
  }

  /** Returns the revision of the store in a file of this server. Reads only a few pages. */
  public long revision() throws IOException {
    List<byte[]> revisions = new ArrayList<>();
    reader.lastKey(EtcdBuckets.KEY).ifPresent(revisions::add);
    reader.forEach(
        EtcdBuckets.META,
        (key, value) -> {
          if (EtcdBuckets.is(key, EtcdBuckets.SCHEDULED_COMPACT)) {
            revisions.add(value); // A compaction may have removed the last change.
          }
        });
    long greatest = 0;
    for (byte[] revision : revisions) {
      greatest = Math.max(greatest, EtcdBuckets.revision(revision).revision().main());
    }
    return greatest;
  }

  /**
   * Reads the whole file, and returns the first 8 bytes of what {@code sha256sum} prints for it.
   */
  public long fingerprint() throws IOException {
    return ByteBuffer.wrap(digest(path, file, file.size())).getLong();
  }

  /** Reads the whole file and summarizes it. */
  public Status status() throws IOException {
    Summing sum = new Summing();
    for (String bucket : reader.buckets()) {
      sum.hash.update(bucket.getBytes(StandardCharsets.UTF_8));
      sum.bucket = bucket;
      reader.forEach(bucket, sum::add);
    }
    return new Status(
        sum.hash.getValue(), sum.revision, sum.keys.size(), reader.sizeBytes(), sum.version);
  }

  private static final class Summing {
    final CRC32C hash = new CRC32C();
    final Set<ByteString> keys = new HashSet<>();
    String bucket = "";
    String version = "";
    long revision;

    void add(byte[] key, byte[] value) throws IOException {
      hash.update(key);
      hash.update(value);
      if (bucket.equals(EtcdBuckets.KEY)) {
        change(EtcdBuckets.revision(key), KeyValue.parseFrom(value).getKey());
      } else if (bucket.equals(EtcdBuckets.META)
          && EtcdBuckets.is(key, EtcdBuckets.STORAGE_VERSION)) {
        version = new String(value, StandardCharsets.UTF_8);
      }
    }

    private void change(EtcdBuckets.RevisionKey at, ByteString changed) {
      revision = at.revision().main();
      if (at.tombstone()) {
        keys.remove(changed);
      } else {
        keys.add(changed);
      }
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
