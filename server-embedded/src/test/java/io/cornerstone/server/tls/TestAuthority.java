package io.cornerstone.server.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Certificates for tests, and clients that use them. */
public final class TestAuthority {
  private static final char[] PASSWORD = new char[0];

  private final CertificateAuthority authority;

  public TestAuthority() {
    this(Duration.ofDays(1));
  }

  TestAuthority(Duration validity) {
    authority = CertificateAuthority.create(new SecureRandom(), terms("test authority", validity));
  }

  private static CertificateTerms terms(String name, Duration validity, String... hosts) {
    return CertificateTerms.from(Instant.now(), validity, name, List.of(hosts));
  }

  /** Returns a certificate that is valid for a day. */
  public PrivateKeyEntry issue(String name, String... hosts) {
    return authority.issue(terms(name, Duration.ofDays(1), hosts));
  }

  /**
   * @param keyType {@code Ed25519}, {@code RSA}, or the name of a curve
   */
  public PrivateKeyEntry issueWithKey(String keyType, String name, String... hosts)
      throws GeneralSecurityException {
    final boolean isCurve = keyType.startsWith("secp");
    final KeyPairGenerator generator = KeyPairGenerator.getInstance(isCurve ? "EC" : keyType);
    if (isCurve) {
      generator.initialize(new ECGenParameterSpec(keyType));
    }
    return authority.issue(terms(name, Duration.ofDays(1), hosts), generator.generateKeyPair());
  }

  static PrivateKeyEntry selfSigned(Duration validity) {
    return CertificateAuthority.selfSigned(new SecureRandom(), terms("self", validity));
  }

  PrivateKeyEntry issueExpired(String name) {
    return authority.issue(terms(name, Duration.ofSeconds(-60)));
  }

  public X509Certificate certificate() {
    return authority.certificate();
  }

  void writeRevocationList(Path file, PrivateKeyEntry... revoked) {
    final List<X509Certificate> leaves =
        List.of(revoked).stream().map(entry -> (X509Certificate) entry.getCertificate()).toList();
    final Instant now = Instant.now();
    try {
      replace(file, authority.revoke(leaves, now, now.plusSeconds(60)).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  /** Writes a certificate and its key, as a renewal would. */
  public static void write(Path certificate, Path key, PrivateKeyEntry entry) {
    try {
      replace(key, Pem.text(entry.getPrivateKey()).getBytes(US_ASCII));
      replace(certificate, Pem.text(entry.getCertificate()).getBytes(US_ASCII));
    } catch (GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }

  private static void replace(Path file, byte[] content) {
    try {
      final Path fresh = Files.write(file.resolveSibling(file.getFileName() + ".new"), content);
      Files.move(fresh, file, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Sends the certificate even if the server does not trust its issuer. */
  private static final class OneKey extends X509ExtendedKeyManager {
    private final X509ExtendedKeyManager keys;
    private final Runnable onUse;

    OneKey(X509ExtendedKeyManager keys, Runnable onUse) {
      this.keys = keys;
      this.onUse = onUse;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      return new String[] {"own"};
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
      return "own";
    }

    @Override
    public String chooseEngineClientAlias(
        String[] keyTypes, Principal[] issuers, SSLEngine engine) {
      return "own";
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return keys.getCertificateChain(alias);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      onUse.run();
      return keys.getPrivateKey(alias);
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
      throw new UnsupportedOperationException();
    }
  }

  /** Returns a client context that trusts this authority. */
  public SSLContext client(@Nullable PrivateKeyEntry identity) {
    return client(identity, "TLS");
  }

  SSLContext client(@Nullable PrivateKeyEntry identity, String protocol) {
    return client(identity, protocol, () -> {});
  }

  SSLContext client(@Nullable PrivateKeyEntry identity, String protocol, Runnable onKeyUse) {
    try {
      final KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      trusted.setCertificateEntry("ca", certificate());
      final TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      final KeyStore own = KeyStore.getInstance("PKCS12");
      own.load(null, null);
      if (identity != null) {
        own.setKeyEntry("own", identity.getPrivateKey(), PASSWORD, identity.getCertificateChain());
      }
      final KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(own, PASSWORD);
      final SSLContext context = SSLContext.getInstance(protocol);
      final X509ExtendedKeyManager manager = (X509ExtendedKeyManager) keys.getKeyManagers()[0];
      context.init(
          new KeyManager[] {identity == null ? manager : new OneKey(manager, onKeyUse)},
          trust.getTrustManagers(),
          null);
      return context;
    } catch (IOException | GeneralSecurityException e) {
      throw new AssertionError(e);
    }
  }
}
