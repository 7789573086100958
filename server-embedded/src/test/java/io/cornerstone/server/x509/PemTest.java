package io.cornerstone.server.x509;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.internal.tls.Der;
import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.internal.tls.TlsManagers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemTest {
  private static final byte[] SERVER_AUTH = Der.oid("1.3.6.1.5.5.7.3.1");
  private static final byte[] CLIENT_AUTH = Der.oid("1.3.6.1.5.5.7.3.2");
  private static final byte[] EMAIL = Der.oid("1.3.6.1.5.5.7.3.4");

  private final PrivateKeyEntry entry = selfSigned();
  @TempDir private Path directory;

  private static PrivateKeyEntry selfSigned() {
    return CertificateAuthority.selfSigned(
        new SecureRandom(),
        CertificateTerms.from(Instant.now(), Duration.ofDays(1), "a", List.of()));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private static String block(String type, byte[] content) {
    return "-----BEGIN %s-----\r\n%s\r\n-----END %s-----\r\n"
        .formatted(type, Base64.getMimeEncoder().encodeToString(content), type);
  }

  /** Returns the part of a PKCS #8 key that depends on its algorithm. */
  private static byte[] inner(PrivateKey key) {
    ByteBuffer parts = ByteBuffer.wrap(Der.read(ByteBuffer.wrap(key.getEncoded())).content());
    Der.Element version = Der.read(parts);
    Der.Element algorithm = Der.read(parts);
    assertThat(List.of(version.tag(), algorithm.tag())).containsExactly(0x02, Der.SEQUENCE);
    return Der.read(parts).content();
  }

  @Test
  void readsWhatItWrites() throws Exception {
    Path certificate =
        write("cert", "a comment\n" + Pem.text(entry.getCertificate(), entry.getCertificate()));
    Path key = write("key", Pem.text(entry.getPrivateKey()));

    PrivateKeyEntry read = PemFile.keyEntry(certificate, key);

    assertThat(read.getPrivateKey()).isEqualTo(entry.getPrivateKey());
    assertThat(read.getCertificateChain()).hasSize(2).containsOnly(entry.getCertificate());
  }

  @Test
  void readsKeysOfTheOldFormats() throws Exception {
    Path certificate = write("cert", Pem.text(entry.getCertificate()));
    ByteBuffer parts =
        ByteBuffer.wrap(Der.read(ByteBuffer.wrap(inner(entry.getPrivateKey()))).content());
    byte[] sec1 =
        Der.sequence(
            Der.read(parts).whole(),
            Der.read(parts).whole(),
            Der.tagged(0, Der.oid("1.2.840.10045.3.1.7")));
    Path ec = write("ec", block("EC PARAMETERS", new byte[3]) + block("EC PRIVATE KEY", sec1));

    assertThat(PemFile.keyEntry(certificate, ec).getPrivateKey())
        .isInstanceOfSatisfying(
            ECPrivateKey.class,
            key -> assertThat(key.getS()).isEqualTo(((ECPrivateKey) entry.getPrivateKey()).getS()));

    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    PrivateKey rsa = generator.generateKeyPair().getPrivate();
    Path pkcs1 = write("rsa", block("RSA PRIVATE KEY", inner(rsa)));
    assertThatThrownBy(() -> PemFile.keyEntry(certificate, pkcs1)) // It is read, but another one.
        .hasMessage("the key in " + pkcs1 + " does not match the certificate in " + certificate);
  }

  @Test
  void errorsNameTheFileAndNeverContainAKey() throws Exception {
    String keyText = Pem.text(entry.getPrivateKey());
    Path certificate = write("cert", Pem.text(entry.getCertificate()));
    String secret = keyText.lines().skip(1).findFirst().orElseThrow().substring(0, 20);
    List<Path> keys =
        List.of(
            write("empty", ""),
            write("other", Pem.text(selfSigned().getPrivateKey())),
            write("cut", keyText.replaceFirst("\n.{30}", "\n")),
            write("wrong", keyText.replaceFirst("\n..", "\n=%")),
            write("password", block("ENCRYPTED PRIVATE KEY", entry.getPrivateKey().getEncoded())));
    for (Path key : keys) {
      assertThatThrownBy(() -> PemFile.keyEntry(certificate, key))
          .isInstanceOf(GeneralSecurityException.class)
          .hasMessageContaining(key.toString())
          .satisfies(e -> assertThat(stackTrace(e)).doesNotContain(secret));
    }
    assertThatThrownBy(() -> PemFile.certificates(keys.get(1)))
        .hasMessage("no certificate in " + keys.get(1));
  }

  @Test
  void readsFilesAsEditorsSaveThem() throws Exception {
    String both = Pem.text(entry.getCertificate()) + Pem.text(entry.getPrivateKey());
    for (byte[] bytes :
        List.of(
            ("\uFEFF" + both).getBytes(StandardCharsets.UTF_8),
            ("\uFEFF" + both.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_8),
            ("# für alle\n" + both.indent(4)).getBytes(StandardCharsets.ISO_8859_1),
            both.replace("\n", "\\n").getBytes(StandardCharsets.UTF_8))) {
      Path file = Files.write(directory.resolve("both"), bytes);
      assertThat(PemFile.keyEntry(file, file).getCertificateChain())
          .containsExactly(entry.getCertificate());
    }
  }

  @Test
  void refusesUtf16WithTheRemedy() throws Exception {
    String both = Pem.text(entry.getCertificate()) + Pem.text(entry.getPrivateKey());
    Path file = Files.writeString(directory.resolve("both"), both, StandardCharsets.UTF_16);
    String remedy = file + ": save it as UTF-8";
    assertThatThrownBy(() -> PemFile.certificates(file)).hasMessageEndingWith(remedy);
    assertThatThrownBy(() -> PemFile.privateKey(file)).hasMessageEndingWith(remedy);
  }

  @Test
  void aCommentHidesABlockAfterAMarkAndBeforeAnySpace() throws Exception {
    String block = Pem.text(entry.getCertificate());
    for (String comment : List.of("\uFEFF# ", "#\u00A0", "#\u3000")) {
      Path file = Files.writeString(directory.resolve("ca"), comment + block + block);
      assertThat(PemFile.certificates(file)).hasSize(1);
    }
  }

  @Test
  void readsCertificatesInDerAndPkcs7() throws Exception {
    byte[] pkcs7 =
        CertificateFactory.getInstance("X.509")
            .generateCertPath(List.of(entry.getCertificate()))
            .getEncoded("PKCS7");
    for (Path file :
        List.of(
            Files.write(directory.resolve("der"), entry.getCertificate().getEncoded()),
            Files.write(directory.resolve("p7b"), pkcs7),
            write("p7c", block("PKCS7", pkcs7)))) {
      assertThat(PemFile.certificates(file)).singleElement().isEqualTo(entry.getCertificate());
    }
  }

  /** Returns the block that {@code openssl x509 -trustout} writes. */
  private String trusted(byte[]... settings) throws Exception {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.writeBytes(entry.getCertificate().getEncoded());
    if (settings.length > 0) {
      content.writeBytes(Der.sequence(settings));
    }
    return block("TRUSTED CERTIFICATE", content.toByteArray());
  }

  @Test
  void readsATrustedCertificateAloneAndAmongOthers() throws Exception {
    String other = Pem.text(selfSigned().getCertificate());
    for (String text :
        List.of(
            trusted(),
            trusted(Der.text("alias")),
            trusted(Der.sequence(SERVER_AUTH), Der.tagged(0, EMAIL)))) {
      Path alone = write("alone", text);
      assertThat(PemFile.certificates(alone)).singleElement().isEqualTo(entry.getCertificate());
      assertThat(PemFile.publicKey(alone)).isEqualTo(entry.getCertificate().getPublicKey());
      assertThat(PemFile.certificates(write("mixed", other + text))).hasSize(2);
    }
  }

  @Test
  void aTrustedCertificateThatIsNotForTlsIsLeftOut() throws Exception {
    String other = Pem.text(selfSigned().getCertificate());
    for (String text :
        List.of(
            trusted(Der.tagged(0, SERVER_AUTH)),
            trusted(Der.sequence(EMAIL)),
            trusted(Der.sequence(CLIENT_AUTH), Der.tagged(0, SERVER_AUTH)),
            trusted(Der.sequence(SERVER_AUTH), Der.tagged(0, CLIENT_AUTH)))) {
      List<String> warnings = new ArrayList<>();
      assertThat(PemFile.certificates(write("mixed", other + text), warnings::add)).hasSize(1);
      assertThat(warnings).singleElement().asString().contains("exclude TLS");
      assertThatThrownBy(() -> PemFile.certificates(write("alone", text)))
          .hasMessageContaining("exclude TLS");
    }
  }

  @Test
  void aCertificateThatIsCommentedOutIsNotRead() throws Exception {
    String old = Pem.text(selfSigned().getCertificate()).replaceAll("(?m)^", "# ");
    assertThat(PemFile.certificates(write("ca", old + Pem.text(entry.getCertificate()))))
        .singleElement()
        .isEqualTo(entry.getCertificate());
  }

  @Test
  void aClientRefusesABundleWithATruncatedBlock() throws Exception {
    String whole = Pem.text(entry.getCertificate());
    String cut = whole.substring(0, 150) + "\n";
    for (String text : List.of(whole + cut, cut + whole)) {
      Path file = write("ca", text);
      if (jdkReads(file)) { // The client accepts what the JDK accepts.
        assertThat(TlsManagers.trustFile(file).getAcceptedIssuers()).hasSize(1);
      } else {
        assertThatThrownBy(() -> TlsManagers.trustFile(file))
            .hasMessageContainingAll(file.toString(), "incomplete");
      }
    }
  }

  private static boolean jdkReads(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return !CertificateFactory.getInstance("X.509").generateCertificates(in).isEmpty();
    } catch (CertificateException e) {
      return false;
    }
  }

  @Test
  void aServerWarnsOfATruncatedBlock() throws Exception {
    String whole = Pem.text(entry.getCertificate());
    List<String> warnings = new ArrayList<>();
    PemFile.certificates(write("ca", whole + whole), warnings::add);
    assertThat(warnings).isEmpty();
    for (String cut : List.of(whole.substring(0, 150), whole.substring(150))) {
      Path file = write("ca", whole + cut);
      assertThat(PemFile.certificates(file, warnings::add)).hasSize(1);
      assertThat(warnings).singleElement().asString().contains(file.toString());
      warnings.clear();
    }
  }

  @Test
  void readsARevocationListWithAMark() throws Exception {
    String text = Files.readString(Path.of(getClass().getResource("/keys/p256.crl.pem").toURI()));
    assertThat(PemFile.revocationLists(write("marked", "\uFEFF" + text)))
        .isEqualTo(PemFile.revocationLists(write("plain", text)));
  }

  @Test
  void aRevocationListThatIsCutOffMakesItsFileUnusable() throws Exception {
    String whole = Files.readString(Path.of(getClass().getResource("/keys/p256.crl.pem").toURI()));
    assertThat(PemFile.revocationLists(write("crl", whole + whole + "# the end"))).hasSize(2);
    for (int kept : List.of(1, 9, 12, 100, whole.stripTrailing().length() - 1)) {
      Path file = write("crl", whole + whole.substring(0, kept));
      assertThatThrownBy(() -> PemFile.revocationLists(file))
          .isInstanceOf(GeneralSecurityException.class)
          .hasMessageContainingAll(file.toString(), "incomplete");
    }
  }

  private static String stackTrace(Throwable failure) {
    StringWriter text = new StringWriter();
    failure.printStackTrace(new PrintWriter(text));
    return text.toString();
  }
}
