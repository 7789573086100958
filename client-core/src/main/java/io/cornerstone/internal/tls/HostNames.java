package io.cornerstone.internal.tls;

import com.google.common.net.InetAddresses;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.naming.InvalidNameException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * The names in a certificate.
 *
 * @param dnsNames host names, in lower case; the first part may be {@code *}
 * @param addresses IP addresses
 */
public record HostNames(List<String> dnsNames, List<String> addresses) {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  public HostNames {
    dnsNames = List.copyOf(dnsNames);
    addresses = List.copyOf(addresses);
  }

  /** Returns the names of a certificate; none if they are malformed. */
  public static HostNames of(X509Certificate certificate) {
    final List<String> dnsNames = new ArrayList<>();
    final List<String> addresses = new ArrayList<>();
    try {
      final Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      for (List<?> name : names == null ? List.<List<?>>of() : names) {
        if (name.get(0).equals(DNS_NAME)) {
          dnsNames.add(String.valueOf(name.get(1)).toLowerCase(Locale.ROOT));
        } else if (name.get(0).equals(IP_ADDRESS)) {
          addresses.add(String.valueOf(name.get(1)));
        }
      }
    } catch (CertificateParsingException e) {
      return new HostNames(List.of(), List.of());
    }
    return new HostNames(dnsNames, addresses);
  }

  /** Returns the last common name of a subject, as Go does; empty if there is none. */
  public static String commonName(X500Principal subject) {
    String name = "";
    try {
      for (Rdn part : new LdapName(subject.getName()).getRdns()) {
        final Attribute attribute = part.toAttributes().get("CN");
        if (attribute != null && attribute.get() instanceof String text) {
          name = text;
        }
      }
    } catch (InvalidNameException e) {
      return "";
    } catch (NamingException e) {
      throw new IllegalStateException("an attribute in memory cannot be read", e);
    }
    return name;
  }

  public boolean isEmpty() {
    return dnsNames.isEmpty() && addresses.isEmpty();
  }

  /** Returns whether the certificate is valid for a host name or an IP address (RFC 6125). */
  public boolean matches(String host) {
    if (InetAddresses.isInetAddress(host)) {
      return addresses.stream()
          .anyMatch(address ->
              InetAddresses.isInetAddress(address)
                  && InetAddresses.forString(address).equals(InetAddresses.forString(host)));
    }
    final String name = host.toLowerCase(Locale.ROOT);
    final int dot = name.indexOf('.');
    return dnsNames.contains(name) || (dot > 0 && dnsNames.contains("*" + name.substring(dot)));
  }

  /** Returns all names, separated by commas. */
  @Override
  public String toString() {
    final List<String> all = new ArrayList<>(dnsNames);
    all.addAll(addresses);
    return String.join(", ", all);
  }
}
