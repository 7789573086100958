package io.cornerstone.server.membership;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.peer.ClusterIntroduction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The latest answers of the peers of a founder with an empty log. Decides whose answers it needs
 * before it takes part in Raft; {@link ServedCheck} judges their content. Pure, and not
 * thread-safe.
 *
 * <p>A new cluster needs only a quorum of its founders, this one included. Once the cluster has
 * served, the founder may have confirmed writes with any quorum, and a peer outside that quorum
 * does not know it. So it then needs all founders that are still members, and all other voters that
 * have served.
 */
public final class FounderAnswers {
  private final InitialCluster initial;
  private final Map<Long, ClusterIntroduction> answers = new TreeMap<>();
  private boolean hasClusterServed; // Stays set when the peer that reported it goes down.

  public FounderAnswers(InitialCluster initial) {
    this.initial = initial;
  }

  /** Replaces the answer of a peer of this cluster. */
  public void put(long peer, ClusterIntroduction answer) {
    answers.put(peer, answer);
    final List<Member> members = answer.members();
    hasClusterServed |=
        members.stream().anyMatch(FounderAnswers::hasServed)
            || (!members.isEmpty() && !ids(members).equals(ids(initial.members())));
  }

  /** Drops the answer of a peer that is silent now, since it may list members that are gone. */
  public void forget(long peer) {
    answers.remove(peer);
  }

  public boolean has(long peer) {
    return answers.containsKey(peer);
  }

  public List<ClusterIntroduction> all() {
    return List.copyOf(answers.values());
  }

  /** Whether a peer has reported a member that has served, or a change of the members. */
  public boolean hasClusterServed() {
    return hasClusterServed;
  }

  /** Whether the founder may take part. */
  public boolean suffice() {
    final int founders = initial.members().size();
    return hasClusterServed ? silent().isEmpty() : founders - silent().size() > founders / 2;
  }

  /** Returns the peers that count and have not answered, ordered by id. */
  public List<Member> silent() {
    final Map<Long, Member> peers = new TreeMap<>();
    initial.members().forEach(founder -> peers.put(founder.getID(), founder));
    for (ClusterIntroduction answer : answers.values()) {
      answer.members().stream()
          .filter(member -> hasServed(member) && !member.getIsLearner())
          .forEach(voter -> peers.put(voter.getID(), voter));
    }
    peers.remove(initial.self().getID());
    return peers.values().stream()
        .filter(peer -> !has(peer.getID()) && !isRemovedFounder(peer.getID()))
        .toList();
  }

  private boolean isRemovedFounder(long id) {
    return ids(initial.members()).contains(id)
        && answers.values().stream()
            .anyMatch(answer -> ServedCheck.hasRemovedFounder(answer, initial.id(), id));
  }

  private static boolean hasServed(Member member) {
    return member.getClientURLsCount() > 0;
  }

  private static Set<Long> ids(List<Member> members) {
    return members.stream().map(Member::getID).collect(Collectors.toSet());
  }
}
