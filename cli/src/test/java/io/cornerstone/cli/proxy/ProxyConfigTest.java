package io.cornerstone.cli.proxy;

import static org.assertj.core.api.Assertions.assertThat;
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

  @Test
  void aUrlToListenOnKeepsOnlyItsSchemeHostAndPort() {
    assertThat(ProxyConfig.listenUrl("http://root:hush@[::1]:1")).hasToString("http://[::1]:1");
    assertThat(ProxyConfig.listenUrl("http://a:1?hush@b:2")).hasToString("http://a:1");
    assertThat(ProxyConfig.listenUrl("https://a:1#hush@b:2")).hasToString("https://a:1");
  }
}
