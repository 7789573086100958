package io.cornerstone.cli.settings;

import io.cornerstone.cli.flags.BadUsageException;
import io.cornerstone.cli.flags.FlagValues;
import io.cornerstone.server.HttpConfig;
import io.cornerstone.server.ListenerConfig;
import java.net.URI;
import java.util.List;

/** Converts the flags for listeners and for HTTP. */
final class ListenerSettings {
  private ListenerSettings() {}

  static ListenerConfig of(FlagValues values, List<URI> advertisedPeerUrls) {
    return ListenerConfig.DEFAULT
        .withClientUrls(values.get(MemberFlags.LISTEN_CLIENT_URLS))
        .withAdvertisedClientUrls(values.get(ClusterFlags.ADVERTISE_CLIENT_URLS))
        .withPeerUrls(values.get(MemberFlags.LISTEN_PEER_URLS))
        .withAdvertisedPeerUrls(advertisedPeerUrls)
        .withHttpUrls(values.get(MemberFlags.LISTEN_CLIENT_HTTP_URLS))
        .withMetricsUrls(values.get(MonitoringFlags.LISTEN_METRICS_URLS))
        .withSharedPorts(values.get(MemberFlags.SOCKET_REUSE_PORT));
  }

  static HttpConfig http(FlagValues values) {
    // An empty variable or key of a file counts as not set, and so has the default.
    if (values.get(SecurityFlags.HOST_WHITELIST).isEmpty()) {
      throw new BadUsageException(
          values.source(SecurityFlags.HOST_WHITELIST)
              + " has only empty entries: name the hosts that it allows, or set it to *");
    }
    final HttpConfig http =
        HttpConfig.DEFAULT
            .withJsonGateway(values.get(MemberFlags.ENABLE_GRPC_GATEWAY))
            .withCallDurations(values.get(MonitoringFlags.METRICS).equals("extensive"))
            .withCorsOrigins(values.get(SecurityFlags.CORS));
    return values.isGiven(SecurityFlags.HOST_WHITELIST)
        ? http.withAllowedHosts(values.get(SecurityFlags.HOST_WHITELIST))
        : http;
  }
}
