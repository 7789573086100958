package io.cornerstone.internal.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.ClientConfig;
import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @ValueSource(strings = {" ", ";", " ; ", "\t", ", "})
  void spacesAndSemicolonsSeparateEndpoints(String separator) {
    List<String> endpoints = List.of("a:1", "https://b_1.test:2/", "[::1]:3", "http://d:4");
    assertThat(Endpoints.split(String.join(separator, endpoints) + separator)).isEqualTo(endpoints);
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://anna:1;b:2;c@d:3", "unix:///a:1 b:2", "a:1 anna:secret", "a b:1"})
  void otherSpacesAndSemicolonsStayInTheirEndpoint(String text) {
    assertThat(Endpoints.split(text)).containsExactly(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "a;b", "http://a:1 http://b", "dns:///a dns:///b"})
  void aListThatCannotBeSplitIsRefusedWithTheRemedy(String text) {
    assertThatThrownBy(() -> ClientConfig.DEFAULT.withEndpoints(List.of(text)))
        .hasMessageContaining("separate endpoints with commas");
  }

  @Test
  void onlyTheSchemeIsConvertedToLowerCase() {
    assertThat(Endpoints.split(" 'HTTPS://A:1' ,\u00A0UNIX:///Run/E\r\n"))
        .containsExactly("https://A:1", "unix:///Run/E");
  }
}
