package io.cornerstone.compatibility;

import io.cornerstone.cli.proxy.GrpcProxy;
import io.cornerstone.cli.proxy.ProxyConfig;
import io.cornerstone.cli.v2.V2Api;
import io.cornerstone.client.Client;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.HttpConfig;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.http.GatewayPaths;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A member with all its HTTP services, and a proxy in front of it. */
final class RunningProgram implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern DOCUMENTED_PATH = Pattern.compile("`(/[a-z0-9/_-]*[a-z])[`/]");
  private static final Pattern HEALTH_CHECK = Pattern.compile("\\[[+-]](\\w+)");
  private static final Set<Integer> NOT_SERVED = Set.of(404, 405, 500, 501);

  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();
  private final EmbeddedServer server;
  private final GrpcProxy proxy;
  private final String serverUrl;

  RunningProgram() throws IOException {
    server = V2Api.start(ServerConfig.DEFAULT.withHttp(HttpConfig.DEFAULT.withCallDurations(true)));
    server.ready().join();
    serverUrl = server.clientUrls().get(0).toString();
    proxy =
        GrpcProxy.start(
            ProxyConfig.DEFAULT.withEndpoints(List.of(serverUrl)).withListenAddress("127.0.0.1:0"));
  }

  /**
   * Lists the routes that answer. A server does not enumerate its routes, so the candidates are
   * those of the baseline, the manual, the JSON gateway and the health checks.
   */
  Listing routes(Listing baseline, Path docs) throws IOException, InterruptedException {
    Set<String> candidates = new TreeSet<>(baseline.lines("server"));
    candidates.addAll(baseline.lines("grpc-proxy"));
    GatewayPaths.all().forEach(path -> candidates.add("POST " + path));
    for (String page : List.of("http.md", "v2-api.md", "proxy.md")) {
      DOCUMENTED_PATH
          .matcher(Files.readString(docs.resolve(page)))
          .results()
          .forEach(path -> candidates.add("GET " + path.group(1)));
    }
    for (String path : List.of("/livez", "/readyz")) {
      HEALTH_CHECK
          .matcher(send(serverUrl, "GET " + path + "?verbose").body())
          .results()
          .forEach(check -> candidates.add("GET " + path + "/" + check.group(1)));
    }
    Listing listing = new Listing();
    for (String route : candidates) {
      if (!NOT_SERVED.contains(send(serverUrl, route).statusCode())) {
        listing.add("server", route);
      }
      if (!NOT_SERVED.contains(send(proxy.endpoint(), route).statusCode())) {
        listing.add("grpc-proxy", route);
      }
    }
    return listing;
  }

  /** Adds the metrics of both, after the calls that make them appear. */
  void addMetrics(Listing listing) throws IOException, InterruptedException {
    try (Client client = Client.connect(proxy.endpoint())) {
      client.kv().withTimeout(TIMEOUT).put("a", "b").join();
      client.kv().withTimeout(TIMEOUT).get("a").join();
    }
    send(serverUrl, "GET /readyz");
    String alarm = "{\"action\":\"ACTIVATE\",\"alarm\":\"NOSPACE\",\"memberID\":\"%s\"}";
    send(
        serverUrl,
        "POST /v3/maintenance/alarm",
        alarm.formatted(Long.toUnsignedString(server.memberId())));
    Metrics.addScrape("server", send(serverUrl, "GET /metrics").body(), listing);
    Metrics.addScrape("grpc-proxy", send(proxy.endpoint(), "GET /metrics").body(), listing);
  }

  /** A POST has a malformed body: the route refuses it, and nothing changes. */
  private HttpResponse<String> send(String url, String route)
      throws IOException, InterruptedException {
    return send(url, route, route.startsWith("POST") ? "!" : "");
  }

  private HttpResponse<String> send(String url, String route, String body)
      throws IOException, InterruptedException {
    String[] parts = route.split(" ", 2);
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url + parts[1]))
            .method(parts[0], BodyPublishers.ofString(body))
            .timeout(TIMEOUT)
            .build();
    return http.send(request, BodyHandlers.ofString());
  }

  @Override
  public void close() {
    proxy.close();
    server.close();
  }
}
