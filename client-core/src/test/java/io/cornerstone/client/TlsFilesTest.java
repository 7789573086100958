package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class TlsFilesTest {
  private static final String CIPHER = "TLS_AES_256_GCM_SHA384";

  @Test
  void keepsProtocolsAndCiphersWhenCertificatesChange() {
    Path file = Path.of("a.pem");
    TlsFiles restricted =
        TlsFiles.DEFAULT.withProtocols(List.of("TLSv1.3", "TLSv9")).withCiphers(List.of(CIPHER));

    for (TlsFiles files :
        List.of(
            restricted.withTrustedCa(file).withCertificate(file, file),
            restricted.withSharedSecret("sixteen characters"))) {
      assertThat(files.protocols()).containsExactly("TLSv1.3");
      assertThat(files.ciphers()).containsExactly(CIPHER);
    }
    assertThat(restricted).isNotEqualTo(TlsFiles.DEFAULT);
    assertThat(restricted.withProtocols(List.of()).withCiphers(List.of()))
        .isEqualTo(TlsFiles.DEFAULT);
  }

  @Test
  void refusesNamesThatLeaveNothingToOffer() {
    assertThatThrownBy(() -> TlsFiles.DEFAULT.withProtocols(List.of("1.3")))
        .hasMessageContainingAll("[1.3]", "TLSv1.3");
    assertThatThrownBy(() -> TlsFiles.DEFAULT.withCiphers(List.of("AES")))
        .hasMessageContaining(CIPHER);
  }
}
