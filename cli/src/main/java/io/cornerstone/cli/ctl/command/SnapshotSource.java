package io.cornerstone.cli.ctl.command;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;

import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.maintenance.StatusResult;
import java.util.Collections;
import java.util.List;

/** An endpoint that has answered {@code snapshot save} with its status. */
record SnapshotSource(String endpoint, StatusResult status) {
  /**
   * Returns the leader, or else the member with the highest applied index that has a leader.
   *
   * @throws Failure if no member has a leader, or the members belong to different clusters
   */
  static SnapshotSource choose(List<SnapshotSource> answers) {
    // Members without a leader count here: they may be the cluster that the user wants to save.
    if (answers.stream().map(SnapshotSource::clusterId).distinct().count() > 1) {
      throw new Failure(
          Failure.ERROR,
          answers.stream()
              .map(one -> "%s has cluster id %x".formatted(one.endpoint, one.clusterId()))
              .collect(joining(", ", "the endpoints belong to different clusters: ", "")));
    }
    List<SnapshotSource> usable = answers.stream().filter(SnapshotSource::hasLeader).toList();
    if (usable.isEmpty()) {
      throw new Failure(Failure.ERROR, "no endpoint answers and has a leader");
    }
    // A leader that is cut off may not know yet that a later term has another one.
    long term = Collections.max(usable, comparingLong(SnapshotSource::term)).term();
    return usable.stream()
        .filter(one -> one.status.isLeader() && one.term() == term)
        .findFirst()
        .orElseGet(() -> Collections.max(usable, comparingLong(SnapshotSource::appliedIndex)));
  }

  boolean hasLeader() {
    return status.leaderId() != 0;
  }

  String description() {
    return "%s (%sapplied index %d)"
        .formatted(endpoint, status.isLeader() ? "leader, " : "", appliedIndex());
  }

  private long clusterId() {
    return status.header().clusterId();
  }

  private long term() {
    return status.raft().term();
  }

  private long appliedIndex() {
    return status.raft().appliedIndex();
  }
}
