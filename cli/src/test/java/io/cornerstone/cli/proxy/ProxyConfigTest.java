package io.cornerstone.cli.proxy;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.fail;

import io.cornerstone.client.TlsFiles;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxyConfigTest {
  @Test
  void managersThatTheProxyWouldIgnoreAreRefused() {
    for (TlsFiles tls :
        List.of(
            TlsFiles.DEFAULT.withTrustManager(() -> fail("not needed")),
            TlsFiles.DEFAULT.withKeyManager(() -> fail("not needed")))) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> ProxyConfig.DEFAULT.withMemberTls(tls))
          .withMessageContaining("manager");
    }
  }

  @Test
  void protocolsThatTheProxyWouldIgnoreAreRefused() {
    TlsFiles tls = TlsFiles.DEFAULT.withProtocols(List.of("TLSv1.3"));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> ProxyConfig.DEFAULT.withMemberTls(tls))
        .withMessageContaining("protocols");
  }
}
