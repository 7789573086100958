package io.cornerstone.client.internal.transport;

import io.cornerstone.client.internal.address.Address;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.ProxiedSocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the host of one channel, each time that a connection has failed. gRPC's own resolver
 * keeps an answer for 30 s on top of the JVM's cache, which only a system property changes, and
 * logs a warning for each failed lookup.
 *
 * <p>The state belongs to the synchronization context of the channel.
 */
final class HostResolver extends NameResolver {
  private static final Logger LOG = LoggerFactory.getLogger(HostResolver.class);
  private static final String SCHEME = "host";

  /** The target of channels with this resolver. The resolver itself knows the host. */
  static final String TARGET = SCHEME + ":///member";

  private final Address.Tcp address;
  private final Args args;
  private final Executor blocking;
  private @Nullable Listener2 listener;
  private boolean isResolving;
  private boolean hasAddresses;

  private HostResolver(Address.Tcp address, Args args, Executor blocking) {
    this.address = address;
    this.args = args;
    this.blocking = blocking;
  }

  static NameResolver.Factory factory(Address.Tcp address, Executor blocking) {
    return new NameResolver.Factory() {
      @Override
      public NameResolver newNameResolver(URI target, Args args) {
        return new HostResolver(address, args, blocking);
      }

      @Override
      public String getDefaultScheme() {
        return SCHEME;
      }
    };
  }

  @Override
  public String getServiceAuthority() {
    return address.host() + ":" + address.port();
  }

  @Override
  public void start(Listener2 listener) {
    this.listener = listener;
    refresh();
  }

  @Override
  public void refresh() {
    if (listener == null || isResolving) {
      return;
    }
    isResolving = true;
    blocking.execute(
        () -> {
          List<EquivalentAddressGroup> found = lookUp();
          args.getSynchronizationContext().execute(() -> resolved(found));
        });
  }

  @Override
  public void shutdown() {
    listener = null;
  }

  /** The addresses of the host, or that of the JVM's proxy for it; empty if the lookup fails. */
  private List<EquivalentAddressGroup> lookUp() {
    String host = address.host().replaceAll("^\\[|]$", "");
    try {
      ProxiedSocketAddress proxied =
          args.getProxyDetector()
              .proxyFor(InetSocketAddress.createUnresolved(host, address.port()));
      if (proxied != null) {
        return List.of(new EquivalentAddressGroup(proxied));
      }
      return Stream.of(InetAddress.getAllByName(host))
          .map(one -> new EquivalentAddressGroup(new InetSocketAddress(one, address.port())))
          .toList();
    } catch (IOException | RuntimeException e) {
      LOG.debug("{} could not be resolved", host, e);
      return List.of();
    }
  }

  /**
   * Passes on the result. A failed lookup keeps earlier addresses. Without any, the empty list
   * fails the waiting calls; unlike an error, gRPC does not log it.
   */
  @SuppressWarnings("deprecation") // The successor of setAddresses is missing in gRPC 1.63.
  private void resolved(List<EquivalentAddressGroup> found) {
    isResolving = false;
    Listener2 channel = listener;
    if (channel != null && !(found.isEmpty() && hasAddresses)) {
      hasAddresses = !found.isEmpty();
      channel.onResult(ResolutionResult.newBuilder().setAddresses(found).build());
    }
  }
}
