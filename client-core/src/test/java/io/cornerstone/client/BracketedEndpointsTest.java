package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.internal.address.EndpointSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists of endpoints as {@link List#toString} or JSON prints them. */
class BracketedEndpointsTest {
  private static final String HINT = "remove the brackets";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[a:2379]",
        "[10.0.0.1]",
        "[10.0.0.1:2379]",
        "[a:2379, anna:secret@b:2379]",
        "[10.0.0.1:2379, 10.0.0.2:2379]",
        "[http://a:2379]",
        "[https://a:2379, https://b:2379]",
        "[\"a:2379\",\"b:2379\"]",
        "[[::1]:2379, [::2]:2379]",
        "[unix:///run/etcd.sock]",
        "[dns:///etcd]",
        "[https://anna:secret@a:2379]",
        "[]"
      })
  void everySourceGivesTheHint(String list) throws IOException {
    for (ThrowingCallable source : sources(list)) {
      assertThatThrownBy(source)
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(HINT)
          .message()
          .doesNotContain("IPv6", "secret");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[::1]",
        "http://[fe80::1]",
        "[::1]:99999",
        "[2001:db8::1:2379",
        "a",
        "http://[10.0.0.1]",
        "[10.0.0.1]:99999"
      })
  void otherMistakesDoNotGetIt(String endpoint) throws IOException {
    for (ThrowingCallable source : sources(endpoint)) {
      assertThatThrownBy(source)
          .hasMessageContaining("malformed endpoint")
          .hasMessageNotContaining(HINT);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "https://[127.0.0.1]:2379, https://127.0.0.1:2379",
    "[10.0.0.1]:1, http://10.0.0.1:1",
    "HTTP://anna:secret@[10.0.0.1]:1/, http://10.0.0.1:1",
    "dns://[10.0.0.1]:53/a:1, dns://10.0.0.1:53/a:1"
  })
  void anIpv4AddressMayHaveBrackets(String endpoint, String expected) {
    ClientConfig config = ClientConfig.fromProperties(Map.of("endpoints", "[::1]:1," + endpoint));
    assertThat(EndpointSpec.parse(config.endpoints().get(1))).hasToString(expected);
  }

  @Test
  void theBracketsOfIpv6AndOfYamlStayValid() throws IOException {
    Path file =
        Files.writeString(directory.resolve("a.yml"), "endpoints: ['[::1]:1', 'unix:///a%5D']");
    assertThat(ClientConfig.fromFile(file).endpoints()).containsExactly("[::1]:1", "unix:///a%5D");
  }

  private List<ThrowingCallable> sources(String text) throws IOException {
    Path properties = Files.writeString(directory.resolve("a.properties"), "endpoints=" + text);
    Path yaml = Files.writeString(directory.resolve("a.yml"), "endpoints: '" + text + "'");
    return List.of(
        () -> Client.connect(text).close(),
        () -> ClientConfig.DEFAULT.withEndpoints(List.of(text.split(","))), // As Spring binds it.
        () -> ClientConfig.fromProperties(Map.of("endpoints", text)),
        () -> ClientConfig.fromEnvironment(Map.of("ETCDCTL_ENDPOINTS", text)),
        () -> ClientConfig.fromEnvironment(Map.of("CORNERSTONE_CLIENT_ENDPOINTS", text)),
        () -> ClientConfig.fromFile(properties),
        () -> ClientConfig.fromFile(yaml));
  }
}
