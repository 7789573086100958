package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.datadir.RestoredDirectory;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.RunningMember;
import java.io.IOException;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Finds the state that fits the files with which an instance starts. */
record StateAtStart(String name, InstanceFiles files, MemberKeeper keeper) {
  private static final ServerLog log = ServerLog.of(AutopilotLoop.class);

  /** Starts a member whose data has no instance file yet, and takes over its ids. */
  InstanceState read(RandomGenerator random) throws IOException {
    final Optional<InstanceState> stored = files.read();
    if (files.temporary() != null && stored.isPresent()) {
      return stored.get(); // The keeper checks the member's files before it starts on them.
    }
    final boolean hasMember = files.hasMember();
    if (!hasMember) {
      RestoredDirectory.checkNotBegun(files.disk(), files.dataDir());
    }
    if (!hasMember && files.hasStore()) {
      return withoutLog(stored);
    }
    if (stored.isPresent() && (hasMember || !stored.get().isMember())) {
      files.checkOwner(stored.get());
      return stored.get().atStart(random); // A new id is saved with its first vote or cluster.
    }
    if (!hasMember) {
      // A member without its data has lost votes and acknowledgements, so it needs a new id.
      final InstanceState state =
          stored.map(old -> old.renewed(random)).orElse(InstanceState.blank(random));
      files.save(state);
      return state;
    }
    final RunningMember member = keeper.runNow();
    try {
      final InstanceState state = InstanceState.ofMember(member.clusterId(), member.memberId());
      files.save(state);
      return state;
    } catch (IOException e) {
      keeper.end(Host.Hosted::close);
      throw e;
    }
  }

  /**
   * The log may only be misplaced, and on all instances at once. So a member keeps its store, and
   * fails to start until a leader replaces it.
   */
  private InstanceState withoutLog(Optional<InstanceState> stored) throws IOException {
    final String problem =
        "data directory %s has a store but no write-ahead log: check the directory of the log"
            .formatted(files.dataDir());
    final InstanceState state =
        stored.filter(own -> own.cluster().exists()).orElseThrow(() -> new IOException(problem));
    if (state.isMember()) {
      log.error("{}: name={}", problem, name);
    }
    return state;
  }
}
