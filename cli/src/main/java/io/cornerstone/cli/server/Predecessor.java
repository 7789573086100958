package io.cornerstone.cli.server;

import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Waits for the previous process on the data directory to exit. A supervisor may kill a member and
 * restart it at once, while the old process still holds the directory; the start must not fail
 * then.
 */
final class Predecessor {
  /** An orderly shutdown transfers the leadership first, which takes up to seven seconds. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final Log log = Log.of(Predecessor.class);
  private static final Duration PAUSE = Duration.ofMillis(20);

  private Predecessor() {}

  /**
   * Waits until the directory is no longer in use, for at most {@link #PATIENCE}.
   *
   * @return whether it was in use
   */
  static boolean awaitEnd(Path dataDir) {
    final Path lock = dataDir.resolve("member").resolve("lock");
    if (!isHeld(lock)) {
      return false;
    }
    log.warn(
        "data directory is in use, waiting for the other process to exit: dataDir={}", dataDir);
    final Future<?> deadline = deadline(PATIENCE);
    while (isHeld(lock) && !deadline.isDone()) {
      pause();
    }
    return true;
  }

  /** Waits between two attempts. */
  static void pause() {
    LockSupport.parkNanos(PAUSE.toNanos());
  }

  /** Returns a future that is done after this time. */
  static Future<?> deadline(Duration length) {
    return new CompletableFuture<>()
        .completeOnTimeout(null, length.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Ignores any other problem with the directory; the start of the member reports it. */
  private static boolean isHeld(Path lock) {
    try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
        FileLock taken = channel.tryLock()) {
      return taken == null;
    } catch (IOException | OverlappingFileLockException e) {
      return false;
    }
  }
}
