package io.cornerstone.internal.net;

import io.grpc.Attributes;
import io.grpc.ChannelCredentials;
import io.grpc.ClientTransportFilter;
import io.grpc.Grpc;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.SocketAddress;
import java.time.Duration;

/** Creates channels to hosts, also to those whose names gRPC refuses, such as {@code etcd_1}. */
public final class HostChannels {
  private HostChannels() {}

  /**
   * As {@link NettyChannelBuilder#forAddress(String, int, ChannelCredentials)}.
   *
   * @param lookupTimeout after which calls no longer wait for the addresses of the host
   */
  public static NettyChannelBuilder builder(
      String host,
      int port,
      ChannelCredentials credentials,
      HostLookups lookups,
      Duration lookupTimeout) {
    return builder(host, port, credentials, lookups, lookupTimeout, new HostAddresses());
  }

  /** Returns a builder whose channels try the addresses of the host in the given order. */
  @SuppressWarnings("deprecation") // The alternative registers a resolver for the whole JVM.
  public static NettyChannelBuilder builder(
      String host,
      int port,
      ChannelCredentials credentials,
      HostLookups lookups,
      Duration lookupTimeout,
      HostAddresses addresses) {
    return NettyChannelBuilder.forTarget(HostResolver.TARGET, credentials)
        .nameResolverFactory(HostResolver.factory(host, port, lookups, lookupTimeout, addresses))
        .addTransportFilter(reportingTo(addresses));
  }

  /** An idle channel forgets which address worked, and would wait for a dead one each time. */
  private static ClientTransportFilter reportingTo(HostAddresses addresses) {
    return new ClientTransportFilter() {
      @Override
      public Attributes transportReady(Attributes attributes) {
        SocketAddress remote = attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        if (remote != null) {
          addresses.connected(remote);
        }
        return attributes;
      }
    };
  }

  /** Whether a call has failed because the lookup of its host has failed or timed out. */
  public static boolean isUnresolved(Status status) {
    return String.valueOf(status.getDescription()).contains("no usable address");
  }
}
