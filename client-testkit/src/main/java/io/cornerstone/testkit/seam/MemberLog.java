package io.cornerstone.testkit.seam;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.server.env.ServerLog;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The last log lines of a member in this JVM, over all its restarts. Thread-safe. */
public final class MemberLog implements ServerLog.Sink {
  static final int LINES_MAX = 50;
  static final int LINE_CHARS_MAX = 1000;
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

  @GuardedBy("this")
  private final Deque<String> lines = new ArrayDeque<>();

  MemberLog() {}

  @Override
  public void accept(String level, String message, @Nullable Throwable failure) {
    String time = TIME.format(LocalTime.now(ZoneId.systemDefault()));
    String line =
        time + " " + level + " " + message + (failure == null ? "" : " (" + failure + ")");
    synchronized (this) {
      if (lines.size() == LINES_MAX) {
        lines.removeFirst();
      }
      lines.addLast(line.substring(0, Math.min(line.length(), LINE_CHARS_MAX)).replace('\n', ' '));
    }
  }

  /** Returns at most this many lines, the newest one last. */
  public synchronized List<String> last(int count) {
    return lines.stream().skip(Math.max(0, lines.size() - count)).toList();
  }

  /** Collects what the member logs on the caller's thread, while an action starts or stops it. */
  public void during(Runnable action) {
    ServerLog.Sink previous = ServerLog.copyTo(this);
    try {
      action.run();
    } finally {
      ServerLog.copyTo(previous);
    }
  }

  /** Collects the lines of the current thread, which must end with the member. */
  void attach() {
    ServerLog.copyTo(this);
  }
}
