package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.io.Resources;
import io.cornerstone.server.x509.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Issues the certificates of {@code certificates.txt}. */
final class CertificateTable {
  private final Map<String, Issued> issued = new LinkedHashMap<>();

  private record Issued(CertificateRow row, KeyPair key, X509Certificate certificate) {}

  CertificateTable() throws IOException, GeneralSecurityException {
    KeyPairGenerator keys = KeyPairGenerator.getInstance("EC");
    keys.initialize(256);
    for (String line : Resources.readLines(Resources.getResource("certificates.txt"), UTF_8)) {
      if (!line.isBlank() && !line.startsWith("#")) {
        CertificateRow row = CertificateRow.parse(line);
        issue(row, row.has("twin") ? get(row.value("twin", "")).key() : keys.generateKeyPair());
      }
    }
  }

  private void issue(CertificateRow row, KeyPair key) throws GeneralSecurityException {
    CertificateRow signer = row.isSelfSigned() ? row : get(row.issuer()).row();
    KeyPair signerKey = row.isSelfSigned() ? key : get(row.issuer()).key();
    X509Certificate certificate =
        row.sign(issued.size() + 1, key.getPublic(), signer.subject(), signerKey.getPrivate());
    if (issued.put(row.name(), new Issued(row, key, certificate)) != null) {
      throw new IllegalArgumentException("two rows have the name " + row.name());
    }
  }

  private Issued get(String name) {
    return requireNonNull(issued.get(name), name);
  }

  List<CertificateRow> callers() {
    return issued.values().stream().map(Issued::row).filter(CertificateRow::isCaller).toList();
  }

  /** Returns a caller with this certificate, which trusts the CAs of the members. */
  TlsCaller caller(String name) {
    return new TlsCaller(
        get(name).key().getPrivate(),
        chain(name),
        List.of(get("root").certificate(), get("web-root").certificate()));
  }

  private List<X509Certificate> chain(String name) {
    CertificateRow row = get(name).row();
    List<X509Certificate> chain = new ArrayList<>(List.of(get(name).certificate()));
    if (row.has("sends")) {
      row.values("sends").forEach(other -> chain.add(get(other).certificate()));
    } else if (!row.isSelfSigned() && !get(row.issuer()).row().isSelfSigned()) {
      chain.addAll(chain(row.issuer()));
    }
    return chain;
  }

  /** Writes a key and its chain to one file, as a renewal would. */
  Path writeIdentity(Path file, String name) throws IOException, GeneralSecurityException {
    return replace(file, text(chain(name)) + Pem.text(get(name).key().getPrivate()));
  }

  /** Writes a CA file with all trusted rows. */
  Path writeTrusted(Path file) throws IOException, GeneralSecurityException {
    return writeCertificates(
        file, issued.keySet().stream().filter(name -> get(name).row().has("trusted")).toList());
  }

  Path writeCertificates(Path file, List<String> names)
      throws IOException, GeneralSecurityException {
    return replace(file, text(names.stream().map(name -> get(name).certificate()).toList()));
  }

  private static String text(List<X509Certificate> certificates) throws GeneralSecurityException {
    StringBuilder text = new StringBuilder();
    for (X509Certificate certificate : certificates) {
      text.append(Pem.text(certificate));
    }
    return text.toString();
  }

  private static Path replace(Path file, String text) throws IOException {
    return Files.move(
        Files.writeString(file.resolveSibling("next"), text), file, StandardCopyOption.ATOMIC_MOVE);
  }
}
