package io.cornerstone.server.membership;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.datadir.RefusedIdException;
import io.cornerstone.server.env.RefusedStartException;
import io.cornerstone.server.env.Setting;
import io.cornerstone.server.env.SettingNames;
import io.cornerstone.server.peer.ClusterIntroduction;
import java.io.IOException;
import java.util.Collections;
import java.util.List;

/**
 * Keeps a member with a new directory from using an id that has already served. Such a member has
 * forgotten its votes and the entries that it has acknowledged, so it could elect a leader that
 * lacks a confirmed write. An id has served once it has published its client URLs.
 */
public final class ServedCheck {
  private ServedCheck() {}

  /**
   * Checks an initial member against the answers of its peers.
   *
   * @throws RefusedIdException with the remedy, if a peer knows that its id has served or was
   *     removed
   */
  public static void checkFounder(InitialCluster initial, List<ClusterIntroduction> answers)
      throws RefusedIdException {
    final Member self = initial.self();
    for (ClusterIntroduction answer : answers) {
      if (hasRemovedFounder(answer, initial.id(), self.getID())) {
        throw removed(self, answer);
      }
    }
    if (hasServed(initial.id(), self.getID(), answers)) {
      throw served(initial.id(), self.getName(), self);
    }
  }

  /**
   * Like {@link #checkFounder}, for a restored member. Its refusal is not recorded, since the same
   * directory may start once all members are restored.
   */
  public static void checkRestored(InitialCluster restored, List<ClusterIntroduction> answers)
      throws IOException {
    try {
      checkFounder(restored, answers);
    } catch (RefusedIdException e) {
      throw new RefusedStartException(names ->
          "a restored member cannot enter a running cluster. To restore the cluster, stop and"
              + " restore all its members. Otherwise, "
              + e.message(names));
    }
  }

  /** Whether this member is a founder of the cluster, and any of the answers knows its removal. */
  public static boolean isRemovedFounder(
      ClusterIntroduction cluster, long memberId, List<ClusterIntroduction> answers) {
    return cluster.founders().stream().anyMatch(founder -> founder.getID() == memberId)
        && answers.stream().anyMatch(one -> hasRemovedFounder(one, cluster.clusterId(), memberId));
  }

  /** A peer lists a founder until its removal. One that needs a first snapshot lists nobody. */
  static boolean hasRemovedFounder(ClusterIntroduction answer, long clusterId, long id) {
    return answer.clusterId() == clusterId
        && !answer.members().isEmpty()
        && answer.members().stream().noneMatch(member -> member.getID() == id);
  }

  /** Whether any of the answers knows that this member has served. */
  public static boolean hasServed(
      long clusterId, long memberId, List<ClusterIntroduction> answers) {
    return answers.stream()
        .filter(answer -> answer.clusterId() == clusterId)
        .flatMap(answer -> answer.members().stream())
        .anyMatch(member -> member.getID() == memberId && member.getClientURLsCount() > 0);
  }

  /** Returns the refusal of a member that has served. It starts with etcd's words. */
  public static RefusedIdException served(long clusterId, String name, Member member) {
    return new RefusedIdException(
        clusterId,
        member.getID(),
        names ->
            ("member %x has already been bootstrapped, and its data is gone. To replace it, run"
                    + " \"cornerstone ctl member remove %1$x\" and %s. If the others have lost their"
                    + " majority for good, first start one of them with %s")
                .formatted(
                    member.getID(),
                    addition(name, member, names),
                    names.of(Setting.FORCE_NEW_CLUSTER)));
  }

  private static RefusedIdException removed(Member self, ClusterIntroduction cluster) {
    final String fact = "member %x was removed from its cluster".formatted(self.getID());
    for (Member successor : cluster.members()) {
      if (!Collections.disjoint(successor.getPeerURLsList(), self.getPeerURLsList())) {
        return successor.getClientURLsCount() > 0
            ? served(cluster.clusterId(), self.getName(), successor)
            : new RefusedIdException(
                cluster.clusterId(),
                self.getID(),
                names -> fact + " and added again: " + startAsAdded(names));
      }
    }
    return new RefusedIdException(
        cluster.clusterId(),
        self.getID(),
        names -> fact + ". To add it again, run " + addition(self.getName(), self, names));
  }

  private static String addition(String name, Member member, SettingNames names) {
    return "\"cornerstone ctl member add %s --peer-urls=%s\" at another member, and %s"
        .formatted(name, PeerUrls.withoutLogins(member), startAsAdded(names));
  }

  private static String startAsAdded(SettingNames names) {
    return "start it with an empty data directory and " + names.of(Setting.JOINS_EXISTING);
  }
}
