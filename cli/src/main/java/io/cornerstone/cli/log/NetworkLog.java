package io.cornerstone.cli.log;

import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Redirects {@code java.util.logging}, which gRPC uses, to the process log. It would otherwise
 * write to standard error in another format.
 */
final class NetworkLog extends Handler {
  private final SimpleFormatter formatter = new SimpleFormatter();

  private NetworkLog() {}

  /** Replaces all handlers; records from level info on then go to the process log. */
  static void capture() {
    LogManager.getLogManager().reset();
    LogManager.getLogManager().getLogger("").addHandler(new NetworkLog());
  }

  @Override
  public void publish(LogRecord entry) {
    final ProcessLog log = ProcessLog.current();
    final String logger = String.valueOf(entry.getLoggerName());
    final Level level =
        isOfTls(entry.getThrown()) || isOfClosedStream(entry.getThrown())
            ? Level.DEBUG // Any client can cause it, for example by disconnecting abruptly.
            : level(entry.getLevel().intValue());
    if (log != null && log.isEnabled(logger, level)) {
      log.write(
          level,
          CallSite.caller(logger),
          () -> new MessageParts(formatter.formatMessage(entry), Map.of()),
          entry.getThrown());
    }
  }

  private static boolean isOfTls(@Nullable Throwable thrown) {
    return thrown instanceof SSLException
        || (thrown != null && thrown.getCause() instanceof SSLException);
  }

  /** gRPC reports each response that was still unsent when its client left. */
  private static boolean isOfClosedStream(@Nullable Throwable thrown) {
    return thrown instanceof Http2Exception http && http.error() == Http2Error.STREAM_CLOSED;
  }

  private static Level level(int value) {
    if (value >= java.util.logging.Level.SEVERE.intValue()) {
      return Level.ERROR;
    }
    if (value >= java.util.logging.Level.WARNING.intValue()) {
      return Level.WARN;
    }
    return value >= java.util.logging.Level.INFO.intValue() ? Level.INFO : Level.DEBUG;
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
