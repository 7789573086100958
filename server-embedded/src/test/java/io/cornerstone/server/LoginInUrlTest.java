package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import com.google.common.base.Throwables;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting that takes a URL refuses one with a login, and does not repeat the login. */
class LoginInUrlTest {
  private static final List<String> URLS =
      List.of(
          "http://anna:hidden@127.0.0.1:1",
          "https://anna:hidden@etcd_1:1",
          "http://anna:hidden@127.0.0.1",
          "http://anna:hidden/x@127.0.0.1:1",
          "http://anna:1?hidden@127.0.0.1:1",
          "http://anna:x@hidden@127.0.0.1:1",
          "ftp://anna:hidden@127.0.0.1:1/path",
          "unix:anna:hidden@127.0.0.1:1",
          "anna:hidden@127.0.0.1:1");

  static Stream<Named<Consumer<List<URI>>>> settings() {
    final ListenerConfig on = ListenerConfig.DEFAULT;
    return Stream.of(
        Named.of("clientUrls", on::withClientUrls),
        Named.of("advertisedClientUrls", on::withAdvertisedClientUrls),
        Named.of("peerUrls", on::withPeerUrls),
        Named.of("advertisedPeerUrls", on::withAdvertisedPeerUrls),
        Named.of("httpUrls", on::withHttpUrls),
        Named.of("metricsUrls", on::withMetricsUrls),
        Named.of("members", urls -> ClusterConfig.DEFAULT.withInitialMembers(Map.of("a", urls))),
        Named.of("join", urls -> JoinConfig.of(urls.get(0).toString())));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void theErrorHasTheHostButNoLogin(Consumer<List<URI>> setting) {
    for (String url : URLS) {
      final Throwable error =
          catchIllegalArgumentException(() -> setting.accept(List.of(URI.create(url))));
      assertThat(error).as(url).hasMessageFindingMatch("127.0.0.1|etcd_1");
      assertThat(Throwables.getStackTraceAsString(error)).doesNotContain("anna", "hidden");
    }
  }

  @Test
  void anotherMalformedUrlIsQuotedInFull() {
    final List<URI> urls = List.of(URI.create("http://a:1/path?query"));
    assertThat(catchIllegalArgumentException(() -> ListenerConfig.DEFAULT.withClientUrls(urls)))
        .hasMessageContaining("http://a:1/path?query");
  }
}
