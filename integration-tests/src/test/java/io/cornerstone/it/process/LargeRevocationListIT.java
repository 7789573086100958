package io.cornerstone.it.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.internal.tls.Der;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import io.cornerstone.testkit.cluster.ServerBinary;
import io.cornerstone.testkit.cluster.process.ServerProcess;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member whose heap has room for one parsed revocation list, but not for two. */
@Tag("long")
class LargeRevocationListIT {
  private static final int ENTRIES = 100_000;

  private final Instant now = Instant.now();
  private final CertificateAuthority authority =
      CertificateAuthority.create(new SecureRandom(), terms("authority"));

  @TempDir Path files;

  @Test
  void callersAreServedAndRevokedOnesAreRefusedAfterEachRenewal() throws Exception {
    PrivateKeyEntry anna = authority.issue(terms("anna"));
    PrivateKeyEntry bert = authority.issue(terms("bert"));
    revoke();
    try (ServerProcess member = start()) {
      assertThat(caller(anna).isAdmittedAsClient(member)).isTrue();

      for (List<PrivateKeyEntry> pair : List.of(List.of(anna, bert), List.of(bert, anna))) {
        revoke(pair.get(0));

        // The first handshake waits for the list, and can time out on a slow machine.
        Until.holds(
            "a caller that is not revoked",
            ServerProcess.PATIENCE,
            () -> !member.isAlive() || caller(pair.get(1)).isAdmittedAsClient(member),
            member::output);
        assertThat(member.isAlive()).as(member::output).isTrue();
        assertThat(caller(pair.get(0)).isAdmittedAsClient(member)).isFalse();
        assertThat(caller(pair.get(1)).isAdmittedAsClient(member)).isTrue();
      }
    }
  }

  private ServerProcess start() throws Exception {
    PrivateKeyEntry own = authority.issue(terms("member"));
    Path identity =
        Files.writeString(
            files.resolve("own"), Pem.text(own.getCertificate()) + Pem.text(own.getPrivateKey()));
    Path trusted = Files.writeString(files.resolve("ca"), Pem.text(authority.certificate()));
    List<String> flags = new ArrayList<>(List.of(Target.QUICK));
    for (String port : List.of("--", "--peer-")) {
      flags.add(port + "cert-file=" + identity);
      flags.add(port + "key-file=" + identity);
      flags.add(port + "trusted-ca-file=" + trusted);
    }
    flags.add("--client-crl-file=" + files.resolve("list"));
    String heap = "-Xmx128m -Xms80m -Xmn48m -XX:SurvivorRatio=3"; // The launcher's generations.
    List<String> command =
        new ArrayList<>(
            List.of("/usr/bin/env", "_JAVA_OPTIONS=" + heap + " -XX:+ExitOnOutOfMemoryError"));
    command.addAll(Target.checkoutJar().command());
    return ServerProcess.start(
        new ServerBinary("small heap", command).withTls(), flags.toArray(String[]::new));
  }

  /** Replaces the list. Its signature is blank, since a member trusts its own file. */
  private void revoke(PrivateKeyEntry... callers) throws IOException {
    byte[] superseded =
        Der.sequence(
            Der.sequence(Der.oid("2.5.29.21"), Der.octets(Der.value(0x0a, new byte[] {4}))));
    byte[] time = Der.time(now);
    byte[][] entries =
        Stream.concat(
                IntStream.range(0, ENTRIES).mapToObj(i -> BigInteger.valueOf(i).setBit(150)),
                Stream.of(callers).map(caller -> certificate(caller).getSerialNumber()))
            .map(serial -> Der.sequence(Der.integer(serial), time, superseded))
            .toArray(byte[][]::new);
    byte[] algorithm = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));
    byte[] issuer = authority.certificate().getSubjectX500Principal().getEncoded();
    byte[] body = Der.sequence(Der.integer(1), algorithm, issuer, time, Der.sequence(entries));
    byte[] list = Der.sequence(body, algorithm, Der.bits(new byte[64]));
    // PEM needs more heap than DER.
    String text =
        "-----BEGIN X509 CRL-----\n%s\n-----END X509 CRL-----\n"
            .formatted(Base64.getMimeEncoder().encodeToString(list));
    Path fresh = Files.writeString(files.resolve("new"), text);
    Files.move(fresh, files.resolve("list"), StandardCopyOption.ATOMIC_MOVE);
  }

  private TlsCaller caller(PrivateKeyEntry entry) {
    return new TlsCaller(
        entry.getPrivateKey(), List.of(certificate(entry)), List.of(authority.certificate()));
  }

  private static X509Certificate certificate(PrivateKeyEntry entry) {
    return (X509Certificate) entry.getCertificate();
  }

  private CertificateTerms terms(String name) {
    return CertificateTerms.from(now, Duration.ofDays(1), name, List.of("127.0.0.1"));
  }
}
