package io.cornerstone.client.internal.rpc;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.maintenance.SnapshotResult;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.SnapshotRequest;
import io.cornerstone.protocol.wire.SnapshotResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot stream to a file and verifies its checksum.
 *
 * <p>The stream is the database, followed by 32 bytes with its SHA-256. The file contains both,
 * because etcd's restore expects them. The end of the stream is not known in advance, so the last
 * 32 bytes received are always kept out of the digest.
 *
 * <p>Not thread-safe.
 */
final class SnapshotFile {
  private static final int SUM_BYTES = 32;

  private final Path target;
  private final Path part;
  private final MessageDigest digest = sha256();
  private byte[] held = new byte[0];
  private long size;
  private String version = "";
  private @Nullable FileChannel channel;

  private SnapshotFile(Path target) {
    this.target = target.toAbsolutePath();
    this.part = this.target.resolveSibling(this.target.getFileName() + ".part");
  }

  static CompletableFuture<SnapshotResult> save(
      Transport transport, @Nullable String endpoint, Path target, Duration silenceMax) {
    SnapshotFile file = new SnapshotFile(target);
    return transport.receive(
        endpoint,
        MaintenanceGrpc.getSnapshotMethod(),
        SnapshotRequest.getDefaultInstance(),
        silenceMax,
        new Transport.Receiver<SnapshotResponse, SnapshotResult>() {
          @Override
          public void onMessage(SnapshotResponse message) {
            file.append(message);
          }

          @Override
          public SnapshotResult onEnd() {
            return file.finish();
          }

          @Override
          public void onFailed() {
            file.discard();
          }
        });
  }

  private void append(SnapshotResponse message) {
    if (!message.getVersion().isEmpty()) {
      version = message.getVersion();
    }
    try {
      for (ByteBuffer piece : message.getBlob().asReadOnlyByteBufferList()) {
        digest(piece.duplicate());
        write(piece);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void write(ByteBuffer piece) throws IOException {
    FileChannel open = channel;
    if (open == null) {
      open = createPart();
      channel = open;
    }
    size += piece.remaining();
    while (piece.hasRemaining()) {
      open.write(piece);
    }
  }

  /** Only the owner may read the file, since it has all keys and the hashes of the passwords. */
  private FileChannel createPart() throws IOException {
    if (!Files.isDirectory(part)) {
      Files.deleteIfExists(part); // The file of an interrupted download would keep its mode.
    }
    Set<StandardOpenOption> options =
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    return isPosix()
        ? FileChannel.open(
            part,
            options,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
        : FileChannel.open(part, options);
  }

  private boolean isPosix() {
    return target.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /** Adds all but the last 32 bytes received to the digest. */
  private void digest(ByteBuffer piece) {
    byte[] bytes = Arrays.copyOf(held, held.length + piece.remaining());
    piece.get(bytes, held.length, piece.remaining());
    int certain = Math.max(0, bytes.length - SUM_BYTES);
    digest.update(bytes, 0, certain);
    held = Arrays.copyOfRange(bytes, certain, bytes.length);
  }

  private SnapshotResult finish() {
    byte[] sum = digest.digest();
    FileChannel open = channel;
    if (open == null || !Arrays.equals(sum, held)) {
      throw new EtcdException(
          StatusCode.DATA_LOSS,
          null,
          "the snapshot does not match its SHA-256 checksum: " + target);
    }
    try {
      open.force(true);
      open.close();
      Files.move(part, target, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
      syncDirectory();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new SnapshotResult(target, size, HexFormat.of().formatHex(sum), version);
  }

  /** Makes the new name durable. Windows cannot open a directory, and journals the rename. */
  private void syncDirectory() throws IOException {
    if (isPosix()) {
      try (FileChannel directory = FileChannel.open(target.getParent())) {
        directory.force(true);
      }
    }
  }

  /** Deletes the temporary file. */
  private void discard() {
    try {
      FileChannel open = channel;
      if (open != null) {
        open.close();
        Files.deleteIfExists(part);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK supports SHA-256", e);
    }
  }
}
