package io.cornerstone.protocol.library;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelPipeline;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2ConnectionEncoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2FrameWriter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameLogger;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2InboundFrameLogger;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import io.grpc.netty.shaded.io.netty.handler.logging.LogLevel;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks when the logger is replaced. {@code FrameLogIT} searches the logs of real connections. */
class FrameLogTest {
  private final boolean modeOfThisJvm = FrameLog.waitsForDebug;
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final List<Boolean> wasReplacedAtEvents = new ArrayList<>();
  private final Http2FrameLogger frames =
      new Http2FrameLogger(LogLevel.DEBUG) {
        @Override
        public boolean isEnabled() {
          return isDebug;
        }
      };
  private final Object original = logger();
  private boolean isDebug;

  /** What makes gRPC's handler read or write frames. */
  enum Event {
    READ,
    WRITE,
    FLUSH,
    WRITABLE;

    Object fire(ChannelPipeline pipeline) {
      return switch (this) {
        case READ -> pipeline.fireChannelRead("bytes");
        case WRITE -> pipeline.write("command");
        case FLUSH -> pipeline.flush();
        case WRITABLE -> pipeline.fireChannelWritabilityChanged();
      };
    }
  }

  @AfterEach
  void restoreTheMode() {
    FrameLog.waitsForDebug = modeOfThisJvm;
  }

  @Test
  void waitsOnlyOnAJvmThatWouldWarn() {
    open(modeOfThisJvm);
    assertThat(logger() == original).isEqualTo(Runtime.version().feature() >= 26);
  }

  @Test
  void doesNotWaitIfDebugIsAlreadyOn() {
    isDebug = true;
    open(true);
    assertThat(logger()).isNotSameAs(original);
  }

  @ParameterizedTest
  @EnumSource
  void replacesTheLoggerBeforeTheFirstEventAtLevelDebug(Event event) {
    open(true);
    event.fire(channel.pipeline());
    isDebug = true;
    event.fire(channel.pipeline());
    assertThat(wasReplacedAtEvents).containsExactly(false, true);
  }

  private void open(boolean waitsForDebug) {
    FrameLog.waitsForDebug = waitsForDebug;
    var connection = new DefaultHttp2Connection(false);
    var encoder = new DefaultHttp2ConnectionEncoder(connection, new DefaultHttp2FrameWriter());
    var reader = new Http2InboundFrameLogger(new DefaultHttp2FrameReader(), frames);
    var decoder = new DefaultHttp2ConnectionDecoder(connection, encoder, reader);
    var grpc =
        new GrpcHttp2ConnectionHandler(
            channel.newPromise(), decoder, encoder, new Http2Settings(), null) {};
    channel.pipeline().addLast(FrameLog.turnOff(grpc, new Recorder()));
  }

  private Object logger() {
    try {
      Field field = Http2FrameLogger.class.getDeclaredField("logger");
      field.setAccessible(true);
      return field.get(frames);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Netty has changed", e);
    }
  }

  /** Has the place of gRPC's handler in the pipeline. */
  private final class Recorder extends ChannelDuplexHandler {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      note();
    }

    @Override
    public void write(ChannelHandlerContext context, Object command, ChannelPromise promise) {
      note();
    }

    @Override
    public void flush(ChannelHandlerContext context) {
      note();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      note();
    }

    private void note() {
      wasReplacedAtEvents.add(logger() != original);
    }
  }
}
