package io.cornerstone.server.http;

import java.util.stream.Stream;

/** Makes the paths of the JSON gateway visible outside its package. */
public final class GatewayPaths {
  private GatewayPaths() {}

  /** Returns each path below both roots. */
  public static Stream<String> all() {
    return Gateway.paths().keySet().stream()
        .flatMap(path -> Stream.of("/v3/" + path, "/v3beta/" + path));
  }
}
