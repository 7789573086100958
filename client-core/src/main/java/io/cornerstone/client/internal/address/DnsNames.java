package io.cornerstone.client.internal.address;

import io.cornerstone.client.internal.address.EndpointSpec.HostName;
import io.cornerstone.client.internal.address.EndpointSpec.NameServer;
import io.cornerstone.client.internal.address.EndpointSpec.ServiceName;
import io.cornerstone.internal.net.Dns;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Resolves names by the JDK. Hosts are resolved by the platform's resolver; SRV records, and hosts
 * at a given name server, by the JDK's DNS client.
 */
public final class DnsNames implements Names {
  private static final String TLS_SERVICE = "_etcd-client-ssl._tcp.";
  private static final String SERVICE = "_etcd-client._tcp.";

  /** An unreachable name server costs 3 s. */
  private static final int TRIES = 2;

  @Override
  public List<Address> lookUp(EndpointSpec spec) throws IOException {
    List<Address> found =
        switch (spec) {
          case EndpointSpec.Fixed(Address address) -> List.of(address);
          case HostName host -> addresses(host);
          case ServiceName service -> members(service);
        };
    if (found.isEmpty()) {
      throw new UnknownHostException(spec + " has no address");
    }
    return found;
  }

  private static List<Address> addresses(HostName host) throws IOException {
    return texts(host)
        .distinct()
        .<Address>map(text -> new Address.Tcp(text, host.port(), host.isTls(), host.name()))
        .toList();
  }

  private static Stream<String> texts(HostName host) throws IOException {
    if (host.server().address().isEmpty()) {
      return Stream.of(InetAddress.getAllByName(host.name())).map(DnsNames::text);
    }
    List<String> texts = new ArrayList<>(dns(host.server()).records(host.name(), "A"));
    for (String record : dns(host.server()).records(host.name(), "AAAA")) {
      texts.add(text(InetAddress.getByName(record)));
    }
    return texts.stream();
  }

  /** The address without the scope of an IPv6 address, which a URL cannot contain. */
  private static String text(InetAddress address) {
    String text = address.getHostAddress();
    int card = text.indexOf('%');
    String bare = card < 0 ? text : text.substring(0, card);
    return bare.contains(":") ? "[" + bare + "]" : bare;
  }

  /**
   * Uses the records of encrypted ports if there are any, so that an added record for a plain port
   * cannot make the client send its password unencrypted.
   */
  private static List<Address> members(ServiceName service) throws IOException {
    List<Address> encrypted = members(service, TLS_SERVICE, true);
    if (encrypted.isEmpty() && service.needsTls()) {
      throw new UnknownHostException(
          TLS_SERVICE
              + service.domain()
              + " has no record, and a client that needs TLS uses no other");
    }
    return encrypted.isEmpty() ? members(service, SERVICE, false) : encrypted;
  }

  private static List<Address> members(ServiceName service, String prefix, boolean isTls)
      throws IOException {
    // All members are equivalent, so priority and weight are ignored.
    return dns(service.server()).services(prefix + service.domain()).stream()
        .<Address>map(found -> new Address.Tcp(found.target(), found.port(), isTls))
        .toList();
  }

  private static Dns dns(NameServer server) {
    return new Dns(server.address().map(address -> "dns://" + address).orElse(Dns.PLATFORM), TRIES);
  }
}
