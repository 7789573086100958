package io.cornerstone.protocol.library;

import io.cornerstone.internal.text.Log;
import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameLogger;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameReader;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLogger;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Turns off a log of gRPC for one connection. At level debug, gRPC writes every HTTP/2 frame,
 * including tokens in the headers and passwords, keys and values in the data.
 *
 * <p>gRPC has no setting for this, and a logger's level would affect the application's own
 * connections. So this class replaces the logger in the private fields of the connection.
 *
 * <p>All fields on the way to that logger are final, and from Java 26 on, the JVM warns of a change
 * (JEP 500). There, the logger is replaced only when a read or write finds it enabled. Frames that
 * are in progress at the moment when the level is raised can still be logged.
 */
public final class FrameLog {
  private static final AtomicBoolean hasWarned = new AtomicBoolean();

  private static final Object OFF =
      Proxy.newProxyInstance(
          InternalLogger.class.getClassLoader(),
          new Class<?>[] {InternalLogger.class},
          (logger, method, arguments) ->
              method.getReturnType().equals(boolean.class) ? Boolean.FALSE : null);

  /** Whether the logger stays until it would log. Only tests change this. */
  static boolean waitsForDebug = Runtime.version().feature() >= 26;

  private final Http2FrameLogger frames;

  /** Also true after a refusal, which would only repeat itself. */
  private boolean hasTried;

  private FrameLog(Http2FrameLogger frames) {
    this.frames = frames;
  }

  /**
   * Call before the connection has its first frame. A failure is logged once.
   *
   * @param first the first handler of the connection, which installs all others
   * @return the handler to use instead of {@code first}
   */
  public static ChannelHandler turnOff(
      GrpcHttp2ConnectionHandler connection, ChannelHandler first) {
    try {
      // Reader and writer of a connection share one frame logger.
      FrameLog log = new FrameLog(frameLogger(connection.decoder()));
      if (waitsForDebug && !log.frames.isEnabled()) {
        return log.new BeforeReads(first);
      }
      log.replaceLogger();
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      warn("", e);
    }
    return first;
  }

  private void replaceIfEnabled() {
    if (!hasTried && frames.isEnabled()) {
      replaceLogger();
    }
  }

  private void replaceLogger() {
    hasTried = true;
    try {
      Field logger = Http2FrameLogger.class.getDeclaredField("logger");
      logger.setAccessible(true);
      logger.set(frames, OFF);
    } catch (IllegalAccessException e) {
      String module = Objects.requireNonNullElse(getClass().getModule().getName(), "ALL-UNNAMED");
      warn("start the JVM with --enable-final-field-mutation=" + module + ", or ", e);
    } catch (NoSuchFieldException | RuntimeException e) {
      warn("", e);
    }
  }

  private static void warn(String otherRemedy, Throwable cause) {
    if (!hasWarned.getAndSet(true)) {
      Log.of(FrameLog.class)
          .warn(
              "cannot turn off gRPC's log of frames, which has passwords and values; {}keep the"
                  + " logger io.grpc.netty.shaded above level debug: {}",
              otherRemedy,
              cause.toString());
    }
  }

  /** Follows the chain of decorators from a decoder to its reader, and on to the frame logger. */
  private static Http2FrameLogger frameLogger(Object part) throws ReflectiveOperationException {
    Field next = null;
    for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getType() == Http2FrameLogger.class) {
          field.setAccessible(true);
          return (Http2FrameLogger) field.get(part);
        }
        if (field.getType() == Http2ConnectionDecoder.class
            || field.getType() == Http2FrameReader.class) {
          next = field;
        }
      }
    }
    if (next == null) {
      throw new NoSuchFieldException("no frame logger in " + part.getClass().getName());
    }
    next.setAccessible(true);
    return frameLogger(next.get(part));
  }

  /** Precedes gRPC's handler in the pipeline, and installs {@link BeforeWrites}. */
  private final class BeforeReads extends ChannelInboundHandlerAdapter {
    private final ChannelHandler next;

    BeforeReads(ChannelHandler next) {
      this.next = next;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
      context.pipeline().addAfter(context.name(), null, new BeforeWrites());
      context.pipeline().addAfter(context.name(), null, next);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      replaceIfEnabled();
      context.fireChannelRead(bytes);
    }

    /** gRPC then sends the data that has waited for the socket. */
    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      replaceIfEnabled();
      context.fireChannelWritabilityChanged();
    }
  }

  /** Follows gRPC's handler in the pipeline, which logs headers at a write and data at a flush. */
  private final class BeforeWrites extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object command, ChannelPromise promise) {
      replaceIfEnabled();
      var _ = context.write(command, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
      replaceIfEnabled();
      context.flush();
    }
  }
}
