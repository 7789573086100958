package io.cornerstone.cli.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.cornerstone.cli.console.model.Failures;
import io.cornerstone.cli.console.model.Viewer;
import io.cornerstone.internal.text.Log;
import java.io.IOException;
import java.util.List;

/** Takes a request through the guard and the login to a static file or a call. */
final class Router implements HttpHandler {
  private static final Log LOG = Log.of(Router.class);
  private static final String API = "/api/";
  private static final int LOGIN_BYTES_MAX = 16 << 10;

  /** For a request of 1.5 MiB. Encoded, a byte of a value takes up to 4, and one of a key 6. */
  private static final int BODY_BYTES_MAX = 10 << 20;

  private record Login(String user, boolean isLogin, boolean allowsWrites, String keyPrefix) {}

  private final ConsoleSettings settings;
  private final RequestGuard guard;
  private final AccessToken accessToken;
  private final Logins logins;
  private final Api api;
  private final RefusalLog refusals;

  Router(
      ConsoleSettings settings,
      RequestGuard guard,
      AccessToken accessToken,
      Logins logins,
      Api api,
      RefusalLog refusals) {
    this.settings = settings;
    this.guard = guard;
    this.accessToken = accessToken;
    this.logins = logins;
    this.api = api;
    this.refusals = refusals;
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = AccessToken.removeFrom(ownPath(exchange));
      Reply reply;
      try {
        reply = route(path, exchange);
      } catch (RuntimeException e) {
        Refusal refusal = Refusal.of(e).orElseGet(() -> unexpected(e));
        if (refusal.isForOperator()
            || (refusal.status() == Refusal.NOT_FOUND && path.endsWith("/"))) {
          refusals.add(refusal.text());
        }
        reply = path.startsWith(API) ? Reply.of(refusal) : Reply.plain(refusal);
      }
      reply.send(exchange);
    }
  }

  /** Returns the requested path without that of a proxy. */
  private String ownPath(HttpExchange exchange) {
    String requested = requireNonNullElse(exchange.getRequestURI().getRawPath(), "");
    return settings.publicUrl().map(url -> url.ownPath(requested)).orElse(requested);
  }

  /** The links of the page are relative, so they need the slash. */
  private static Refusal addSlash(String location, HttpExchange exchange) {
    exchange.getResponseHeaders().set("Location", location + "/");
    return new Refusal(Refusal.MOVED, "The address of the console ends in a slash.");
  }

  private static Refusal unexpected(RuntimeException thrown) {
    LOG.error("a request of the console has failed", thrown);
    return new Refusal(500, "The console has failed. Its log has the details.");
  }

  private Reply route(String path, HttpExchange exchange) throws IOException {
    String method = exchange.getRequestMethod();
    boolean isApi = path.startsWith(API);
    guard.check(method, isApi, exchange.getRequestHeaders());
    boolean isPost = isApi && method.equals("POST");
    if (!isPost && !method.equals("GET")) {
      exchange.getResponseHeaders().set("Allow", isApi ? "GET, POST" : "GET");
      throw new Refusal(Refusal.BAD_METHOD, "This method is not supported.");
    }
    if (settings.publicUrl().filter(url -> url.path().equals(path + "/")).isPresent()) {
      throw addSlash(path, exchange);
    }
    if (AccessToken.lacksSlash(path)) {
      throw addSlash(path.substring(1), exchange); // Relative, so it keeps the path of a proxy.
    }
    if (!isApi) {
      return StaticFiles.read(path);
    }
    String name = path.substring(API.length());
    if (isPost && name.equals("login")) {
      return logIn(exchange);
    }
    if (isPost && name.equals("logout")) {
      logins.logOut(token(exchange));
      setCookie(exchange, "; Max-Age=0");
      return Reply.done();
    }
    Viewer viewer = logins.viewer(token(exchange));
    if (!logins.isLogin(viewer)) {
      accessToken.check(ownPath(exchange));
    }
    try {
      return isPost ? write(name, viewer, exchange) : read(name, viewer, exchange);
    } catch (RuntimeException e) {
      throw afterFailure(viewer, e);
    }
  }

  private RuntimeException afterFailure(Viewer viewer, RuntimeException thrown) {
    if (Failures.needsLogin(thrown) && logins.hasFixedUser()) {
      return new Refusal(
          Refusal.UNAVAILABLE,
          "the cluster refuses "
              + ConsoleSettings.userFlags(settings.client())
              + ": "
              + Failures.text(thrown));
    }
    if (Failures.needsLogin(thrown)) {
      logins.rejected(viewer);
    }
    return thrown;
  }

  private Reply read(String name, Viewer viewer, HttpExchange exchange) {
    if (name.equals("login")) {
      String keyPrefix = settings.client().keyPrefix();
      return Reply.of(
          new Login(viewer.user(), logins.isLogin(viewer), settings.allowsWrites(), keyPrefix));
    }
    String query = requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
    return Reply.of(api.read(name, viewer, new Request(query)));
  }

  private Reply write(String name, Viewer viewer, HttpExchange exchange) throws IOException {
    api.write(name, viewer, body(exchange, BODY_BYTES_MAX));
    return Reply.done();
  }

  private Reply logIn(HttpExchange exchange) throws IOException {
    Request form = body(exchange, LOGIN_BYTES_MAX);
    String user = form.required("user");
    // All people have the address of a proxy, and the mistakes of one must not stop the others.
    String from =
        settings.publicUrl().isPresent()
            ? user
            : exchange.getRemoteAddress().getAddress().getHostAddress();
    String token = logins.logIn(user, form.required("password"), from);
    logins.logOut(token(exchange));
    setCookie(exchange, token);
    return Reply.done();
  }

  private static Request body(HttpExchange exchange, int bytesMax) throws IOException {
    byte[] body = exchange.getRequestBody().readNBytes(bytesMax + 1);
    if (body.length > bytesMax) {
      throw new Refusal(Refusal.TOO_LARGE, "The request is too large.");
    }
    return new Request(new String(body, UTF_8));
  }

  /** Without a path, the cookie gets that of the call: the API, wherever a proxy has put it. */
  private void setCookie(HttpExchange exchange, String value) {
    Headers request = exchange.getRequestHeaders();
    String secure = RequestGuard.isSecure(request) ? "; Secure" : "";
    String cookie = guard.cookieName(request) + "=" + value + "; HttpOnly; SameSite=Strict";
    exchange.getResponseHeaders().set("Set-Cookie", cookie + secure);
  }

  private String token(HttpExchange exchange) {
    String prefix = guard.cookieName(exchange.getRequestHeaders()) + "=";
    for (String header : exchange.getRequestHeaders().getOrDefault("Cookie", List.of())) {
      for (String cookie : header.split("; *", -1)) {
        if (cookie.startsWith(prefix)) {
          return cookie.substring(prefix.length());
        }
      }
    }
    return "";
  }
}
