package io.cornerstone.server.autopilot;

import io.cornerstone.server.autopilot.cluster.LogEnd;
import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.local.MemberStatus;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.voters.Change;
import io.cornerstone.server.autopilot.voters.LeaderView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The data of a member, and as much of Raft as an autopilot can observe: elections, quorums, and
 * changes of the members. A log is only its last position, and replication takes no time.
 */
final class ModelMember {
  private static final long ELECTION = ModelSite.TIMING.election();

  final long clusterId;
  final long id;

  /** Names the writes that it holds. Two histories of one cluster have different names. */
  String history;

  List<MemberInfo> members;
  Set<Long> removed = Set.of();
  long term = 1;
  LogEnd log = new LogEnd(1, 1);

  private final List<MemberInfo> founders;
  private boolean leads;
  private boolean hasServed;
  private long heardAt; // From its leader, or from a quorum if it leads.
  private long downUntil;
  private Map<Long, Long> matched = Map.of();

  ModelMember(long clusterId, long id, String history, List<MemberInfo> members) {
    this.clusterId = clusterId;
    this.id = id;
    this.history = history;
    this.members = members;
    this.founders = members;
  }

  /** Starts on the data, and knows nothing else. */
  void start(long now) {
    leads = false;
    hasServed = false;
    heardAt = now;
  }

  boolean isUp(long now) {
    return now >= downUntil;
  }

  /** Whether it leads, and a quorum has confirmed that in this step. */
  boolean serves(long now) {
    return leads && heardAt == now;
  }

  MemberStatus status(boolean hasLeader) {
    return new MemberStatus(
        hasServed ? Report.Condition.SERVING : Report.Condition.IDLE,
        leads,
        members,
        hasLeader ? LogEnd.UNKNOWN : log,
        0,
        false);
  }

  LeaderView view() {
    return new LeaderView(term, log.index(), members, founders, removed, matched);
  }

  /**
   * @param peers the members that it lists and reaches
   */
  void step(List<ModelMember> peers, long now) {
    if (peers.stream().anyMatch(peer -> peer.removed.contains(id))) {
      downUntil = now + 2 * ELECTION; // It stops, and its instance starts it again.
      start(downUntil);
    } else if (leads) {
      replicate(peers, now);
    } else if (now - heardAt > ELECTION && isVoter(id)) {
      campaign(peers, now);
    }
  }

  private void campaign(List<ModelMember> peers, long now) {
    final List<ModelMember> votes =
        peers.stream()
            .filter(peer -> !peer.leads && now - peer.heardAt > ELECTION)
            .filter(peer -> !peer.log.isNewerThan(log))
            .toList();
    if (isQuorum(votes)) {
      term = Math.max(term, peers.stream().mapToLong(peer -> peer.term).max().orElse(0)) + 1;
      log = new LogEnd(term, log.index() + 1);
      leads = true;
      replicate(votes, now);
    }
  }

  private void replicate(List<ModelMember> peers, long now) {
    if (peers.stream().anyMatch(peer -> peer.term > term)) {
      leads = false;
      return;
    }
    matched = new TreeMap<>();
    for (ModelMember peer : peers) {
      peer.leads = false;
      peer.hasServed = true;
      peer.heardAt = now;
      peer.term = term;
      peer.log = log;
      peer.history = history;
      peer.members = members;
      peer.removed = removed;
      matched.put(peer.id, log.index());
    }
    if (isQuorum(peers)) {
      heardAt = now;
      hasServed = true;
    }
    leads = now - heardAt <= ELECTION;
  }

  private boolean isQuorum(List<ModelMember> others) {
    return 1 + others.stream().filter(peer -> isVoter(peer.id)).count()
        > MemberInfo.voters(members).size() / 2;
  }

  private boolean isVoter(long member) {
    return MemberInfo.contains(MemberInfo.voters(members), member);
  }

  /** Commits a change that its autopilot has decided on. */
  void make(Change change) {
    final long changed = change.memberId();
    final List<MemberInfo> next = new ArrayList<>(members);
    final MemberInfo old = next.stream().filter(one -> one.id() == changed).findAny().orElse(null);
    next.remove(old);
    if (old == null) {
      next.add(new MemberInfo(changed, "", change.peerUrls(), List.of(), true));
    } else if (change.kind() == Change.Kind.REMOVE) {
      remove(List.of(changed));
    } else if (change.kind() == Change.Kind.MOVE) {
      next.add(new MemberInfo(changed, "", change.peerUrls(), List.of(), old.isLearner()));
    } else {
      next.add(new MemberInfo(changed, "", old.peerUrls(), List.of(), false));
      leads = change.kind() != Change.Kind.LEAD;
    }
    members = List.copyOf(next);
    log = new LogEnd(term, log.index() + 1);
  }

  /** Becomes the only voter. */
  void recover(String url) {
    remove(members.stream().map(MemberInfo::id).filter(other -> other != id).toList());
    members = List.of(Instances.voter(id, url));
    log = new LogEnd(++term, log.index() + 1);
    history += " recovered at " + url;
  }

  private void remove(List<Long> ids) {
    removed = new TreeSet<>(removed);
    removed.addAll(ids);
  }
}
