package io.cornerstone.server.boot.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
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

/** A client port is closed to web pages whose origin the user has not allowed. */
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
  void aServerAdmitsThemOnlyOnceTheOriginsAreSet() {
    final List<URI> port = List.of(URI.create("http://127.0.0.1:" + ports.get(0)));

    assertThat(statusWith(PLAIN.withHttp(HttpConfig.DEFAULT.withCallDurations(true))))
        .isEqualTo(403);
    assertThat(statusWith(PLAIN.withListeners(ListenerConfig.DEFAULT.withClientUrls(port))))
        .isEqualTo(403);
    assertThat(statusWith(PLAIN.withHttp(HttpConfig.DEFAULT.withCorsOrigins(Set.of()))))
        .isEqualTo(403);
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

  @Test
  void anEmptyListOfHostsIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HttpConfig.DEFAULT.withAllowedHosts(Set.of()))
        .withMessageContainingAll("allowedHosts", "*");
  }

  @Test
  void aPortForMetricsAdmitsPages() {
    final ListenerConfig on = ListenerConfig.DEFAULT.withMetricsUrls(local(0));
    try (EmbeddedServer server = EmbeddedServer.start(PLAIN.withListeners(on))) {
      get(server.ready());

      assertThat(metrics(server.metricsUrls().get(0)).headers().map())
          .containsEntry("access-control-allow-origin", List.of("*"));
      assertThat(metrics(server.clientUrls().get(0)).statusCode()).isEqualTo(403);
    }
  }

  @Test
  void thePortsOfAnInstanceWithoutAMemberHaveTheSameRules() {
    final List<URI> clients = local(FreePorts.one());
    final List<URI> metrics = local(FreePorts.one());
    final ListenerConfig on =
        ListenerConfig.DEFAULT.withClientUrls(clients).withMetricsUrls(metrics);
    add(join(3), PLAIN.withListeners(on), new HookedDisk());

    assertThat(metrics(metrics.get(0)).statusCode()).isEqualTo(200);
    assertThat(metrics(clients.get(0)).statusCode()).isEqualTo(403);
  }

  private static List<URI> local(int port) {
    return List.of(URI.create("http://127.0.0.1:" + port));
  }

  private HttpResponse<String> metrics(URI root) {
    final HttpRequest request =
        HttpRequest.newBuilder(root.resolve("/metrics")).header("Origin", PAGE).build();
    return get(http.sendAsync(request, HttpResponse.BodyHandlers.ofString()));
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
