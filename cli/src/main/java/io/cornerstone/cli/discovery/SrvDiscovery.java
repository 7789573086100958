package io.cornerstone.cli.discovery;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.net.SrvRecord;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the initial members from SRV records, as etcd does: {@code _etcd-server-ssl._tcp} for
 * https, {@code _etcd-server._tcp} for http. The record that resolves to this member's address gets
 * its name; the others are numbered until they publish their names.
 */
public final class SrvDiscovery {
  private final SrvLookup lookup;

  public SrvDiscovery(SrvLookup lookup) {
    this.lookup = lookup;
  }

  /**
   * Returns the peer URLs of the initial members by name.
   *
   * @param domain domain of the records
   * @param serviceSuffix suffix of the service name, which follows a dash; empty for none
   * @param self name of this member
   * @param peerUrls advertised peer URLs of this member
   * @throws IOException with a single line, if a lookup fails, there are no records, one does not
   *     resolve, or this member is not among them
   */
  public Map<String, List<URI>> find(
      String domain, String serviceSuffix, String self, List<URI> peerUrls) throws IOException {
    final List<URI> all = new ArrayList<>();
    IOException failure = null;
    for (String scheme : List.of("https", "http")) {
      final String service = service(scheme, serviceSuffix, domain);
      final List<SrvRecord> records;
      try {
        records = lookup.find(service);
      } catch (UnknownHostException e) {
        failure = e; // Most domains have records for only one of the schemes.
        continue;
      } catch (IOException e) {
        throw new IOException(
            "cannot tell whether %s has SRV records: start again when the name server answers for it, or replace --discovery-srv by --initial-cluster (%s)"
                .formatted(service, e.getMessage()),
            e);
      }
      all.addAll(urls(scheme, service, records));
    }
    if (all.isEmpty()) {
      throw new IOException(
          "error querying DNS SRV records for _etcd-server: "
              + (failure == null ? "no records for " + domain : failure.getMessage()),
          failure);
    }
    return named(all, self, peerUrls);
  }

  private static String service(String scheme, String suffix, String domain) {
    return "_etcd-server"
        + (scheme.equals("https") ? "-ssl" : "")
        + (suffix.isEmpty() ? "" : "-" + suffix)
        + "._tcp."
        + domain;
  }

  /** Skips no record, since members with different lists would found different clusters. */
  private static List<URI> urls(String scheme, String service, List<SrvRecord> records)
      throws IOException {
    final List<URI> urls = new ArrayList<>();
    for (SrvRecord record : records) {
      final String target = record.target() + ":" + record.port();
      final Optional<URI> url = resolvable(scheme + "://" + target);
      if (url.isEmpty()) {
        throw new IOException(
            "the SRV record %s of %s does not resolve: start again when it does, or remove the record; or replace --discovery-srv by --initial-cluster"
                .formatted(target, service));
      }
      urls.add(url.get());
    }
    urls.sort(null);
    return urls;
  }

  private static Optional<URI> resolvable(String text) {
    try {
      return Optional.of(URI.create(text)).filter(url -> address(url).isPresent());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Map<String, List<URI>> named(List<URI> urls, String self, List<URI> peerUrls)
      throws IOException {
    final List<String> own = new ArrayList<>();
    for (URI url : peerUrls) {
      address(url).ifPresent(address -> own.add(url.getScheme() + " " + address));
    }
    final Map<String, List<URI>> members = new TreeMap<>();
    int others = 0;
    for (URI url : urls) {
      final boolean isOwn = own.contains(url.getScheme() + " " + address(url).orElse(""));
      String name = self;
      while (!isOwn && (name.equals(self) || members.containsKey(name))) {
        name = Integer.toString(others++);
      }
      members.computeIfAbsent(name, _ -> new ArrayList<>()).add(url);
    }
    if (!members.containsKey(self)) {
      throw new IOException(
          "cannot find local etcd member \"%s\" in SRV records: found %s, but the member has %s"
              .formatted(self, urls, peerUrls));
    }
    return members;
  }

  private static Optional<String> address(URI url) {
    try {
      return Optional.of(
          InetAddress.getByName(Endpoints.requireHost(url)).getHostAddress()
              + " "
              + Endpoints.port(url));
    } catch (UnknownHostException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
