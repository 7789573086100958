package io.cornerstone.server.membership;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.Setting;
import io.cornerstone.server.peer.ClusterIntroduction;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Keeps a member from forcing a new cluster while the old one can have a quorum. That would cause a
 * split brain, or stop the other members as removed.
 */
public final class ForcedStartCheck {
  private ForcedStartCheck() {}

  /**
   * @param answers what the peer URLs of the other voters have answered
   * @throws IOException with the remedies, if the voters that answer for this cluster make a quorum
   *     with this member
   */
  public static void check(
      long clusterId, long self, List<Member> otherVoters, Map<URI, ClusterIntroduction> answers)
      throws IOException {
    final Map<Long, List<URI>> urls = PeerUrls.of(otherVoters, self, List.of()).others();
    final List<Member> running =
        otherVoters.stream()
            .filter(voter ->
                urls.getOrDefault(voter.getID(), List.of()).stream()
                    .map(answers::get)
                    .anyMatch(one -> one != null && one.clusterId() == clusterId))
            .toList();
    final int quorum = (1 + otherVoters.size()) / 2 + 1;
    if (!running.isEmpty() && 1 + running.size() >= quorum) {
      final String voters =
          running.stream()
              .map(voter -> (voter.getName() + " " + PeerUrls.withoutLogins(voter)).strip())
              .collect(Collectors.joining(", "));
      throw new RefusedStartException(names ->
          ("a new cluster is not forced, because these voters still run and make a quorum with"
                  + " this member: %s. To rejoin them, start without %s. To give them up, stop"
                  + " them first. To make a copy of the cluster, restore a snapshot")
              .formatted(voters, names.of(Setting.FORCE_NEW_CLUSTER)));
    }
  }
}
