package io.cornerstone.server.tls;

import static java.util.stream.Collectors.toSet;

import io.cornerstone.internal.tls.HostNames;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/**
 * Applies the limits that the JDK's trust manager ignores to the certificate of a caller: the
 * extended key usage of each CA, and the path length and DNS name constraints of the trusted CA.
 * One valid path within the limits is enough, since a CA may be cross-signed or reissued.
 *
 * <p>A trusted CA's constraints on other kinds of names are left out, because the JDK would refuse
 * proper certificates for them. Thread-safe.
 */
final class CaLimits {
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
  private static final String ANY_USAGE = "2.5.29.37.0";
  private static final int KEY_CERT_SIGN = 5;

  private final List<X509Certificate> trusted;
  private final InstantSource clock;

  CaLimits(List<X509Certificate> trusted, InstantSource clock) {
    this.trusted = List.copyOf(trusted);
    this.clock = clock;
  }

  /**
   * Names the CAs and limits that leave a certificate without a valid path; empty if it has one.
   *
   * @param chain as the caller has sent it; the JDK's trust manager must have accepted it
   */
  Optional<String> violation(List<X509Certificate> chain) throws CertificateException {
    final X509Certificate leaf = chain.get(0);
    if (trusted.contains(leaf)) {
      return Optional.empty();
    }
    final Set<String> limits = new LinkedHashSet<>();
    final List<X509Certificate> intermediates = new ArrayList<>();
    for (X509Certificate ca : chain.subList(1, chain.size())) {
      usageLimit(ca).ifPresentOrElse(limits::add, () -> intermediates.add(ca));
    }
    final List<X509Certificate> anchors = new ArrayList<>();
    for (X509Certificate ca : trustedIssuers(chain)) {
      usageLimit(ca)
          .or(() -> nameLimit(ca, leaf))
          .ifPresentOrElse(limits::add, () -> anchors.add(ca));
      lengthLimit(ca, intermediates).ifPresent(limits::add);
    }
    if (limits.isEmpty()) {
      return Optional.empty(); // The path that the trust manager has found is within all limits.
    }
    final Instant now = clock.instant();
    for (X509Certificate anchor : anchors) {
      if (canIssue(anchor, now) && hasPath(leaf, intermediates, anchor, now)) {
        return Optional.empty();
      }
    }
    return Optional.of(String.join("; ", limits));
  }

  private List<X509Certificate> trustedIssuers(List<X509Certificate> chain) {
    final Set<X500Principal> names =
        chain.stream().map(X509Certificate::getIssuerX500Principal).collect(toSet());
    return trusted.stream().filter(ca -> names.contains(ca.getSubjectX500Principal())).toList();
  }

  private static Optional<String> usageLimit(X509Certificate ca) throws CertificateException {
    final List<String> usages = ca.getExtendedKeyUsage();
    return usages == null || usages.contains(CLIENT_AUTH) || usages.contains(ANY_USAGE)
        ? Optional.empty()
        : Optional.of(describe(ca, "has an extended key usage without clientAuth"));
  }

  private static Optional<String> nameLimit(X509Certificate ca, X509Certificate leaf) {
    final DnsConstraints constraints = DnsConstraints.of(ca);
    return HostNames.of(leaf).dnsNames().stream()
        .filter(name -> !constraints.permits(name))
        .findFirst()
        .map(name -> describe(ca, "has name constraints that do not permit " + name));
  }

  /** Returns the limit if some path through these certificates could exceed it. */
  private static Optional<String> lengthLimit(
      X509Certificate ca, List<X509Certificate> intermediates) {
    return intermediates.stream().filter(other -> !other.equals(ca)).count() <= pathLength(ca)
        ? Optional.empty()
        : Optional.of(describe(ca, "has a path length constraint of " + pathLength(ca)));
  }

  private static String describe(X509Certificate ca, String limit) {
    return "CA \"%s\" %s".formatted(ca.getSubjectX500Principal(), limit);
  }

  /** A version 1 root has no basic constraints, and so no limit. */
  private static int pathLength(X509Certificate ca) {
    return ca.getBasicConstraints() < 0 ? Integer.MAX_VALUE : ca.getBasicConstraints();
  }

  /** The path builder accepts any trust anchor, also an expired CA or a trusted leaf. */
  private static boolean canIssue(X509Certificate anchor, Instant now) {
    final boolean[] usages = anchor.getKeyUsage();
    return (anchor.getVersion() < 3 || anchor.getBasicConstraints() >= 0)
        && (usages == null || usages[KEY_CERT_SIGN])
        && !now.isBefore(anchor.getNotBefore().toInstant())
        && !now.isAfter(anchor.getNotAfter().toInstant());
  }

  private static boolean hasPath(
      X509Certificate leaf,
      List<X509Certificate> intermediates,
      X509Certificate anchor,
      Instant now)
      throws CertificateException {
    final X509CertSelector target = new X509CertSelector();
    target.setCertificate(leaf);
    // Given its certificate, the builder skips a version 1 root that expires before the leaf.
    final TrustAnchor nameAndKey =
        new TrustAnchor(anchor.getSubjectX500Principal(), anchor.getPublicKey(), null);
    final List<X509Certificate> known = new ArrayList<>(intermediates);
    known.add(leaf);
    try {
      final PKIXBuilderParameters search = new PKIXBuilderParameters(Set.of(nameAndKey), target);
      search.setDate(Date.from(now));
      search.setRevocationEnabled(false);
      search.setMaxPathLength(pathLength(anchor));
      search.addCertStore(
          CertStore.getInstance("Collection", new CollectionCertStoreParameters(known)));
      CertPathBuilder.getInstance("PKIX").build(search);
      return true;
    } catch (CertPathBuilderException e) {
      return false;
    } catch (GeneralSecurityException e) {
      throw new CertificateException("the JVM cannot build a certification path", e);
    }
  }
}
