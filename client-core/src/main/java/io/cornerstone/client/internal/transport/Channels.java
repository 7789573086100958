package io.cornerstone.client.internal.transport;

import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.tls.OwnCertificate;
import io.cornerstone.client.internal.tls.Tls;
import io.cornerstone.internal.net.HostAddresses;
import io.cornerstone.internal.net.HostChannels;
import io.cornerstone.internal.tls.SecretCertificates;
import io.cornerstone.protocol.library.ConnectDeadline;
import io.cornerstone.protocol.library.DialingCredentials;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.channel.epoll.Epoll;
import io.grpc.netty.shaded.io.netty.channel.epoll.EpollDomainSocketChannel;
import io.grpc.netty.shaded.io.netty.channel.unix.DomainSocketAddress;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates the channels to one address, over TCP or a Unix socket. */
final class Channels {
  /**
   * The flow-control window of a connection. It is fixed, because gRPC adapts a window by sending
   * pings. Servers count them, permit one every 5 s, and would close a connection with many events
   * with "too_many_pings".
   */
  private static final int FLOW_CONTROL_WINDOW_BYTES = 4 << 20;

  /**
   * A connection without calls is closed after this time. A NAT may forget it after 30 s without a
   * reset, and the next write would have an unknown outcome. Pings cannot keep it alive, since etcd
   * closes a connection that sends them without a call.
   */
  private static final long IDLE_SECONDS = 25;

  private Channels() {}

  /**
   * Reads the TLS files, and returns the source of the channels.
   *
   * @param tls replaces the TLS settings of the configuration; null for none
   * @throws IllegalArgumentException if the TLS files cannot be used, or the platform does not
   *     support Unix sockets
   */
  static Dialer dialer(
      Address address,
      NetworkThreads threads,
      ClientConfig config,
      @Nullable ChannelCredentials tls,
      OwnCertificate own) {
    ConnectDeadline deadline = new ConnectDeadline(config.connectTimeout());
    HostAddresses addresses = new HostAddresses();
    NettyChannelBuilder builder =
        address instanceof Address.Tcp tcp
            ? tcp(tcp, threads, config, tls, own, deadline, addresses)
            : unixSocket((Address.UnixSocket) address, deadline);
    builder
        .eventLoopGroup(threads.loops())
        .directExecutor()
        // The client retries by itself. Only gRPC's transparent retries stay enabled: they resend
        // streams that the server has certainly not processed.
        .disableServiceConfigLookUp()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .flowControlWindow(FLOW_CONTROL_WINDOW_BYTES)
        .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, deadline.connectMillis())
        .keepAliveTime(config.pingInterval().toNanos(), TimeUnit.NANOSECONDS)
        .keepAliveTimeout(config.pingTimeout().toNanos(), TimeUnit.NANOSECONDS)
        .idleTimeout(IDLE_SECONDS, TimeUnit.SECONDS);
    return failed -> {
      if (failed != null) {
        addresses.tryLast(failed);
      }
      return new TidyChannel(builder.build());
    };
  }

  private static NettyChannelBuilder tcp(
      Address.Tcp address,
      NetworkThreads threads,
      ClientConfig config,
      @Nullable ChannelCredentials tls,
      OwnCertificate own,
      ConnectDeadline deadline,
      HostAddresses addresses) {
    ChannelCredentials credentials =
        address.isTls()
            ? Objects.requireNonNullElseGet(tls, () -> Tls.credentials(config.tls(), own))
            : InsecureChannelCredentials.create();
    NettyChannelBuilder builder =
        HostChannels.builder(
                address.host(),
                address.port(),
                DialingCredentials.batching(credentials, deadline),
                threads.lookups(),
                deadline.lookup(),
                addresses)
            .channelType(threads.socketType());
    if (address.isTls() && config.tls().sharedSecretKey().isPresent()) {
      builder.overrideAuthority(SecretCertificates.SERVER_NAME + ":" + address.port());
    } else if (address.isTls() && tls == null && config.tls().serverName().isPresent()) {
      builder.overrideAuthority(config.tls().serverName().get() + ":" + address.port());
    } else if (!address.serverName().equals(address.host())) {
      builder.overrideAuthority(address.serverName() + ":" + address.port());
    }
    return builder;
  }

  private static NettyChannelBuilder unixSocket(
      Address.UnixSocket address, ConnectDeadline deadline) {
    if (!Epoll.isAvailable()) {
      throw new IllegalArgumentException(
          "Unix sockets are supported on Linux only, and need a native library: java.io.tmpdir must be writable, and not mounted with noexec",
          Epoll.unavailabilityCause());
    }
    return NettyChannelBuilder.forAddress(
            new DomainSocketAddress(address.path().toFile()),
            DialingCredentials.batching(InsecureChannelCredentials.create(), deadline))
        .channelType(EpollDomainSocketChannel.class, DomainSocketAddress.class)
        .withOption(ChannelOption.SO_KEEPALIVE, null) // It would log a warning for each connection.
        .overrideAuthority("localhost");
  }
}
