package io.cornerstone.internal.input;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.ProxiedSocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves the host of one channel, each time that a connection has failed. gRPC's own resolver
 * keeps an answer for 30 s on top of the JVM's cache, which only a system property changes, and
 * logs a warning for each failed lookup. It also refuses names such as {@code etcd_1}.
 *
 * <p>The state belongs to the synchronization context of the channel.
 */
public final class HostResolver extends NameResolver {
  private static final Logger LOG = LoggerFactory.getLogger(HostResolver.class);
  private static final String SCHEME = "host";

  /** The target of channels with this resolver. The resolver itself knows the host. */
  public static final String TARGET = SCHEME + ":///member";

  private final String host;
  private final int port;
  private final Args args;
  private final Executor blocking;
  private @Nullable Listener2 listener;
  private boolean isResolving;
  private boolean hasAddresses;

  private HostResolver(String host, int port, Args args, Executor blocking) {
    this.host = host;
    this.port = port;
    this.args = args;
    this.blocking = blocking;
  }

  /**
   * @param blocking runs the lookups; null for gRPC's own threads
   */
  public static NameResolver.Factory factory(String host, int port, @Nullable Executor blocking) {
    return new NameResolver.Factory() {
      @Override
      public NameResolver newNameResolver(URI target, Args args) {
        Executor threads = blocking == null ? args.getOffloadExecutor() : blocking;
        return new HostResolver(host, port, args, Objects.requireNonNull(threads));
      }

      @Override
      public String getDefaultScheme() {
        return SCHEME;
      }
    };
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
    String name = host.replaceAll("^\\[|]$", "");
    try {
      // For a name that it cannot parse, the detector only logs a warning.
      ProxiedSocketAddress proxied =
          Endpoints.isIrregular(name)
              ? null
              : args.getProxyDetector().proxyFor(InetSocketAddress.createUnresolved(name, port));
      if (proxied != null) {
        return List.of(new EquivalentAddressGroup(proxied));
      }
      return Stream.of(InetAddress.getAllByName(name))
          .map(one -> new EquivalentAddressGroup(new InetSocketAddress(one, port)))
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
