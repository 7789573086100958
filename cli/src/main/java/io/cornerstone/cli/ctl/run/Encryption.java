package io.cornerstone.cli.ctl.run;

import io.cornerstone.client.Client;
import io.cornerstone.internal.input.Endpoints;

/**
 * Tells whether the network can read a login. The rule is that of the client's member sync: TLS and
 * Unix sockets are private.
 */
public final class Encryption {
  private Encryption() {}

  /** Returns whether the network cannot read the calls to this URL. */
  public static boolean isPrivate(String url) {
    String bare = Endpoints.clean(url);
    return bare.startsWith("https://") || bare.startsWith("unix://");
  }

  /**
   * Returns whether all endpoints of a client are private. Asks the client, because only the
   * records of an {@code srv} endpoint say whether it is encrypted.
   */
  public static boolean hasOnlyPrivateEndpoints(Client client) {
    return client.diagnose().join().endpoints().stream()
        .allMatch(endpoint -> isPrivate(endpoint.address()));
  }
}
