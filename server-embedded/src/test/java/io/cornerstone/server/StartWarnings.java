package io.cornerstone.server;

import io.cornerstone.server.env.ServerLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Collects what a start warns of. */
public final class StartWarnings {
  private StartWarnings() {}

  /** Starts and closes something, and returns the warnings of this thread that have the text. */
  public static List<String> with(String text, Callable<AutoCloseable> start) throws Exception {
    final List<String> lines = new ArrayList<>();
    final ServerLog.Sink before =
        ServerLog.copyTo((level, message, failure) -> {
          if (level.equals("WARN") && message.contains(text)) {
            lines.add(message);
          }
        });
    try {
      start.call().close();
    } finally {
      ServerLog.copyTo(before);
    }
    return lines;
  }
}
