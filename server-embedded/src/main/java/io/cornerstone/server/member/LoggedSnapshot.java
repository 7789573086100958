package io.cornerstone.server.member;

import com.google.protobuf.ByteString;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Logs the start, the progress and the end of a snapshot that this member receives. A timer reports
 * the progress, so a transfer that hangs shows too. Any thread.
 */
final class LoggedSnapshot implements IncomingSnapshot {
  private static final ServerLog log = ServerLog.of(LoggedSnapshot.class);
  private static final Duration PAUSE_MIN = Duration.ofSeconds(5);
  private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

  /**
   * Creates the logs of one member's snapshots.
   *
   * @param background writes the lines
   */
  record Factory(String member, SerialExecutor background, Clock clock) {
    IncomingSnapshot logging(IncomingSnapshot snapshot, long from, long index) {
      final LoggedSnapshot logged = new LoggedSnapshot(this, snapshot, index);
      background.execute(() -> logged.began(from));
      return logged;
    }
  }

  private final Factory owner;
  private final IncomingSnapshot snapshot;
  private final long index;
  private final long startNanos;
  private volatile long bytes;
  private volatile boolean isComplete; // All bytes have arrived.
  private SerialExecutor.@Nullable Cancellable timer; // Background thread; null after the end.

  private LoggedSnapshot(Factory owner, IncomingSnapshot snapshot, long index) {
    this.owner = owner;
    this.snapshot = snapshot;
    this.index = index;
    this.startNanos = owner.clock().monotonicNanos();
  }

  @Override
  public CompletableFuture<Long> chunk(ByteString data) {
    return snapshot.chunk(data).whenComplete(this::chunkWritten);
  }

  private void chunkWritten(Long total, @Nullable Throwable failure) {
    if (failure == null) {
      bytes = total;
    } else {
      end("snapshot given up");
    }
  }

  @Override
  public CompletableFuture<Void> finish(ByteString digest) {
    isComplete = true;
    return snapshot
        .finish(digest)
        .whenComplete(
            (done, failure) -> end(failure == null ? "snapshot received" : "snapshot given up"));
  }

  @Override
  public void abort() {
    snapshot.abort();
    end("snapshot given up");
  }

  private void began(long from) {
    log.notice(
        "receiving a snapshot: member={} index={} from={}",
        owner.member(),
        index,
        Long.toHexString(from));
    reportAfter(PAUSE_MIN);
  }

  private void reportAfter(Duration pause) {
    final Duration longer = pause.plus(PAUSE_MIN);
    timer =
        owner
            .background()
            .schedule(
                pause,
                () -> {
                  reportAfter(longer.compareTo(PAUSE_MAX) < 0 ? longer : PAUSE_MAX);
                  write(isComplete ? "still storing a snapshot" : "still receiving a snapshot");
                });
  }

  private void end(String result) {
    owner
        .background()
        .execute(() -> {
          if (timer != null) {
            timer.cancel();
            timer = null;
            write(result);
          }
        });
  }

  private void write(String what) {
    final long millis = Duration.ofNanos(owner.clock().monotonicNanos() - startNanos).toMillis();
    log.notice(
        "{}: member={} index={} bytes={} took={}ms", what, owner.member(), index, bytes, millis);
  }
}
