package io.cornerstone.server.tls;

import static java.util.stream.Collectors.toUnmodifiableSet;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.tls.Reloaded;
import io.cornerstone.internal.tls.Source;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/**
 * The revoked certificates of one TLS context. Thread-safe.
 *
 * <p>A new revocation list replaces the whole context, unless the key pair or the CA file is
 * unusable. Then the old context stays, and the new list may belong to a CA that is not loaded yet.
 * So a later list counts only for its own issuer, and lifts no revocation.
 */
final class Revocations {
  /** Holds no parsed list, since that takes over 500 bytes for each entry. */
  private final Reloaded<List<Entry>> listed;

  /** From the lists that were read with the CA file. As in etcd, their issuer is not compared. */
  private final Set<BigInteger> initial;

  @GuardedBy("this")
  private final Set<Entry> later = new HashSet<>();

  @GuardedBy("this")
  private List<Entry> lastRead;

  private record Entry(X500Principal issuer, BigInteger serial) {}

  Revocations(Source<List<X509CRL>> lists) throws IOException, GeneralSecurityException {
    final Source.Reader<List<Entry>> reader =
        () -> lists.reader().read().stream().flatMap(Revocations::entries).toList();
    this.listed = Contexts.reloaded(new Source<>(lists.files(), reader));
    this.lastRead = listed.get();
    this.initial = lastRead.stream().map(Entry::serial).collect(toUnmodifiableSet());
  }

  /** Refuses a chain that contains a revoked certificate. */
  synchronized void check(X509Certificate[] chain) throws CertificateException {
    final List<Entry> newest = listed.get();
    if (!newest.equals(lastRead)) {
      later.addAll(newest);
    }
    lastRead = newest;
    for (X509Certificate certificate : chain) {
      final BigInteger serial = certificate.getSerialNumber();
      if (initial.contains(serial)
          || later.contains(new Entry(certificate.getIssuerX500Principal(), serial))) {
        throw new CertificateException(
            "transport: certificate serial %s revoked".formatted(serial.toString(16)));
      }
    }
  }

  private static Stream<Entry> entries(X509CRL list) {
    final Set<? extends X509CRLEntry> entries = list.getRevokedCertificates();
    return entries == null
        ? Stream.empty()
        : entries.stream().map(entry -> new Entry(issuer(list, entry), entry.getSerialNumber()));
  }

  private static X500Principal issuer(X509CRL list, X509CRLEntry entry) {
    return Objects.requireNonNullElse(entry.getCertificateIssuer(), list.getIssuerX500Principal());
  }
}
