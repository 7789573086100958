package io.cornerstone.protocol.library;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameLogger;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameReader;
import io.grpc.netty.shaded.io.netty.util.internal.logging.InternalLogger;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.LoggerFactory;

/**
 * Turns off a log of gRPC for one connection. At level debug, gRPC writes every HTTP/2 frame,
 * including tokens in the headers and passwords, keys and values in the data.
 *
 * <p>gRPC has no setting for this, and a logger's level would affect the application's own
 * connections. So this class replaces the logger in the private fields of the connection.
 */
public final class FrameLog {
  private static final AtomicBoolean hasWarned = new AtomicBoolean();

  private static final Object OFF =
      Proxy.newProxyInstance(
          InternalLogger.class.getClassLoader(),
          new Class<?>[] {InternalLogger.class},
          (logger, method, arguments) ->
              method.getReturnType().equals(boolean.class) ? Boolean.FALSE : null);

  private FrameLog() {}

  /** Call before the connection has its first frame. A failure is logged once. */
  public static void turnOff(GrpcHttp2ConnectionHandler connection) {
    try {
      // Reader and writer of a connection share one frame logger.
      Object frames = frameLogger(connection.decoder());
      Field logger = Http2FrameLogger.class.getDeclaredField("logger");
      logger.setAccessible(true);
      logger.set(frames, OFF);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      if (!hasWarned.getAndSet(true)) {
        LoggerFactory.getLogger(FrameLog.class)
            .warn(
                "cannot turn off gRPC's log of frames, which has passwords and values; keep the"
                    + " logger io.grpc.netty.shaded above level debug: {}",
                e.toString());
      }
    }
  }

  /** Follows the chain of decorators from a decoder to its reader, and on to the frame logger. */
  private static Object frameLogger(Object part) throws ReflectiveOperationException {
    Field next = null;
    for (Class<?> type = part.getClass(); type != null; type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (field.getType() == Http2FrameLogger.class) {
          field.setAccessible(true);
          return field.get(part);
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
}
