package io.cornerstone.cli.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.Map;

/** A complete response. */
final class Reply {
  private static final String JSON = "application/json; charset=utf-8";

  private final int status;
  private final String type;
  private final byte[] body;

  Reply(int status, String type, byte[] body) {
    this.status = status;
    this.type = type;
    this.body = body;
  }

  static Reply of(Object value) {
    return new Reply(200, JSON, Json.of(value));
  }

  static Reply done() {
    return of(Map.of());
  }

  static Reply of(Refusal refusal) {
    return new Reply(refusal.status(), JSON, Json.of(Map.of("error", refusal.text())));
  }

  /** For a request whose answer a browser shows as it is. */
  static Reply plain(Refusal refusal) {
    return new Reply(refusal.status(), "text/plain; charset=utf-8", refusal.text().getBytes(UTF_8));
  }

  void send(HttpExchange exchange) throws IOException {
    RequestGuard.HEADERS.forEach(exchange.getResponseHeaders()::set);
    exchange.getResponseHeaders().set("Content-Type", type);
    if (!exchange.getProtocol().equals("HTTP/1.1")) {
      // The JDK reads chunks in HTTP/1.0 too, so a proxy could see another end of the request.
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.getResponseHeaders().remove("Keep-Alive");
    }
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
    } else {
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
