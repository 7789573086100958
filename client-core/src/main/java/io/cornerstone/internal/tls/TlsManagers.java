package io.cornerstone.internal.tls;

import io.cornerstone.internal.net.Endpoints;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the JDK's trust and key managers. */
public final class TlsManagers {
  private TlsManagers() {}

  /** Trusts the certificates of a file; null for the JVM's default trust store. */
  public static X509ExtendedTrustManager trustFile(@Nullable Path file)
      throws IOException, GeneralSecurityException {
    return trust(file == null ? null : PemFile.completeCertificates(file));
  }

  /** Trusts these certificates while they are valid; null for the JVM's default trust store. */
  public static X509ExtendedTrustManager trust(@Nullable List<X509Certificate> certificates)
      throws IOException, GeneralSecurityException {
    return trust(certificates, InstantSource.system());
  }

  /** As {@link #trust(List)}, with another clock for the first and the last one of a chain. */
  public static X509ExtendedTrustManager trust(
      @Nullable List<X509Certificate> certificates, InstantSource clock)
      throws IOException, GeneralSecurityException {
    return new CurrentTrust(undatedTrust(certificates), clock);
  }

  static X509ExtendedTrustManager undatedTrust(@Nullable List<X509Certificate> certificates)
      throws IOException, GeneralSecurityException {
    KeyStore store = null;
    if (certificates != null) {
      store = emptyStore();
      for (X509Certificate certificate : certificates) {
        store.setCertificateEntry("ca-" + store.size(), certificate);
      }
    }
    final TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return first(X509ExtendedTrustManager.class, factory.getTrustManagers());
  }

  /** Presents the certificate of these files; see {@link PemFile#keyEntry}. */
  public static X509ExtendedKeyManager key(Path certificate, Path key)
      throws IOException, GeneralSecurityException {
    return key(PemFile.keyEntry(certificate, key));
  }

  /** Presents the certificate of an entry. */
  public static X509ExtendedKeyManager key(PrivateKeyEntry entry)
      throws IOException, GeneralSecurityException {
    final KeyStore store = emptyStore();
    final char[] password = new char[0];
    store.setKeyEntry("client", entry.getPrivateKey(), password, chain(entry));
    final KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, password);
    return first(X509ExtendedKeyManager.class, factory.getKeyManagers());
  }

  /**
   * Returns the certificate of an entry and then its issuers, each after the one that it has
   * signed. Leaves out the other certificates, which the JDK's key stores would refuse. Of several
   * certificates of one issuer, it takes the first that is valid now, or else the first.
   */
  public static X509Certificate[] chain(PrivateKeyEntry entry) {
    final List<X509Certificate> rest =
        Arrays.stream(entry.getCertificateChain())
            .map(X509Certificate.class::cast)
            .distinct()
            .collect(Collectors.toCollection(ArrayList::new));
    final List<X509Certificate> chain = new ArrayList<>();
    final Instant now = InstantSource.system().instant();
    Optional<X509Certificate> next = Optional.of(rest.get(0));
    while (next.isPresent()) {
      final X509Certificate last = next.get();
      chain.add(last);
      rest.remove(last);
      final List<X509Certificate> issuers =
          rest.stream().filter(issuer -> hasSigned(issuer, last)).toList();
      next =
          issuers.stream()
              .filter(issuer -> CurrentTrust.isValid(issuer, now))
              .findFirst()
              .or(() -> issuers.stream().findFirst());
    }
    return chain.toArray(X509Certificate[]::new);
  }

  private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (NoSuchAlgorithmException e) {
      return true; // The other side may know the algorithm.
    } catch (GeneralSecurityException e) {
      return false; // Another authority of the same name.
    }
  }

  /**
   * Verifies the chain of a server and its host name. The JDK refuses every certificate for a name
   * such as {@code etcd_1}, so such names are compared here.
   */
  public static void checkServer(
      X509ExtendedTrustManager trust, X509Certificate[] chain, String authType, SSLEngine engine)
      throws CertificateException {
    final String peer = engine.getPeerHost();
    if (peer == null || !Endpoints.isIrregular(peer)) {
      trust.checkServerTrusted(chain, authType, engine);
      return;
    }
    trust.checkServerTrusted(chain, authType);
    final String host = peer.replaceFirst(":\\d+$", ""); // gRPC leaves the port on such a name.
    final HostNames names = HostNames.of(chain[0]);
    if (!names.matches(host)) {
      throw new CertificateException("certificate is valid for " + names + ", not " + host);
    }
  }

  /** Checks a name such as {@code etcd_1} for an HTTPS connection, after the JDK has refused it. */
  public static boolean isValidForIrregularHost(String host, SSLSession session) {
    try {
      return Endpoints.isIrregular(host)
          && session.getPeerCertificates()[0] instanceof X509Certificate certificate
          && HostNames.of(certificate).matches(host);
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }

  /**
   * The store only passes its entries to a factory, and is never written. A PKCS12 store would
   * derive a key in 10,000 rounds to encrypt a private key, and again to decrypt it.
   */
  private static KeyStore emptyStore() throws IOException, GeneralSecurityException {
    final KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }

  private static <T> T first(Class<T> type, Object[] managers) throws GeneralSecurityException {
    for (Object manager : managers) {
      if (type.isInstance(manager)) {
        return type.cast(manager);
      }
    }
    throw new GeneralSecurityException("the JVM has no " + type.getSimpleName());
  }
}
