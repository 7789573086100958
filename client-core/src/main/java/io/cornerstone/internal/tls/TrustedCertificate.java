package io.cornerstone.internal.tls;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * The content of OpenSSL's PEM block {@code TRUSTED CERTIFICATE}: a certificate, optionally
 * followed by lists of trusted and rejected uses. Despite its name, the block also serves to
 * distrust an authority.
 *
 * @param encoded the certificate alone
 * @param allowsTls whether the lists allow the authentication of servers or of clients, and reject
 *     neither
 */
@SuppressWarnings("ArrayRecordComponent")
record TrustedCertificate(byte[] encoded, boolean allowsTls) {
  static final String LABEL = "TRUSTED CERTIFICATE";

  private static final int REJECTED_USES = 0xa0;
  private static final ByteBuffer ANY_USE = use("2.5.29.37.0");
  private static final Set<ByteBuffer> TLS_USES =
      Set.of(ANY_USE, use("1.3.6.1.5.5.7.3.1"), use("1.3.6.1.5.5.7.3.2"));

  private static ByteBuffer use(String oid) {
    return ByteBuffer.wrap(Der.oid(oid));
  }

  /**
   * Parses the content of a block.
   *
   * @throws IllegalArgumentException if it is malformed
   */
  static TrustedCertificate parse(byte[] content) {
    final ByteBuffer in = ByteBuffer.wrap(content);
    final byte[] certificate = Der.read(in).whole();
    return new TrustedCertificate(certificate, !in.hasRemaining() || allowsTls(Der.read(in)));
  }

  private static boolean allowsTls(Der.Element settings) {
    final Set<ByteBuffer> trusted = new HashSet<>();
    final Set<ByteBuffer> rejected = new HashSet<>();
    final ByteBuffer in = ByteBuffer.wrap(settings.content());
    while (in.hasRemaining()) {
      final Der.Element field = Der.read(in);
      if (field.tag() == Der.SEQUENCE || field.tag() == REJECTED_USES) {
        final ByteBuffer uses = ByteBuffer.wrap(field.content());
        while (uses.hasRemaining()) {
          (field.tag() == Der.SEQUENCE ? trusted : rejected)
              .add(ByteBuffer.wrap(Der.read(uses).whole()));
        }
      }
    }
    // A certificate that is read serves both uses, so the rejection of one excludes it.
    return Collections.disjoint(rejected, TLS_USES)
        && (trusted.isEmpty() || !Collections.disjoint(trusted, TLS_USES));
  }
}
