package io.cornerstone.client.internal.address;

import io.cornerstone.client.TlsFiles;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of a CA, a certificate or a secret that none of a client's endpoints uses. */
public final class PlainEndpoints {
  private static final Logger LOG = LoggerFactory.getLogger(PlainEndpoints.class);

  private PlainEndpoints() {}

  /** Warns for endpoints that no member sync replaces. */
  public static void warn(List<String> endpoints, TlsFiles tls) {
    warn(endpoints, tls, false);
  }

  /**
   * Logs one warning for all such settings, or nothing if any endpoint uses TLS.
   *
   * @param syncsMembers whether the client moves to the advertised URLs, which may need the
   *     settings
   */
  public static void warn(List<String> endpoints, TlsFiles tls, boolean syncsMembers) {
    List<String> rules = rules(tls);
    if (rules.isEmpty()) {
      return;
    }
    List<EndpointSpec> specs =
        endpoints.stream().map(endpoint -> EndpointSpec.parse(endpoint, tls)).toList();
    if (specs.stream().anyMatch(PlainEndpoints::usesTls)) {
      return;
    }
    if (syncsMembers) {
      LOG.warn(
          "the endpoints {} are plain, so the client's TLS configuration ({}) applies only to the https URLs that members advertise; to encrypt all calls, write the endpoints with https:// or dns+https://",
          specs,
          String.join(", ", rules));
    } else {
      LOG.warn(
          "the client's TLS configuration ({}) has no effect, since none of the endpoints {} uses TLS; write them with https:// or dns+https://, or remove that configuration",
          String.join(", ", rules),
          specs);
    }
  }

  private static List<String> rules(TlsFiles tls) {
    List<String> rules = new ArrayList<>();
    if (tls.trustedCa().isPresent() || tls.trustManager().isPresent()) {
      rules.add("trusted CA");
    }
    if (tls.certificate().isPresent() || tls.keyManager().isPresent()) {
      rules.add("certificate");
    }
    if (tls.sharedSecretKey().isPresent()) {
      rules.add("shared secret");
    }
    return rules;
  }

  private static boolean usesTls(EndpointSpec spec) {
    if (spec instanceof EndpointSpec.Fixed fixed) {
      return fixed.address() instanceof Address.Tcp tcp && tcp.isTls();
    }
    if (spec instanceof EndpointSpec.HostName name) {
      return name.isTls();
    }
    return ((EndpointSpec.ServiceName) spec).needsTls();
  }
}
