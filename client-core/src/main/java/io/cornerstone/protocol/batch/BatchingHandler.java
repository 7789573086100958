package io.cornerstone.protocol.batch;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Precedes gRPC's handler in the pipeline. Handles each read from the connection as one batch of
 * {@link Wakeups}, and installs a {@link WriteBatcher}.
 */
public final class BatchingHandler extends ChannelInboundHandlerAdapter {
  private final ChannelHandler grpc;

  /**
   * @param grpc is added to the pipeline after this handler
   */
  public BatchingHandler(ChannelHandler grpc) {
    this.grpc = grpc;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.pipeline().addBefore(context.name(), null, new WriteBatcher());
    context.pipeline().addAfter(context.name(), null, grpc);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    Wakeups.batch(() -> context.fireChannelRead(bytes));
  }
}
