package io.cornerstone.internal.net;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which hosts the JVM reaches through a proxy, so that a failure can name it. The latest
 * lookup of a host decides: the JVM's proxy selector may block, and cannot be asked at a failure.
 * Like that selector, this state belongs to the whole JVM. Thread-safe.
 */
public final class ProxiedHosts {
  private static final int HOSTS_MAX = 256;

  /** By host and port; the oldest lookup comes first. */
  @GuardedBy("ProxiedHosts.class")
  private static final SequencedMap<String, String> PROXIES = new LinkedHashMap<>();

  private ProxiedHosts() {}

  /**
   * @param proxy null for a direct connection
   */
  static synchronized void note(InetSocketAddress target, @Nullable String proxy) {
    String key = target.getHostString() + ":" + target.getPort();
    PROXIES.remove(key);
    if (proxy != null) {
      PROXIES.put(key, proxy);
      if (PROXIES.size() > HOSTS_MAX) {
        PROXIES.pollFirstEntry();
      }
    }
  }

  /** Returns what to append to the failure of a connection; empty if it is a direct one. */
  public static synchronized String hint(String host, int port) {
    String proxy = PROXIES.get(host.replaceAll("^\\[|]$", "") + ":" + port);
    return proxy == null
        ? ""
        : ("; the JVM sends connections to %s through the proxy %s;"
                + " to connect directly, add the host to the system property http.nonProxyHosts")
            .formatted(host, proxy);
  }

  /** As {@link #hint(String, int)}, for the URL of a member, which may be malformed. */
  public static String hint(String url) {
    try {
      URI parsed = new URI(url);
      String host = url.startsWith("http") ? Endpoints.host(parsed) : null;
      return host == null ? "" : hint(host, Endpoints.port(parsed));
    } catch (URISyntaxException e) {
      return "";
    }
  }
}
