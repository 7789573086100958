package io.cornerstone.server.http;

import java.util.List;

/**
 * Handles the requests of one or more paths.
 *
 * @param methods allowed HTTP methods
 * @param handler starts handling a request
 */
public record Route(List<String> methods, Handler handler) {
  public static Route get(Handler handler) {
    return new Route(List.of("GET", "HEAD"), handler);
  }

  /** Creates a route whose handler checks the method itself. */
  static Route any(Handler handler) {
    return new Route(List.of("GET", "HEAD", "POST", "PUT", "DELETE", "PATCH"), handler);
  }

  /** Starts handling a request after its headers were received. Called on the event loop. */
  public interface Handler {
    RequestBody begin(Exchange exchange);
  }
}
