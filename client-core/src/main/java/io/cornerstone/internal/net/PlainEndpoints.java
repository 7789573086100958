package io.cornerstone.internal.net;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a client that expects encryption from sending plain text over the network. The text of an
 * endpoint decides, and never DNS, whose answer can change.
 */
public final class PlainEndpoints {
  private static final Pattern PLAIN = Pattern.compile("(?s)(http|dns)://.*");
  private static final Pattern PRIVATE = Pattern.compile("(?s)(https|dns\\+https|unix)://.*");

  /** Leaves out a name with its own name server, which can resolve even localhost to any host. */
  private static final Pattern HOST =
      Pattern.compile("(?:http://|dns:///)(\\[[\\w:.]+]|[\\w.-]+)(?::\\d+)?(?:[/?#].*)?");

  private PlainEndpoints() {}

  /**
   * Refuses TLS settings if an endpoint does not use them, unless it is loopback or a Unix socket.
   * With such settings, an endpoint without a scheme and an {@code srv} endpoint use TLS.
   *
   * @param endpoints valid endpoints
   * @param endpointsName the setting that has the endpoints, as the user has written it
   * @param tlsNames the TLS settings that are set, as the user has written them; may be empty
   * @throws IllegalArgumentException with the remedy
   */
  public static void requireTlsUsed(
      List<String> endpoints, String endpointsName, List<String> tlsNames) {
    final List<String> exposed = endpoints.stream().filter(PlainEndpoints::isExposed).toList();
    if (tlsNames.isEmpty() || exposed.isEmpty()) {
      return;
    }
    final String scheme = shown(exposed.get(0)).startsWith("dns:") ? "dns+https://" : "https://";
    throw new IllegalArgumentException(
        ("TLS is configured, but %s endpoint uses it, so passwords and values would go to %s in"
                + " plain text; write %s in %s, or remove %s")
            .formatted(
                endpoints.stream().anyMatch(PlainEndpoints::usesTls) ? "not every" : "no",
                String.join(", ", exposed.stream().map(PlainEndpoints::shown).toList()),
                scheme,
                endpointsName,
                String.join(" and ", tlsNames)));
  }

  /**
   * Returns whether a client may send its login to a URL that a member advertises.
   *
   * @param advertised a URL with its scheme
   * @param endpoints the client's own endpoints, with their schemes
   * @param hasTls whether the client has TLS settings
   */
  public static boolean mayCall(String advertised, List<String> endpoints, boolean hasTls) {
    if (isPrivate(advertised)) {
      return true;
    }
    if (endpoints.stream().allMatch(PlainEndpoints::isPrivate)) {
      return false;
    }
    return !hasTls || isLoopback(advertised);
  }

  /** Returns whether the scheme of an endpoint excludes TLS over TCP. */
  public static boolean isPlain(String endpoint) {
    return PLAIN.matcher(Endpoints.clean(endpoint)).matches();
  }

  private static boolean usesTls(String endpoint) {
    return !isPlain(endpoint) && !Endpoints.clean(endpoint).startsWith("unix://");
  }

  private static boolean isPrivate(String endpoint) {
    return PRIVATE.matcher(Endpoints.clean(endpoint)).matches();
  }

  private static boolean isExposed(String endpoint) {
    return isPlain(endpoint) && !isLoopback(endpoint);
  }

  private static boolean isLoopback(String endpoint) {
    final Matcher host = HOST.matcher(Endpoints.target(Endpoints.clean(endpoint)));
    return host.matches() && Endpoints.isLoopback(host.group(1));
  }

  private static String shown(String endpoint) {
    return Endpoints.printable(Endpoints.clean(endpoint));
  }
}
