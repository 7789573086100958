package io.cornerstone.server.autopilot.cluster;

import java.util.List;

/**
 * Says where the clients of an instance reach the voters.
 *
 * @param peerUrls the URLs of the voters that serve clients on the peer port
 * @param clientUrls the client URLs of the other voters
 */
public record Targets(List<String> peerUrls, List<String> clientUrls) {
  public static final Targets NONE = new Targets(List.of(), List.of());

  public Targets {
    peerUrls = List.copyOf(peerUrls);
    clientUrls = List.copyOf(clientUrls);
  }
}
