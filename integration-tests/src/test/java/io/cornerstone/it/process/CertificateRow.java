package io.cornerstone.it.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Splitter;
import com.google.common.net.InetAddresses;
import io.cornerstone.internal.tls.Der;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import javax.security.auth.x500.X500Principal;

/** A row of {@code certificates.txt}, which explains the columns. */
record CertificateRow(String kind, String name, String issuer, List<String> options) {
  private static final Map<String, String> USAGES =
      Map.of("server", "1.3.6.1.5.5.7.3.1", "client", "1.3.6.1.5.5.7.3.2", "any", "2.5.29.37.0");

  static CertificateRow parse(String line) {
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(line);
    return new CertificateRow(
        words.get(0), words.get(1), words.get(2), words.subList(3, words.size()));
  }

  boolean isCaller() {
    return !kind.equals("ca");
  }

  boolean isSelfSigned() {
    return issuer.equals("-");
  }

  boolean has(String option) {
    return options.contains(option) || !values(option).isEmpty();
  }

  List<String> values(String option) {
    return options.stream()
        .filter(word -> word.startsWith(option + "="))
        .flatMap(word -> Splitter.on(',').splitToStream(word.substring(option.length() + 1)))
        .toList();
  }

  String value(String option, String otherwise) {
    return values(option).stream().findFirst().orElse(otherwise);
  }

  X500Principal subject() {
    String email = has("email") ? ",EMAILADDRESS=" + value("email", "") : "";
    return new X500Principal("CN=" + value("cn", value("twin", name)) + email);
  }

  X509Certificate sign(int serial, PublicKey key, X500Principal signer, PrivateKey signerKey)
      throws GeneralSecurityException {
    byte[] algorithm =
        Der.sequence(Der.oid(has("sha1") ? "1.2.840.10045.4.1" : "1.2.840.10045.4.3.2"));
    Instant now = Instant.now();
    Instant end = now.plus(Duration.ofDays(Integer.parseInt(value("days", "2"))));
    byte[] body =
        Der.sequence(
            has("v1") ? new byte[0] : Der.tagged(0, Der.integer(2)),
            Der.integer(serial),
            algorithm,
            signer.getEncoded(),
            Der.sequence(Der.time(now.minus(Duration.ofDays(2))), Der.time(end)),
            subject().getEncoded(),
            key.getEncoded(),
            has("v1") ? new byte[0] : Der.tagged(3, Der.sequence(extensions())));
    Signature signature = Signature.getInstance(has("sha1") ? "SHA1withECDSA" : "SHA256withECDSA");
    signature.initSign(signerKey);
    signature.update(body);
    byte[] signed = Der.sequence(body, algorithm, Der.bits(signature.sign()));
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }

  private byte[][] extensions() {
    List<byte[]> all = new ArrayList<>();
    byte[] length =
        has("pathlen") ? Der.integer(Integer.parseInt(value("pathlen", ""))) : new byte[0];
    all.add(
        extension(
            "2.5.29.19",
            isCaller() && !has("pathlen") ? Der.sequence() : Der.sequence(Der.isTrue(), length)));
    if (!isCaller()) {
      all.add(extension("2.5.29.15", Der.namedBits(has("only-crls") ? 0x02 : 0x06)));
    }
    if (has("usage")) {
      all.add(extension("2.5.29.37", list(Der.SEQUENCE, "usage", CertificateRow::usage)));
    }
    if (has("names")) {
      all.add(extension("2.5.29.17", list(Der.SEQUENCE, "names", CertificateRow::generalName)));
    }
    if (has("permits") || has("excludes")) {
      Function<String, byte[]> subtree = text -> Der.sequence(generalName(text));
      all.add(
          extension(
              "2.5.29.30",
              Der.sequence(list(0xa0, "permits", subtree), list(0xa1, "excludes", subtree))));
    }
    return all.toArray(byte[][]::new);
  }

  private byte[] list(int tag, String option, Function<String, byte[]> encoder) {
    return has(option)
        ? Der.value(tag, values(option).stream().map(encoder).toArray(byte[][]::new))
        : new byte[0];
  }

  private static byte[] extension(String oid, byte[] value) {
    return Der.sequence(Der.oid(oid), Der.isTrue(), Der.octets(value));
  }

  private static byte[] usage(String name) {
    return Der.oid(Objects.requireNonNull(USAGES.get(name), name));
  }

  private static byte[] generalName(String text) {
    String[] parts = text.split(":", 2);
    return switch (parts[0]) {
      case "email" -> Der.value(0x81, parts[1].getBytes(US_ASCII));
      case "DNS" -> Der.value(0x82, parts[1].getBytes(US_ASCII));
      case "URI" -> Der.value(0x86, parts[1].getBytes(US_ASCII));
      case "IP" ->
          Der.value(
              0x87,
              Splitter.on('/')
                  .splitToStream(parts[1])
                  .map(part -> InetAddresses.forString(part).getAddress())
                  .toArray(byte[][]::new));
      default -> throw new IllegalArgumentException("unknown kind of name: " + text);
    };
  }
}
