package io.cornerstone.server.peer;

import io.cornerstone.server.version.KnownVersions;
import io.cornerstone.server.version.Program;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Identity of a member within its cluster.
 *
 * @param ownUrls URLs at which other members reach this member
 * @param peerUrls URLs of the other members by member id
 * @param versions what the member tells its peers, and learns from them
 */
public record PeerIdentity(
    String name,
    long clusterId,
    long memberId,
    List<String> ownUrls,
    SortedMap<Long, List<URI>> peerUrls,
    KnownVersions versions) {
  public PeerIdentity {
    ownUrls = List.copyOf(ownUrls);
  }

  /** Creates an identity with the version of this program. */
  public PeerIdentity(
      String name,
      long clusterId,
      long memberId,
      List<String> ownUrls,
      SortedMap<Long, List<URI>> peerUrls) {
    this(name, clusterId, memberId, ownUrls, peerUrls, new KnownVersions(Program.CURRENT));
  }

  /** Creates an identity for networks in which members need not announce their URLs. */
  public PeerIdentity(String name, long clusterId, long memberId, Map<Long, List<URI>> peerUrls) {
    this(name, clusterId, memberId, List.of(), new TreeMap<>(peerUrls));
  }
}
