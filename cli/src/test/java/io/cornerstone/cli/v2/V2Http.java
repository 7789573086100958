package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.Waits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Sends requests to the v2 API of one server. */
public record V2Http(URI url, String credentials) {
  public static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static final HttpClient CLIENT =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** A complete response. */
  public record Reply(int status, java.net.http.HttpHeaders headers, String body) {
    static Reply of(HttpResponse<InputStream> response) {
      try (InputStream in = response.body()) {
        return new Reply(
            response.statusCode(), response.headers(), new String(in.readAllBytes(), UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    JsonObject json() {
      return JsonParser.parseString(body).getAsJsonObject();
    }

    JsonObject node() {
      return json().getAsJsonObject("node");
    }

    String value() {
      return node().get("value").getAsString();
    }

    long index() {
      return headers.firstValueAsLong("X-Etcd-Index").orElseThrow();
    }
  }

  /** Waits until the server is ready. */
  public static V2Http of(EmbeddedServer server) {
    var _ = Waits.get(server.ready().thenApply(done -> true), TIMEOUT);
    return new V2Http(server.clientUrls().get(0), "");
  }

  V2Http as(String userAndPassword) {
    return new V2Http(url, userAndPassword);
  }

  Client v3() {
    return Client.connect(v3Config());
  }

  ClientConfig v3Config() {
    return ClientConfig.DEFAULT.withEndpoints(List.of(url.toString())).withCallTimeout(TIMEOUT);
  }

  /** Sends a request that must succeed. */
  public Reply ok(String line) {
    Reply reply = send(line);
    assertThat(reply.status()).as("%s", reply.body()).isBetween(200, 204);
    return reply;
  }

  /** Sends {@code METHOD path [body]}. The path is below {@code /v2/keys} unless it has /v2/. */
  public Reply send(String line) {
    return Reply.of(begin(line));
  }

  /** Returns when the headers have arrived. */
  HttpResponse<InputStream> begin(String line) {
    String[] words = line.split(" ", 3);
    String body = words.length < 3 ? "" : words[2];
    HttpRequest.Builder request =
        HttpRequest.newBuilder(
                URI.create(url + (words[1].startsWith("/v2/") ? "" : "/v2/keys") + words[1]))
            .timeout(TIMEOUT)
            .header(
                "Content-Type",
                body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded")
            .method(words[0], HttpRequest.BodyPublishers.ofString(body));
    if (!credentials.isEmpty()) {
      request.header(
          "Authorization",
          "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
    }
    try {
      return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Runs a task for the numbers below {@code count}, on 24 threads. */
  static void inParallel(int count, java.util.function.IntConsumer task) {
    ExecutorService threads = Executors.newFixedThreadPool(24);
    try {
      IntStream.range(0, count)
          .mapToObj(i -> CompletableFuture.runAsync(() -> task.accept(i), threads))
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      threads.shutdownNow();
    }
  }
}
