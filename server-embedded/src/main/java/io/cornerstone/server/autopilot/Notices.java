package io.cornerstone.server.autopilot;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Tells the operator what the instances cannot solve: each problem once, in one line. */
final class Notices {
  private final Effects effects;
  private final Set<Long> foreignClusters = new TreeSet<>();
  private String problem = "";

  Notices(Effects effects) {
    this.effects = effects;
  }

  void foreignCluster(long own, Report other) {
    if (foreignClusters.add(other.clusterId())) {
      effects.warn(
          ("two clusters have met and stay apart: this instance belongs to %x, but %s to %x; stop"
                  + " the instances of one cluster and delete their data directories")
              .formatted(own, other.url(), other.clusterId()));
    }
  }

  void notFormed(Profile self, int candidates, Seeds seeds, Set<String> silent) {
    final List<String> missing = seeds.urls().stream().filter(silent::contains).toList();
    final String addresses =
        seeds.urls().isEmpty() ? "the name has no address" : "no answer from " + missing;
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

  void noLeader(List<Seat> voters, Predicate<Seat> isPresent) {
    final List<String> missing =
        voters.stream()
            .filter(isPresent.negate())
            .map(seat -> "%s (%x)".formatted(seat.name(), seat.id()))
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
