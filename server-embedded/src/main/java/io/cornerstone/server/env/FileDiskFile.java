package io.cornerstone.server.env;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file of a {@link FileDisk}.
 *
 * <p>Interrupting a thread during I/O closes the {@link FileChannel} for all threads. Therefore
 * reads and writes use separate channels: an interrupted reader never affects the writer, and a
 * closed read channel is reopened. A write or sync that is interrupted while it runs fails, since
 * its outcome is unknown. If the thread was interrupted before the call, the operation completes
 * first and the interrupt flag is restored afterwards.
 */
final class FileDiskFile implements DiskFile {
  /** The JDK copies a heap buffer into a direct one of its size, which each thread keeps. */
  private static final int TRANSFER_BYTES_MAX = 256 << 10;

  private final @Nullable FileChannel writing; // null if opened for reading only.
  private final Consumer<FileDiskFile> onClose;
  private final Object lock = new Object();
  private volatile Path path;
  private volatile @Nullable FileChannel reading; // Opened by the first read.

  @GuardedBy("lock")
  private boolean closed;

  FileDiskFile(Path path, @Nullable FileChannel writing, Consumer<FileDiskFile> onClose) {
    this.path = path;
    this.writing = writing;
    this.onClose = onClose;
  }

  void openForReading() throws IOException {
    readChannel(null);
  }

  /**
   * Updates the path after {@code from} or one of its parent directories was renamed to {@code to}.
   */
  void renamed(Path from, Path to) {
    Path now = path;
    if (now.equals(from)) {
      path = to;
    } else if (now.startsWith(from)) {
      path = to.resolve(from.relativize(now));
    }
  }

  @Override
  public void write(ByteBuffer source, long position) throws IOException {
    FileChannel channel = writeChannel();
    boolean interrupted = Thread.interrupted();
    try {
      long at = position;
      while (source.hasRemaining()) {
        int count = channel.write(piece(source), at);
        source.position(source.position() + count);
        at += count;
      }
    } catch (IOException e) {
      throw failed("write", e);
    } finally {
      restore(interrupted);
    }
  }

  @Override
  public int read(ByteBuffer target, long position) throws IOException {
    int start = target.position();
    return (int)
        uninterrupted(
            "read",
            channel -> {
              target.position(start); // A failed attempt may have moved the position.
              return readFully(channel, target, position);
            });
  }

  /** Runs a read-only operation. If an interrupt closes the channel, retries on a new one. */
  private long uninterrupted(String name, ReadOperation operation) throws IOException {
    boolean interrupted = Thread.interrupted();
    @Nullable FileChannel dead = null;
    try {
      while (true) {
        FileChannel channel = readChannel(dead);
        try {
          return operation.on(channel);
        } catch (ClosedByInterruptException e) {
          // Clear the flag, or it would close the next channel too.
          interrupted |= Thread.interrupted();
          dead = channel;
        } catch (ClosedChannelException e) {
          dead = channel; // Another reader was interrupted, or the file was closed.
        }
      }
    } catch (IOException e) {
      throw failed(name, e);
    } finally {
      restore(interrupted);
    }
  }

  private static int readFully(FileChannel channel, ByteBuffer target, long position)
      throws IOException {
    int total = 0;
    while (target.hasRemaining()) {
      int count = channel.read(piece(target), position + total);
      if (count < 0) {
        break;
      }
      target.position(target.position() + count);
      total += count;
    }
    return total;
  }

  private static ByteBuffer piece(ByteBuffer buffer) {
    int bytesMax = buffer.isDirect() ? Integer.MAX_VALUE : TRANSFER_BYTES_MAX;
    return buffer.slice(buffer.position(), Math.min(buffer.remaining(), bytesMax));
  }

  /** Returns the read channel, reopened if the current one is {@code dead}. */
  private FileChannel readChannel(@Nullable FileChannel dead) throws IOException {
    FileChannel current = reading;
    if (current != null && current != dead) {
      return current;
    }
    synchronized (lock) {
      if (closed) {
        throw new ClosedChannelException();
      }
      current = reading;
      if (current == null || current == dead) {
        current = FileChannel.open(path, StandardOpenOption.READ);
        reading = current;
      }
      return current;
    }
  }

  @Override
  public void sync() throws IOException {
    FileChannel channel = writeChannel();
    boolean interrupted = Thread.interrupted();
    try {
      // Syncs data and file size, but not timestamps, which would cost a journal write.
      channel.force(false);
    } catch (IOException e) {
      throw failed("sync", e);
    } finally {
      restore(interrupted);
    }
  }

  @Override
  public long size() throws IOException {
    return uninterrupted("size", FileChannel::size);
  }

  @Override
  public void truncate(long size) throws IOException {
    FileChannel channel = writeChannel();
    boolean interrupted = Thread.interrupted();
    try {
      channel.truncate(size);
    } catch (IOException e) {
      throw failed("truncate", e);
    } finally {
      restore(interrupted);
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (lock) {
      if (closed) {
        return;
      }
      closed = true;
      onClose.accept(this);
      FileChannel reader = reading;
      if (reader != null) {
        reader.close();
      }
    }
    if (writing != null) {
      writing.close();
    }
  }

  private FileChannel writeChannel() throws IOException {
    if (writing == null) {
      throw new IOException(path + " is open for reading only");
    }
    return writing;
  }

  private IOException failed(String operation, IOException cause) {
    String reason = cause.getMessage() != null ? cause.getMessage() : cause.toString();
    return new IOException(operation + " of " + path + " failed: " + reason, cause);
  }

  private static void restore(boolean interrupted) {
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private interface ReadOperation {
    long on(FileChannel channel) throws IOException;
  }
}
