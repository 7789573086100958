package io.cornerstone.server.http;

import io.cornerstone.server.peer.FrameReceiver;
import io.cornerstone.server.rpc.budget.BatchUnwrapper;
import io.cornerstone.server.rpc.budget.CallBudget;
import io.cornerstone.server.rpc.budget.ClientSocket;
import io.grpc.Attributes;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Gives a gRPC connection its {@link ClientSocket} and its {@link BatchUnwrapper}, then removes
 * itself.
 */
final class SocketAttribute extends ChannelInboundHandlerAdapter {
  private final ChannelHandler next;

  SocketAttribute(ChannelHandler next) {
    this.next = next;
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    context.pipeline().addAfter(context.name(), null, next);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (!(event instanceof ProtocolNegotiationEvent start)) {
      context.fireUserEventTriggered(event);
      return;
    }
    final Attributes.Builder attributes =
        InternalProtocolNegotiationEvent.getAttributes(start).toBuilder()
            .set(ClientSocket.KEY, new ClientSocket(context.channel(), 1))
            .set(FrameReceiver.CONNECTION, context.channel());
    final String refusal = ConnectionBudget.refusal(context.channel());
    if (refusal != null) {
      attributes.set(CallBudget.REFUSAL, refusal);
    }
    context.fireUserEventTriggered(
        InternalProtocolNegotiationEvent.withAttributes(start, attributes.build()));
    context.pipeline().addLast(new BatchUnwrapper());
    context.pipeline().remove(this);
  }
}
