package io.cornerstone.spring.internal;

import io.cornerstone.internal.net.Endpoints;
import java.util.List;

/** Endpoints for a message. A URL may contain a login, as in {@code http://root:password@host}. */
public final class ShownEndpoints {
  private ShownEndpoints() {}

  /**
   * Leaves out each login. One that does not stand before the host, or that contains a slash, is
   * replaced by dots.
   */
  public static List<String> of(List<String> endpoints) {
    return endpoints.stream().map(Endpoints::withoutLogin).map(Endpoints::printable).toList();
  }
}
