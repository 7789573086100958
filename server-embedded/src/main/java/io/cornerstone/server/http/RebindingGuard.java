package io.cornerstone.server.http;

import io.cornerstone.internal.net.Endpoints;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Protects routes that return values to a GET request against DNS rebinding. A web page can let its
 * own name point to loopback, and the browser then sends its GET requests without an origin. Only
 * the {@code Host} header shows that. With TLS, the browser refuses the server's certificate.
 */
public final class RebindingGuard {
  private final Set<String> ownHosts;

  /**
   * @param ownUrls the member's URLs, whose hosts are accepted
   */
  public RebindingGuard(Collection<URI> ownUrls) {
    this.ownHosts =
        ownUrls.stream()
            .map(Endpoints::host)
            .filter(Objects::nonNull)
            .map(host -> host.toLowerCase(Locale.ROOT))
            .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns a handler that answers 421 to a foreign host on a plain loopback connection. */
  public Route.Handler around(Route.Handler handler) {
    return exchange -> {
      String host = HttpRules.host(exchange.headers()).toLowerCase(Locale.ROOT);
      if (isAccepted(host) || !isPlainLoopback(exchange.channel())) {
        return handler.begin(exchange);
      }
      exchange.refuse(
          421, "host " + host + " is not a name of this member: allow it with --host-whitelist");
      return RequestBody.IGNORED;
    };
  }

  /** A browser always sends a host. */
  private boolean isAccepted(String host) {
    return host.isEmpty() || HttpRules.isBeyondDns(host) || ownHosts.contains(host);
  }

  private static boolean isPlainLoopback(Channel channel) {
    return channel.pipeline().get(SslHandler.class) == null
        && channel.localAddress() instanceof InetSocketAddress own
        && own.getAddress().isLoopbackAddress();
  }
}
