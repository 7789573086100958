package io.cornerstone.client.internal.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers whether the certificate of the last handshake had expired. A server often refuses one
 * without a reason. Thread-safe.
 */
public final class OwnCertificate {
  private volatile Optional<Instant> expiredAt = Optional.empty();

  /** When that certificate or one of its issuers expired; empty if all were valid. */
  public Optional<Instant> expiredAt() {
    return expiredAt;
  }

  /** Uses the system's clock, as TLS does. */
  void presented(X509Certificate @Nullable [] chain) {
    expiredAt =
        Stream.ofNullable(chain)
            .flatMap(Stream::of)
            .map(certificate -> certificate.getNotAfter().toInstant())
            .min(Comparator.naturalOrder())
            .filter(Instant.now()::isAfter);
  }
}
