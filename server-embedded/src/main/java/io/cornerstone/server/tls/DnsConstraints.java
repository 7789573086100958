package io.cornerstone.server.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.cornerstone.internal.tls.Der;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The DNS name constraints of a trusted CA (RFC 5280, 4.2.1.10), in lower case.
 *
 * <p>The JDK's own comparison would refuse proper names: it fails on an empty constraint, and in
 * updates without the fix of JDK-8311546 on one with a leading dot.
 *
 * @param permitted empty if all names are permitted that are not excluded
 */
record DnsConstraints(List<String> permitted, List<String> excluded) {
  private static final String NAME_CONSTRAINTS = "2.5.29.30";
  private static final int PERMITTED_SUBTREES = 0xa0;
  private static final int EXCLUDED_SUBTREES = 0xa1;
  private static final int DNS_NAME = 0x82;

  /** Returns the constraints of a CA. Malformed ones exclude all names. */
  static DnsConstraints of(X509Certificate ca) {
    final byte[] extension = ca.getExtensionValue(NAME_CONSTRAINTS);
    if (extension == null) {
      return new DnsConstraints(List.of(), List.of());
    }
    try {
      final Der.Element constraints = first(first(extension).content());
      return new DnsConstraints(
          names(constraints, PERMITTED_SUBTREES), names(constraints, EXCLUDED_SUBTREES));
    } catch (IllegalArgumentException e) {
      return new DnsConstraints(List.of(), List.of(""));
    }
  }

  /** Returns whether the CA may issue a certificate for this name in lower case. */
  boolean permits(String name) {
    return (permitted.isEmpty() || permitted.stream().anyMatch(domain -> covers(domain, name)))
        && excluded.stream().noneMatch(domain -> covers(domain, name));
  }

  /** As in Go and OpenSSL, an empty domain covers all names, and a leading dot only subdomains. */
  private static boolean covers(String domain, String name) {
    return domain.isEmpty() || domain.startsWith(".")
        ? name.endsWith(domain)
        : name.equals(domain) || name.endsWith("." + domain);
  }

  private static List<String> names(Der.Element constraints, int tag) {
    return children(constraints).stream()
        .filter(subtrees -> subtrees.tag() == tag)
        .flatMap(subtrees -> children(subtrees).stream())
        .map(subtree -> first(subtree.content()))
        .filter(base -> base.tag() == DNS_NAME)
        .map(base -> new String(base.content(), US_ASCII).toLowerCase(Locale.ROOT))
        .toList();
  }

  private static Der.Element first(byte[] encoded) {
    return Der.read(ByteBuffer.wrap(encoded));
  }

  private static List<Der.Element> children(Der.Element parent) {
    final ByteBuffer content = ByteBuffer.wrap(parent.content());
    final List<Der.Element> children = new ArrayList<>();
    while (content.hasRemaining()) {
      children.add(Der.read(content));
    }
    return children;
  }
}
