package io.cornerstone.internal.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndpointsTest {
  @ParameterizedTest
  @CsvSource({
    "http://etcd_1:2379, etcd_1, 2379",
    "https://_a.b_c.test:1/path, _a.b_c.test, 1",
    "http://etcd.1:2, etcd.1, 2",
    "http://etcd_1, etcd_1, -1",
    "http://[::1]:3, [::1], 3",
    "http://999.1.1.1:1, , -1",
    "http://a..b:1, , -1",
    "http://a_b:x, , -1",
    "unix:///a, , -1"
  })
  void findsHostAndPort(URI url, @Nullable String host, int port) {
    assertThat(Endpoints.host(url)).isEqualTo(host);
    assertThat(Endpoints.port(url)).isEqualTo(port);
  }

  @Test
  void onlyTheSchemeIsConvertedToLowerCase() {
    assertThat(Endpoints.split(" 'HTTPS://A:1' ,\u00A0UNIX:///Run/E\r\n"))
        .containsExactly("https://A:1", "unix:///Run/E");
  }
}
