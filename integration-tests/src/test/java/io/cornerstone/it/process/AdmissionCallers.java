package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.Security;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLParameters;

/** The callers and the files that {@code admission.txt} names and explains. */
final class AdmissionCallers {
  /** The cipher suites by their short names. */
  static final Map<String, String> SUITES =
      Map.of(
          "ecdsa", "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
          "ecdhe", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
          "ecdhe256", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
          "static-rsa", "TLS_RSA_WITH_AES_128_GCM_SHA256");

  private static final Duration VALIDITY = Duration.ofDays(1);

  static {
    // The JDK offers no static RSA by default. Only the run of all rows has a JVM of its own.
    if (Boolean.getBoolean("cornerstone.admission.all")) {
      String disabled = "jdk.tls.disabledAlgorithms";
      Security.setProperty(disabled, Security.getProperty(disabled).replace("TLS_RSA_*,", ""));
    }
  }

  private final Map<String, Caller> callers = new HashMap<>();
  private final Path files;

  private record Caller(TlsCaller tls, Consumer<SSLParameters> offer) {}

  /** Issues the certificates, and writes those of the member into this directory. */
  AdmissionCallers(Path files) throws IOException, GeneralSecurityException {
    this.files = files;
    CertificateAuthority ca = CertificateAuthority.create(new SecureRandom(), terms("ca"));
    CertificateAuthority foreign = CertificateAuthority.create(new SecureRandom(), terms("far"));
    PrivateKeyEntry revoked = ca.issue(local("right"));
    TlsCaller right = caller(ca.issue(local("right")));

    add("none", TlsCaller.anonymous());
    add("right", right);
    add("other", caller(ca.issue(local("other"))));
    add("foreign", caller(foreign.issue(local("right"))));
    add("revoked", caller(revoked));
    add("elsewhere", caller(ca.issue(terms("right", "127.0.0.2"))));
    callers.put("tls12", new Caller(right, version("TLSv1.2")));
    callers.put("tls13", new Caller(right, version("TLSv1.3")));
    SUITES.forEach((name, suite) -> callers.put(name, new Caller(right, suite(suite))));

    writeIdentity("member", ca.issue(local("member")));
    writeIdentity("rsa", ca.issue(local("member"), rsaKeys().generateKeyPair()));
    Files.writeString(files.resolve("ca.pem"), Pem.text(ca.certificate()));
    Files.writeString(files.resolve("foreign-ca.pem"), Pem.text(foreign.certificate()));
    Files.writeString(files.resolve("empty.pem"), "");
    Instant now = Instant.now();
    writeRevocations(ca.revoke(chain(revoked), now, now.plus(VALIDITY)).getEncoded());
  }

  /** Calls a port, given by its name in the table and its number. */
  boolean isAdmitted(String name, String port, int number) {
    if (name.equals("plain")) {
      return isAdmittedWithoutTls(port, number);
    }
    boolean hasGrpc = port.equals("client") || port.equals("peer");
    Caller caller = requireNonNull(callers.get(name), name);
    Consumer<SSLParameters> protocol =
        offer -> offer.setApplicationProtocols(hasGrpc ? new String[] {"h2"} : new String[0]);
    return caller.tls.isAdmitted(number, caller.offer.andThen(protocol));
  }

  private void add(String name, TlsCaller tls) {
    callers.put(name, new Caller(tls, offer -> {}));
  }

  private static Consumer<SSLParameters> version(String version) {
    return offer -> offer.setProtocols(new String[] {version});
  }

  private static Consumer<SSLParameters> suite(String suite) {
    return version("TLSv1.2").andThen(offer -> offer.setCipherSuites(new String[] {suite}));
  }

  /** Accepts any member, so that only the member can refuse the connection. */
  private static TlsCaller caller(PrivateKeyEntry entry) {
    return new TlsCaller(entry.getPrivateKey(), chain(entry), List.of());
  }

  private static List<X509Certificate> chain(PrivateKeyEntry entry) {
    return List.of((X509Certificate) entry.getCertificate());
  }

  /** The address in the certificate spares the peer port a look-up in DNS. */
  private static CertificateTerms local(String name) {
    return terms(name, "127.0.0.1", name + ".test");
  }

  private static CertificateTerms terms(String name, String... hosts) {
    return CertificateTerms.from(Instant.now(), VALIDITY, name, List.of(hosts));
  }

  private static KeyPairGenerator rsaKeys() throws GeneralSecurityException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("RSA");
    keys.initialize(2048);
    return keys;
  }

  private void writeIdentity(String name, PrivateKeyEntry entry)
      throws IOException, GeneralSecurityException {
    Files.writeString(files.resolve(name + ".pem"), Pem.text(entry.getCertificate()));
    Files.writeString(files.resolve(name + ".key"), Pem.text(entry.getPrivateKey()));
  }

  private void writeRevocations(byte[] der) throws IOException {
    Files.write(files.resolve("crl.der"), der);
    Files.write(
        files.resolve("crl.pem"),
        List.of(
            "-----BEGIN X509 CRL-----",
            Base64.getMimeEncoder().encodeToString(der),
            "-----END X509 CRL-----"));
  }

  /** Our peer port has only HTTP/2, and etcd's only HTTP/1.1, so both answers count there. */
  private static boolean isAdmittedWithoutTls(String port, int number) {
    return port.equals("peer")
        ? answer(number, TlsCaller.PREFACE).matches("(?s)(HTTP/1.1 |\\x00).*")
        : answer(number, TlsCaller.REQUEST).matches("HTTP/1.1 (200|404)");
  }

  /** Returns the first bytes of the answer; fewer if the member closes the connection. */
  private static String answer(int port, String request) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(30_000);
      try {
        socket.getOutputStream().write(request.getBytes(US_ASCII));
        return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
      } catch (SocketException reset) {
        return "";
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
