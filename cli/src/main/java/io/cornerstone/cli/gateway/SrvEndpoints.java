package io.cornerstone.cli.gateway;

import io.cornerstone.cli.discovery.SrvLookup;
import io.cornerstone.cli.discovery.SystemSrvLookup;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the endpoints of a cluster in the SRV records {@code _etcd-client-ssl._tcp} and {@code
 * _etcd-client._tcp} of a domain. The methods block. They log the records that they leave out, and
 * return an empty list if there is no usable one.
 */
public final class SrvEndpoints {
  private static final Log log = Log.of(SrvEndpoints.class);
  private static final String TLS_SERVICE = "_etcd-client-ssl";
  private static final String SERVICE = "_etcd-client";

  private final SrvLookup lookup;
  private final String domain;
  private final String serviceSuffix;

  /**
   * Uses the name servers of the system.
   *
   * @param serviceSuffix suffix of the service name, which follows a dash; empty for none
   */
  public SrvEndpoints(String domain, String serviceSuffix) {
    this(new SystemSrvLookup(), domain, serviceSuffix);
  }

  SrvEndpoints(SrvLookup lookup, String domain, String serviceSuffix) {
    this.lookup = lookup;
    this.domain = domain;
    this.serviceSuffix = serviceSuffix.isEmpty() ? "" : "-" + serviceSuffix;
  }

  /** Returns the endpoints with and without TLS, without contacting them. */
  public List<GatewayEndpoint> unverified() {
    return Stream.concat(records(TLS_SERVICE).stream(), records(SERVICE).stream()).toList();
  }

  /**
   * Returns the endpoints with TLS that show a valid certificate in a handshake.
   *
   * @param trustedCaFile CA certificates in PEM; a certificate must then be valid for the host of
   *     its record. If empty, the JVM's trust store applies and it must be valid for the domain,
   *     since a forged record can name any host that has a public certificate.
   * @param timeout limit for connecting to an endpoint, and for each of its answers
   * @throws IOException if the CA file cannot be read
   */
  public List<GatewayEndpoint> verified(Optional<Path> trustedCaFile, Duration timeout)
      throws IOException {
    final HandshakeCheck check = HandshakeCheck.trusting(trustedCaFile, timeout);
    final List<GatewayEndpoint> verified = new ArrayList<>();
    for (GatewayEndpoint endpoint : records(TLS_SERVICE)) {
      try {
        check.verify(endpoint, trustedCaFile.isPresent() ? endpoint.host() : domain);
        verified.add(endpoint);
      } catch (IOException | GeneralSecurityException e) {
        log.warn("ignoring endpoint, not verified: address={} error={}", endpoint, e.getMessage());
      }
    }
    return List.copyOf(verified);
  }

  private List<GatewayEndpoint> records(String service) {
    final String name = service + serviceSuffix + "._tcp." + domain;
    try {
      return lookup.find(name).stream()
          .filter(found -> found.port() != 0)
          .map(found ->
              new GatewayEndpoint(found.target(), found.port(), found.priority(), found.weight()))
          .toList();
    } catch (IOException e) {
      final String shown = Endpoints.printable(name); // The domain may be a URL by mistake.
      final String error = String.valueOf(e.getMessage()).replace(name, shown);
      log.info("no SRV records: service={} error={}", shown, error);
      return List.of();
    }
  }
}
