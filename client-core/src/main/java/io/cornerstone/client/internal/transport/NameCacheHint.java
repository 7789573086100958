package io.cornerstone.client.internal.transport;

import com.google.common.net.InetAddresses;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.internal.text.Log;
import java.security.Security;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Logs once that the JVM's DNS cache can be the cause of an outage. The cache belongs to the
 * application, so the client does not change it. Thread-safe.
 */
final class NameCacheHint {
  private static final Log LOG = Log.of(NameCacheHint.class);

  private final AtomicBoolean isGiven = new AtomicBoolean();

  /** Reports that this endpoint cannot be connected, and that no other one is healthy. */
  void unreachable(Endpoint endpoint, ConfiguredEndpoints configured) {
    // An endpoint that has never worked is more likely wrong than outdated.
    if (isGiven.get() || !endpoint.hasWorked() || endpoint.isRetired()) {
      return;
    }
    if (endpoint.address() instanceof Address.Tcp tcp
        && mayMove(tcp.serverName())
        && configured.isResolvedByJvm(tcp)
        && hasDefaultCache()
        && isGiven.compareAndSet(false, true)) {
      LOG.warn(
          "no endpoint works, and the JVM's DNS cache can be the cause: it keeps the addresses of"
              + " {} for 30 s. If they can change, set the security properties"
              + " networkaddress.cache.ttl and networkaddress.cache.negative.ttl to 1 (-D flags"
              + " with these names have no effect). If the members advertise IP addresses, also"
              + " set member-sync-interval to 2s",
          tcp.serverName());
    }
  }

  private static boolean mayMove(String host) {
    boolean isAddress = host.startsWith("[") || InetAddresses.isInetAddress(host);
    return !isAddress && !host.equalsIgnoreCase("localhost");
  }

  private static boolean hasDefaultCache() {
    try {
      return Security.getProperty("networkaddress.cache.ttl") == null
          && System.getProperty("sun.net.inetaddr.ttl") == null;
    } catch (SecurityException e) {
      return false; // A security manager hides the settings.
    }
  }
}
