package io.cornerstone.server.instance;

import com.google.common.net.InetAddresses;
import io.cornerstone.internal.net.Dns;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.SrvRecord;
import io.cornerstone.server.autopilot.discovery.Seeds;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Turns the configured addresses into peer URLs.
 *
 * @param addresses well formed: {@code host:port} each, or one {@code srv://name}
 * @param scheme of the peer URLs
 */
public record SeedLookup(List<String> addresses, String scheme, Resolver resolver) {
  private static final String SRV = "srv://";

  /** Answers questions about names. Blocks. */
  public interface Resolver {
    /** The resolver and the name servers of the platform. */
    Resolver SYSTEM =
        new Resolver() {
          @Override
          public List<InetAddress> addresses(String host) throws IOException {
            return List.of(InetAddress.getAllByName(host));
          }

          @Override
          public List<SrvRecord> services(String name) throws IOException {
            return new Dns(Dns.PLATFORM, 2).services(name);
          }
        };

    List<InetAddress> addresses(String host) throws IOException;

    List<SrvRecord> services(String name) throws IOException;
  }

  /** Returns the current URLs. Those of a list keep their host names. Blocks. */
  public Seeds resolve() throws IOException {
    final String first = addresses.get(0);
    final Set<String> urls = new TreeSet<>();
    if (first.startsWith(SRV)) {
      for (SrvRecord service : resolver.services(first.substring(SRV.length()))) {
        urls.add(scheme + "://" + service.target() + ":" + service.port());
      }
    } else if (isName()) {
      final List<InetAddress> found = resolver.addresses(host(first));
      // An instance with addresses of both families may listen on one of them only.
      final boolean hasIpv4 = found.stream().anyMatch(Inet4Address.class::isInstance);
      found.stream()
          .filter(address -> !hasIpv4 || address instanceof Inet4Address)
          .forEach(address -> urls.add(url(address, port()).toString()));
    } else {
      return new Seeds(addresses.stream().map(entry -> scheme + "://" + entry).toList(), true);
    }
    return new Seeds(List.copyOf(urls), false);
  }

  /** Returns the port of all instances behind a name; else 0, for any. */
  public int port() {
    return isName() ? Endpoints.port(URI.create("//" + addresses.get(0))) : 0;
  }

  /** Returns the peer URL of an address. */
  public URI url(InetAddress address, int port) {
    return URI.create(scheme + "://" + InetAddresses.toUriString(address) + ":" + port);
  }

  /** Returns whether all addresses are loopback whatever DNS says. */
  public boolean isLoopback() {
    return addresses.stream().allMatch(entry -> !entry.startsWith(SRV) && isLoopback(host(entry)));
  }

  /** Returns whether a host is loopback whatever DNS says. */
  public static boolean isLoopback(String host) {
    return Endpoints.isLoopback(host);
  }

  /** Returns whether DNS decides which instances there are, and not a list. */
  public boolean isFromDns() {
    return isName() || addresses.get(0).startsWith(SRV);
  }

  private boolean isName() {
    final String first = addresses.get(0);
    return addresses.size() == 1
        && !first.startsWith(SRV)
        && !isLoopback(host(first))
        && !InetAddresses.isUriInetAddress(host(first));
  }

  private static String host(String address) {
    return Endpoints.requireHost(URI.create("//" + address));
  }
}
