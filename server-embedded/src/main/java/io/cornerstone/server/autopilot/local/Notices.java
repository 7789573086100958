package io.cornerstone.server.autopilot.local;

import io.cornerstone.server.autopilot.cluster.MemberInfo;
import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.discovery.Seeds;
import io.cornerstone.server.autopilot.report.Profile;
import io.cornerstone.server.autopilot.report.Report;
import io.cornerstone.server.autopilot.voters.Placement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tells the operator of problems that the instances cannot solve. Each problem is logged once, in
 * one line.
 */
public final class Notices {
  private static final String REMEDY =
      "stop the instances of one cluster and move their data directories away";
  private static final String NAMES = "give each application a cluster name of its own";

  private static final String CROWDED_HOST =
      "a majority of the voters runs on host %s, whose loss would stop the cluster: run instances on more hosts";
  private static final String CROWDED_ZONE =
      "the loss of zone %s would leave no majority of the voters, and stop the cluster: run instances in at least three zones";
  private static final int URLS_MAX = 8;

  private final String url;
  private final Timing timing;
  private final Effects effects;
  private final Set<Long> foreignClusters = new TreeSet<>();
  private final Map<Long, Long> foreignSince = new TreeMap<>(); // By cluster id.
  private final Set<String> meetings = new TreeSet<>(); // The lines about other leaders.
  private final Set<String> otherNames = new TreeSet<>();
  private final Set<String> duplicates = new TreeSet<>(); // It holds their URLs.
  private final Set<Long> unreachable = new TreeSet<>();
  private String problem = "";
  private boolean isWarned; // That problem was logged as a warning.
  private long quietUntil; // Until then, a problem may still pass by itself.
  private long prevailedOver; // The run of a leader.
  private long rivalId;
  private long rivalSince;
  private long rivalAt;
  private long reportedRivalId;
  private String crowding = "";
  private long crowdedSince;
  private String warnedCrowding = "";

  public Notices(String url, Timing timing, Effects effects, long now) {
    this.url = url;
    this.quietUntil = now + timing.leaderless();
    this.timing = timing;
    this.effects = effects;
  }

  /** Returns whether it is time to look for a problem; if so, the next time is set. */
  public boolean isDue(long now) {
    final boolean isDue = now - quietUntil > 0;
    if (isDue) {
      postpone(now);
    }
    return isDue;
  }

  public void postpone(long now) {
    quietUntil = now + timing.dead();
  }

  /** Warns of a second cluster, unless the leaders may still settle which of the two goes on. */
  public void foreignCluster(long own, Report other, long now) {
    final long since = foreignSince.computeIfAbsent(other.clusterId(), id -> now);
    final boolean maySettle = now - since <= timing.leave();
    if (!maySettle && foreignClusters.add(other.clusterId())) {
      effects.warn(
          ("two clusters have met and stay apart: this instance belongs to %x, but %s to %x; for"
                  + " two applications, %s; else %s")
              .formatted(own, other.url(), other.clusterId(), NAMES, REMEDY));
    }
  }

  /**
   * Notes a second leader with the same cluster id. That is normal during an election, so the
   * warning comes only if it lasts.
   */
  public void rival(Report leader, long now) {
    if (leader.id() != rivalId || now - rivalAt > timing.leave()) {
      rivalId = leader.id();
      rivalSince = now;
    }
    rivalAt = now;
    if (now - rivalSince > timing.dead() && reportedRivalId != rivalId) {
      reportedRivalId = rivalId;
      effects.warn(
          "two clusters have met and stay apart: %s leads another history of this cluster; %s"
              .formatted(leader.url(), REMEDY));
    }
  }

  /** This instance leads, and has met a leader with which it cannot apply the rule. */
  public void twoClusters(long own, Report leader, String obstacle) {
    if (meetings.add(leader.clusterId() + obstacle)) {
      effects.warn(
          ("two clusters have met and stay apart: this instance leads %x, and %s leads %x; neither"
                  + " stops, since %s; for two applications, %s; else %s")
              .formatted(own, leader.url(), leader.clusterId(), obstacle, NAMES, REMEDY));
    }
  }

  /** This instance leads, and has accepted the offer of another leader to stop. */
  public void prevailed(Report loser, long loserRevision, long ownRevision) {
    if (prevailedOver != loser.run()) {
      prevailedOver = loser.run();
      effects.warn(
          ("two clusters have met: this one goes on, and cluster %x of %s stops and keeps its data;"
                  + " a lock may have had a holder in each; %s")
              .formatted(loser.clusterId(), loser.url(), tokens(loserRevision, ownRevision)));
    }
  }

  public static String yielded(long own, Report winner, long ownRevision, long winnerRevision) {
    return "cluster %x has stopped, and cluster %x of %s goes on; %s"
        .formatted(own, winner.clusterId(), winner.url(), tokens(ownRevision, winnerRevision));
  }

  public static String leaderYielded(long own, Report witness) {
    return "cluster %x has stopped, as %s reports, and the log of its last leader names the other one"
        .formatted(own, witness.url());
  }

  public static String servedBeside(
      long own, Report leader, long ownRevision, long leaderRevision) {
    return "this member of cluster %x may hold writes that are lacking in the cluster of %s, which goes on; %s"
        .formatted(own, leader.url(), tokens(ownRevision, leaderRevision));
  }

  private static String tokens(long stopped, long goingOn) {
    if (stopped == 0) {
      return "the fencing tokens of the stopped cluster are not known, and may be the greater ones";
    }
    return stopped > goingOn
        ? ("the fencing tokens of the stopped cluster were greater (%d against %d), so a resource"
                + " that has seen them refuses the new holders until you reset its token")
            .formatted(stopped, goingOn)
        : "the fencing tokens of the stopped cluster were not greater";
  }

  /** This instance has stopped, or has started on data that was stopped. */
  public void stopped(String reason, boolean hasData) {
    final String remedy;
    if (!hasData) {
      remedy = "it has no data; restart it to join the other cluster";
    } else if (effects.isDataTemporary()) {
      remedy =
          "its data is temporary, and ends with this process; restart it to join the other cluster";
    } else {
      remedy =
          "its data is kept; to join the other cluster, move the data directory away and restart it;"
              + " to use this data instead, stop the other cluster, delete the file"
              + " \"instance.stopped\" in the data directories of this one, and restart its instances";
    }
    report(
        "two clusters have met: %s; this instance is not ready, and %s".formatted(reason, remedy));
  }

  public void otherSecret(List<String> urls) {
    report(
        ("%s answer with another secret or certificate, so this instance neither joins them nor forms a cluster, and resumes its own only if that is larger:"
                + " give it their secret, which a rotation must keep as the accepted secret; if they belong to another application, remove their addresses")
            .formatted(some(urls)));
  }

  public void notFormed(
      Profile self, int candidates, Seeds seeds, List<String> silent, boolean isStarting) {
    final String addresses =
        seeds.urls().isEmpty()
            ? "; the name has no address"
            : silent.isEmpty() ? "" : "; no answer from " + some(silent);
    final String line;
    if (!self.mayForm()) {
      line = "no cluster to join yet" + addresses;
    } else if (candidates < self.voters()) {
      line =
          "no cluster yet: %d of %d instances have started%s"
              .formatted(candidates, self.voters(), addresses);
    } else if (silent.isEmpty()) {
      line = "no cluster yet: the instances are agreeing on the first voters" + addresses;
    } else {
      line =
          ("no cluster yet: %s must agree, since a silent one may hold the data%s; start the instances there, or remove those addresses, as by deleting their pods")
              .formatted(
                  seeds.isFixed() ? "a majority of the addresses" : "all addresses of the name",
                  addresses);
    }
    report(line, isStarting);
  }

  /**
   * Reports that a new cluster has had no leader yet. It has no data, so this does not advise a
   * recovery.
   */
  public void noFirstLeader(List<MemberInfo> founders) {
    report(
        "the new cluster has no first leader yet: a majority of %s must run"
            .formatted(founders.stream().map(MemberInfo::name).toList()),
        true);
  }

  /**
   * Reports missing voters without a warning. This instance has only just started, and they may be
   * starting too.
   */
  public void awaitsVoters(List<MemberInfo> voters, List<MemberInfo> missing) {
    report("waiting for the voters to start: " + absence(voters, missing), true);
  }

  public void noLeader(List<MemberInfo> voters, List<MemberInfo> missing) {
    report("this instance finds no leader, and keeps trying: " + absence(voters, missing));
  }

  /** A recovery could lose the writes of these voters, which may only be waiting for room. */
  public void membersFailed(List<MemberInfo> failed) {
    report(
        ("this instance finds no leader: %s answer, but their members have failed; keep them running, and see their logs;"
                + " if their disks are full, make room; only if their data is damaged, run %s")
            .formatted(failed.stream().map(MemberInfo::name).toList(), command(url)));
  }

  public void cutOff(Report served) {
    report(
        "this instance cannot reach the leader, although %s can: check the network between the peer ports"
            .formatted(served.url()));
  }

  public void majorityLost(List<MemberInfo> voters, List<MemberInfo> missing) {
    report(
        ("the majority is lost and writes are refused: %s; the cluster resumes when they return;"
                + " if their processes and their data are gone for good, keep this instance running and run %s")
            .formatted(absence(voters, missing), command(url)));
  }

  private static String absence(List<MemberInfo> voters, List<MemberInfo> missing) {
    if (voters.isEmpty()) {
      return "no voter has answered";
    }
    return missing.isEmpty()
        ? "all voters answer"
        : "of %d voters, %s are missing"
            .formatted(
                voters.size(),
                missing.stream()
                    .map(member -> "%s (%x)".formatted(member.name(), member.id()))
                    .toList());
  }

  private static String some(List<String> urls) {
    return urls.size() <= URLS_MAX
        ? urls.toString()
        : "%s and %d more".formatted(urls.subList(0, URLS_MAX), urls.size() - URLS_MAX);
  }

  /**
   * Reports that an empty instance neither forms nor joins a cluster, since a neighbour belongs to
   * one.
   */
  public void notJoined(Report neighbour, Set<Long> liveClusters, boolean isStarting) {
    final String owner =
        "%s belongs to cluster %x".formatted(neighbour.url(), neighbour.clusterId());
    if (liveClusters.size() > 1) {
      report(
          "the addresses lead to the live clusters %s, so this instance joins none: %s"
              .formatted(hex(liveClusters), NAMES));
    } else if (neighbour.isStopped()) {
      report(owner + ", which has stopped in favour of another cluster: see the log there");
    } else if (neighbour.hasLeader()) {
      report(
          "not joining yet: " + owner + ", but the addresses do not lead to its leader",
          isStarting);
    } else if (isStarting) {
      report("waiting for the voters to start: " + owner + ", which has no leader", true);
    } else {
      report(
          "%s, which has no leader; if the data of its voters is gone for good, run %s"
              .formatted(owner, command(neighbour.url())));
    }
  }

  public void heldBack(long own) {
    report(
        ("the data directory belongs to cluster %x, but the addresses have led to another one, so"
                + " the member does not start: to join that one, move this directory away and restart;"
                + " to use this data, stop that one, move its directories away, and restart;"
                + " for two applications, %s")
            .formatted(own, NAMES));
  }

  public void duplicate(Report other) {
    if (duplicates.add(other.url())) {
      effects.warn(
          ("the id %x is also used by %s, so one data directory is a copy of the other: the leader"
                  + " gives the copy a new id; if that does not happen, stop the copy and delete"
                  + " its directory")
              .formatted(other.id(), other.url()));
    }
  }

  public void unreachable(Report standby) {
    if (unreachable.add(standby.id())) {
      effects.warn(
          "a vote is free, but the leader cannot call %s: check its advertised peer URL"
              .formatted(standby.url()));
    }
  }

  /** Warns of a host or zone that must not fail. A deployment may crowd the voters for a moment. */
  public void placement(Optional<Placement> voters, long now) {
    final String line =
        voters
            .flatMap(Placement::hostOfMajority)
            .map(CROWDED_HOST::formatted)
            .or(() -> voters.flatMap(Placement::zoneOfMajority).map(CROWDED_ZONE::formatted))
            .orElse("");
    if (!line.equals(crowding)) {
      crowding = line;
      crowdedSince = now;
    }
    if (!line.isEmpty() && now - crowdedSince > timing.patience() && !line.equals(warnedCrowding)) {
      warnedCrowding = line;
      effects.warn(line);
    }
  }

  public void otherName(Report other) {
    if (otherNames.add(other.profile().clusterName())) {
      effects.inform(
          "ignoring %s, whose cluster has another name: %s"
              .formatted(other.url(), other.profile().clusterName()));
    }
  }

  private static String command(String url) {
    return "\"cornerstone recover --join %s\" with the secret of the instances"
        .formatted(url.replaceFirst("^\\w+://", ""));
  }

  private static List<String> hex(Set<Long> ids) {
    return ids.stream().map(Long::toHexString).toList();
  }

  public void leaderFound() {
    if (!problem.isEmpty()) {
      problem = "";
      effects.inform("the cluster has a leader and accepts writes");
    }
  }

  private void report(String line) {
    report(line, false);
  }

  /**
   * @param isOrdinary whether every start may pass through this state
   */
  private void report(String line, boolean isOrdinary) {
    if (line.equals(problem) && (isWarned || isOrdinary)) {
      return;
    }
    problem = line;
    isWarned = !isOrdinary;
    if (isOrdinary) {
      effects.inform(line + effects.silenceHint());
    } else {
      effects.warn(line + effects.silenceHint());
    }
  }
}
