package io.cornerstone.internal.input;

import io.grpc.ChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;

/** Creates channels to hosts, also to those whose names gRPC refuses, such as {@code etcd_1}. */
public final class HostChannels {
  private HostChannels() {}

  /** As {@link NettyChannelBuilder#forAddress(String, int, ChannelCredentials)}. */
  @SuppressWarnings("deprecation") // The alternative registers a resolver for the whole JVM.
  public static NettyChannelBuilder builder(String host, int port, ChannelCredentials credentials) {
    if (!Endpoints.isIrregular(host)) {
      return NettyChannelBuilder.forAddress(host, port, credentials);
    }
    return NettyChannelBuilder.forTarget(HostResolver.TARGET, credentials)
        .nameResolverFactory(HostResolver.factory(host, port, null));
  }
}
