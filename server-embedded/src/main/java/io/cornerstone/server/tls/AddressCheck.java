package io.cornerstone.server.tls;

import com.google.common.net.InetAddresses;
import io.cornerstone.internal.tls.HostNames;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/**
 * Checks that the certificate of a member is valid for the address from which it connects, with
 * etcd's rules. Host names are resolved in both directions, which may block for seconds.
 */
final class AddressCheck {
  private AddressCheck() {}

  /** Returns why the certificate is not valid for the address; empty if it is. */
  static Optional<String> flaw(HostNames names, InetAddress caller) {
    final String address = InetAddresses.toAddrString(caller);
    if (names.isEmpty() || names.matches(address)) {
      return Optional.empty();
    }
    if (names.dnsNames().isEmpty()) {
      return Optional.of(
          "tls: \"%s\" does not match any of IPAddresses %s".formatted(address, names.addresses()));
    }
    // The name of an address is controlled by its owner: the resolver verifies that it leads back.
    final String name = caller.getCanonicalHostName();
    if (!InetAddresses.isInetAddress(name) && names.matches(name)) {
      return Optional.empty();
    }
    for (String dnsName : names.dnsNames()) {
      if (!dnsName.startsWith("*") && resolvesTo(dnsName, caller)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        "tls: \"%s\" does not match any of DNSNames %s".formatted(address, names.dnsNames()));
  }

  private static boolean resolvesTo(String name, InetAddress wanted) {
    try {
      for (InetAddress found : InetAddress.getAllByName(name)) {
        if (found.equals(wanted)) {
          return true;
        }
      }
    } catch (UnknownHostException e) {
      // The next name may match.
    }
    return false;
  }
}
