package io.cornerstone.server.boot.credentials;

import io.cornerstone.internal.tls.HostNames;
import io.cornerstone.internal.tls.PemFile;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.x509.CertificateAuthority;
import io.cornerstone.server.x509.CertificateTerms;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore.PrivateKeyEntry;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Set;

/**
 * The certificate that a server creates for itself, in {@code cert.pem} and {@code key.pem} of a
 * directory.
 */
record SelfSigned(Path directory) {
  private static final ServerLog log = ServerLog.of(SelfSigned.class);

  Path certificate() {
    return directory.resolve("cert.pem");
  }

  Path key() {
    return directory.resolve("key.pem");
  }

  /** Creates the files, unless there is a certificate that is valid for these hosts. */
  void prepare(List<String> hosts, Instant now, Duration validity)
      throws IOException, GeneralSecurityException {
    if (isUsable(hosts, now)) {
      return;
    }
    final PrivateKeyEntry created =
        CertificateAuthority.selfSigned(
            new SecureRandom(), CertificateTerms.from(now, validity, "", hosts));
    Files.createDirectories(directory, permissions("rwx------"));
    Files.deleteIfExists(key());
    Files.createFile(key(), permissions("rw-------"));
    Files.writeString(key(), Pem.text(created.getPrivateKey()));
    Files.writeString(certificate(), Pem.text(created.getCertificate()));
    log.info("created a self-signed certificate: file={} hosts={}", certificate(), hosts);
  }

  private boolean isUsable(List<String> hosts, Instant now) throws IOException {
    if (!Files.exists(certificate()) || !Files.exists(key())) {
      return false;
    }
    try {
      final X509Certificate found =
          (X509Certificate) PemFile.keyEntry(certificate(), key()).getCertificate();
      final HostNames names = HostNames.of(found);
      return found.getNotAfter().after(Date.from(now)) && hosts.stream().allMatch(names::matches);
    } catch (GeneralSecurityException e) {
      return false; // An interrupted creation.
    }
  }

  /** Returns file permissions as attributes; none if the file system does not support them. */
  private static FileAttribute<?>[] permissions(String text) {
    final Set<String> views = FileSystems.getDefault().supportedFileAttributeViews();
    return views.contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text))
        }
        : new FileAttribute<?>[0];
  }
}
