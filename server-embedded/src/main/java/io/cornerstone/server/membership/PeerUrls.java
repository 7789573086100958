package io.cornerstone.server.membership;

import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.SocketFiles;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The peer URLs of a cluster, as one of its members uses them.
 *
 * @param own the URLs of that member
 * @param others the URLs of the other members, by member id; a list may be empty
 */
public record PeerUrls(List<String> own, SortedMap<Long, List<URI>> others) {
  private static final ServerLog log = ServerLog.of(PeerUrls.class);

  /**
   * @param ownDefault the own URLs if {@code self} is not a member yet
   */
  public static PeerUrls of(List<Member> members, long self, List<String> ownDefault) {
    final TreeMap<Long, List<URI>> others = new TreeMap<>();
    List<String> own = ownDefault;
    for (Member member : members) {
      if (member.getID() == self) {
        own = member.getPeerURLsList();
      } else {
        others.put(member.getID(), usable(member));
      }
    }
    return new PeerUrls(own, others);
  }

  /** Returns the URLs of a member for a message. A stored URL may have a login. */
  static String withoutLogins(Member member) {
    return String.join(
        ",", member.getPeerURLsList().stream().map(Endpoints::withoutLogin).toList());
  }

  /** Skips URLs without a host or port, since an update of a member may have any form. */
  private static List<URI> usable(Member member) {
    final List<URI> urls = new ArrayList<>();
    for (String text : member.getPeerURLsList()) {
      try {
        final URI url = new URI(text);
        if (SocketFiles.isReachable(url)) {
          urls.add(url);
        }
      } catch (URISyntaxException e) {
        log.warn(
            "peer URL is not usable: member={} url={}",
            Long.toHexString(member.getID()),
            Endpoints.printable(text));
      }
    }
    return urls;
  }
}
