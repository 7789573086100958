package io.cornerstone.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.HttpConfig;
import io.cornerstone.server.ListenerConfig;
import io.cornerstone.server.ServerConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A client port that the user has not asked for is closed to web pages. */
class WebPagesIT extends RunningInstances {
  private static final ServerConfig PLAIN = ServerConfig.DEFAULT.withRaft(FAST);
  private static final String PAGE = "https://page.example";

  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void anInstanceRefusesForeignOriginsByDefault() {
    final Instance only = add(join(1), PLAIN, new HookedDisk());
    put(only, "a");
    get(only.run().ready());
    final URI url =
        URI.create(
            get(only.client().cluster().memberList())
                .members()
                .get(0)
                .clientUrls()
                .get(0)
                .toString());

    for (String origin : List.of(PAGE, "null", "http://127.0.0.1:1")) {
      final HttpResponse<String> answer = delete(url, origin);
      assertThat(answer.statusCode()).isEqualTo(403);
      assertThat(answer.headers().map()).doesNotContainKey("access-control-allow-origin");
    }
    assertThat(count(only, "a")).isOne();
    assertThat(delete(url, url.toString()).statusCode()).isEqualTo(200);
    assertThat(count(only, "a")).isZero();
  }

  @Test
  void aServerAdmitsThemOnceThePortOrTheOriginsAreSet() {
    final List<URI> port = List.of(URI.create("http://127.0.0.1:" + ports.get(0)));

    assertThat(statusWith(PLAIN.withHttp(HttpConfig.DEFAULT.withCallDurations(true))))
        .isEqualTo(403);
    assertThat(statusWith(PLAIN.withListeners(ListenerConfig.DEFAULT.withClientUrls(port))))
        .isEqualTo(200);
    assertThat(statusWith(PLAIN.withHttp(HttpConfig.DEFAULT.withCorsOrigins(Set.of("*")))))
        .isEqualTo(200);
  }

  @Test
  void oneAllowedOriginAdmitsNoOther() {
    final HttpConfig own = HttpConfig.DEFAULT.withCorsOrigins(Set.of("https://own.example"));
    try (EmbeddedServer server = EmbeddedServer.start(PLAIN.withHttp(own))) {
      get(server.ready());
      final URI url = server.clientUrls().get(0);

      assertThat(delete(url, PAGE).statusCode()).isEqualTo(403);
      assertThat(delete(url, "https://own.example").headers().map())
          .containsEntry("access-control-allow-origin", List.of("https://own.example"));
    }
  }

  private int statusWith(ServerConfig config) {
    try (EmbeddedServer server = EmbeddedServer.start(config)) {
      get(server.ready());
      return delete(server.clientUrls().get(0), PAGE).statusCode();
    }
  }

  private HttpResponse<String> delete(URI root, String origin) {
    final HttpRequest request =
        HttpRequest.newBuilder(root.resolve("/v3/kv/deleterange"))
            .header("Origin", origin)
            .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
            .build();
    return get(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
  }
}
