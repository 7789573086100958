package io.cornerstone.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Throwables;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.internal.net.Endpoints;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No log line, error or {@code toString} repeats the password in a URL. */
class UrlLoginTest {
  /** What stands between the two halves of a password. */
  private static final List<String> SIGNS =
      List.of("", "@", "/", ":", ",", "#", "?", "%", "%2F", " ", ";", "://", "@hun/", "]");

  private static final List<String> FORMS =
      List.of(
          "http://LOGIN@a:1",
          "HTTPS://LOGIN@a",
          "LOGIN@a:1",
          "https:/LOGIN@a:1",
          "ftp://LOGIN@a:1",
          "http://LOGIN@a_b:1",
          "http://LOGIN@[::1]:1",
          "http://LOGIN@",
          "[http://LOGIN@a:1]",
          "http://b:2,http://LOGIN@a:1",
          "b:2,LOGIN@a:1",
          "http://LOGIN@a:1 http://LOGIN@b:2",
          "unix://LOGIN@a:1",
          "srv://LOGIN@a.test");

  @TempDir private Path directory;

  static Stream<String> urls() {
    return FORMS.stream()
        .flatMap(
            form -> SIGNS.stream().map(sign -> form.replace("LOGIN", "anna:hun" + sign + "ter2")));
  }

  @ParameterizedTest
  @MethodSource("urls")
  void noSettingRepeatsThePassword(String url) throws IOException {
    Path properties = Files.writeString(directory.resolve("a.conf"), "endpoints=" + url);
    Path yaml = Files.writeString(directory.resolve("a.yml"), "endpoints: '" + url + "'");
    String domain = url.replace("@a:1", "@a.test");
    List<Supplier<ClientConfig>> settings =
        List.of(
            () -> ClientConfig.DEFAULT.withEndpoints(url),
            () ->
                ClientConfig.DEFAULT.withEndpoints(List.of(url.split(","))), // As Spring binds it.
            () -> ClientConfig.fromProperties(Map.of("endpoints", url)),
            () -> ClientConfig.fromProperties(Map.of("server-name", url)),
            () -> ClientConfig.fromEnvironment(Map.of("ETCDCTL_ENDPOINTS", url)),
            () -> ClientConfig.fromEnvironment(Map.of("ETCDCTL_DISCOVERY_SRV", domain)),
            () -> ClientConfig.fromEnvironment(Map.of("CORNERSTONE_CLIENT_ENDPOINTS", url)),
            () -> ClientConfig.fromFile(properties),
            () -> ClientConfig.fromFile(yaml));
    for (Supplier<ClientConfig> setting : settings) {
      assertThat(CapturedLog.of(() -> print(setting))).isNotBlank().doesNotContain("hun", "ter2");
    }
  }

  /** A client names its endpoints only by the text of their parsed form. */
  private static void print(Supplier<ClientConfig> setting) {
    try {
      ClientConfig config = setting.get();
      System.err.println(config);
      config.endpoints().forEach(endpoint -> System.err.println(EndpointSpec.parse(endpoint)));
    } catch (IllegalArgumentException e) {
      Throwables.getCausalChain(e).forEach(System.err::println);
    }
  }

  @ParameterizedTest
  @MethodSource("urls")
  void withoutLoginLeavesNoPartOfIt(String url) {
    assertThat(Endpoints.withoutLogin(url)).doesNotContain("anna", "hun", "ter2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "https://u:p/w@a:1/v2 | https://a:1/v2",
        "u:p#w@a:1 | a:1",
        "https:/u:p@a:1 | https:/a:1",
        "dns:///u:p?w@a:1 | dns:///a:1",
        "dns://s:53/u:p@a:1 | dns://s:53/a:1",
        "http://a:1, http://u:p,w@b:2;http://u:p@c:3 | http://a:1, http://b:2;http://c:3",
        "m1=http://u:p@a:1,m2=http://u:p w@b:2 | m1=http://a:1,m2=http://b:2",
        "cannot use \"http://u:p w@a:1\": no | cannot use \"http://a:1\": no",
        "[http://u:p@a:1, unix:///run/a@b] | [http://a:1, unix:///run/a@b]",
        "unix:/run/a:b@c | unix:/run/a:b@c",
        "unix://a@b | unix://a@b",
        "'' | ''"
      })
  void withoutLoginKeepsTheRest(String text, String expected) {
    assertThat(Endpoints.withoutLogin(text)).isEqualTo(expected);
  }

  /** A search that takes quadratic time needs minutes for each of these texts. */
  @ParameterizedTest
  @ValueSource(strings = {" ", ",", "/", ",("})
  @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLongTextIsSearchedInLinearTime(String piece) {
    String text = "http://" + piece.repeat(300_000);
    assertThat(Endpoints.withoutLogin(text)).hasSameSizeAs(text);
    assertThat(Endpoints.printable(text)).startsWith("http://");
  }

  @Test
  void aUrlWithoutAHostIsNamedWithoutItsLogin() {
    assertThatThrownBy(() -> Endpoints.requireHost(URI.create("http://anna:hunter2@a_b:1")))
        .hasMessage("http://a_b:1 has no host");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u:12,hun,x@a:1",
        "http://u:x@hun,x@a:1",
        "unix://u:x@hun,x@a:1",
        "srv://u:hun,x@a"
      })
  void theErrorForACommaInAPasswordHasTheRemedy(String url) {
    assertThatThrownBy(() -> ClientConfig.fromProperties(Map.of("endpoints", url)))
        .hasMessageContainingAll("endpoints: malformed endpoint", "...@a", "%2C")
        .hasMessageNotContaining("hun");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a:1",
        "https://u:p%2C@a:1/",
        "http://a_b:1/x@y",
        "[fe80::1%eth0]:1",
        "dns:///a",
        "srv://a.test",
        "unix:///a"
      })
  void anEndpointWithALoginMayFollowAnyOther(String first) {
    assertThat(ClientConfig.DEFAULT.withEndpoints(first + ",u:p@b:2").endpoints())
        .containsExactly(first, "u:p@b:2");
  }

  @ParameterizedTest
  @CsvSource({
    "http://a:1/x@y, http://a:1",
    "srv://u:p@a.test, srv:///a.test",
    "srv://u:p@s_1:53/a.test, srv://s_1:53/a.test",
    "srv://s_1:53/u:p@a.test, srv://s_1:53/a.test",
    "srv://a.test#x@y, srv:///a.test",
    "srv://[::1]:53/a.test?owner=x@y, srv://[::1]:53/a.test",
    "dns://u:p%2Fw@s:53/a, dns://s:53/a:2379"
  })
  void theTargetStays(String endpoint, String target) {
    assertThat(EndpointSpec.parse(endpoint)).hasToString(target);
  }
}
