package io.cornerstone.internal.input;

import io.grpc.ChannelCredentials;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates channels to hosts, also to those whose names gRPC refuses, such as {@code etcd_1}. */
public final class HostChannels {
  private static final String SCHEME = "host";

  private HostChannels() {}

  /** As {@link NettyChannelBuilder#forAddress(String, int, ChannelCredentials)}. */
  @SuppressWarnings("deprecation") // The alternative registers a resolver for the whole JVM.
  public static NettyChannelBuilder builder(String host, int port, ChannelCredentials credentials) {
    if (!Endpoints.isIrregular(host)) {
      return NettyChannelBuilder.forAddress(host, port, credentials);
    }
    return NettyChannelBuilder.forTarget(SCHEME + ":///" + host + ":" + port, credentials)
        .nameResolverFactory(
            new NameResolver.Factory() {
              @Override
              public NameResolver newNameResolver(URI target, NameResolver.Args args) {
                return new Resolver(host, port, Objects.requireNonNull(args.getOffloadExecutor()));
              }

              @Override
              public String getDefaultScheme() {
                return SCHEME;
              }
            });
  }

  /** Asks the platform's resolver. gRPC calls it from one thread at a time. */
  private static final class Resolver extends NameResolver {
    private final String host;
    private final int port;
    private final Executor blocking;
    private @Nullable Listener2 listener;

    Resolver(String host, int port, Executor blocking) {
      this.host = host;
      this.port = port;
      this.blocking = blocking;
    }

    @Override
    public String getServiceAuthority() {
      return host + ":" + port;
    }

    @Override
    public void start(Listener2 listener) {
      this.listener = listener;
      refresh();
    }

    @Override
    public void refresh() {
      final Listener2 known = listener;
      if (known != null) {
        blocking.execute(() -> resolve(known));
      }
    }

    @SuppressWarnings("deprecation") // Older versions of gRPC lack the alternative.
    private void resolve(Listener2 to) {
      try {
        final List<EquivalentAddressGroup> addresses =
            Stream.of(InetAddress.getAllByName(host))
                .map(address -> new EquivalentAddressGroup(new InetSocketAddress(address, port)))
                .toList();
        to.onResult(ResolutionResult.newBuilder().setAddresses(addresses).build());
      } catch (UnknownHostException e) {
        to.onError(
            Status.UNAVAILABLE.withDescription("Unable to resolve host " + host).withCause(e));
      }
    }

    @Override
    public void shutdown() {
      listener = null;
    }
  }
}
