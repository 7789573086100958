package io.cornerstone.server.autopilot;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Tells the operator what the instances cannot solve: each problem once, in one line. */
final class Notices {
  private static final String REMEDY =
      "stop the instances of one cluster and delete their data directories";

  private final Timing timing;
  private final Effects effects;
  private final Set<Long> foreignClusters = new TreeSet<>();
  private String problem = "";
  private long rivalId;
  private long rivalSince;
  private long rivalAt;
  private long reportedRivalId;

  Notices(Timing timing, Effects effects) {
    this.timing = timing;
    this.effects = effects;
  }

  void foreignCluster(long own, Report other) {
    if (foreignClusters.add(other.clusterId())) {
      effects.warn(
          "two clusters have met and stay apart: this instance belongs to %x, but %s to %x; %s"
              .formatted(own, other.url(), other.clusterId(), REMEDY));
    }
  }

  /** A second leader with the same cluster id was heard, which is normal for a short time. */
  void rival(Report leader, long now) {
    if (leader.id() != rivalId || now - rivalAt > timing.leave()) {
      rivalId = leader.id();
      rivalSince = now;
    }
    rivalAt = now;
    if (now - rivalSince > timing.dead() && reportedRivalId != rivalId) {
      reportedRivalId = rivalId;
      effects.warn(
          "two clusters have met and stay apart: %s leads another one since a forced start; %s"
              .formatted(leader.url(), REMEDY));
    }
  }

  void notFormed(Profile self, int candidates, Seeds seeds, Set<String> silent) {
    final List<String> missing = seeds.urls().stream().filter(silent::contains).toList();
    final String addresses =
        seeds.urls().isEmpty()
            ? "the name has no address"
            : missing.isEmpty() ? "no call has failed" : "no answer from " + missing;
    report(
        self.mayForm()
            ? "no cluster yet: %d of %d empty instances are there, and %s must agree; %s"
                .formatted(
                    candidates,
                    self.voters(),
                    seeds.isFixed() ? "a majority of the addresses" : "all addresses",
                    addresses)
            : "no cluster to join yet; " + addresses);
  }

  /** A cluster that has never had a leader has no data to recover. */
  void noFirstLeader(List<MemberInfo> founders) {
    report(
        "the new cluster has no first leader yet: a majority of %s must run"
            .formatted(founders.stream().map(MemberInfo::name).toList()));
  }

  void noLeader(List<MemberInfo> voters, Predicate<MemberInfo> isPresent) {
    final List<String> missing =
        voters.stream()
            .filter(isPresent.negate())
            .map(member -> "%s (%x)".formatted(member.name(), member.id()))
            .toList();
    if (voters.size() - missing.size() > voters.size() / 2) {
      report("no leader, although a majority of the voters answers: writes are refused");
      return;
    }
    report(
        ("the majority is lost and writes are refused: %s; the cluster resumes when they return,"
                + " or, if their data is gone for good, when one remaining voter is restarted once"
                + " with --force-new-cluster (ClusterConfig.withForcesNewCluster)")
            .formatted(
                voters.isEmpty()
                    ? "all voters are missing"
                    : "of %d voters, %s are missing".formatted(voters.size(), missing)));
  }

  void leaderFound() {
    if (!problem.isEmpty()) {
      problem = "";
      effects.inform("the cluster has a leader and accepts writes");
    }
  }

  private void report(String line) {
    if (!line.equals(problem)) {
      problem = line;
      effects.warn(line);
    }
  }
}
