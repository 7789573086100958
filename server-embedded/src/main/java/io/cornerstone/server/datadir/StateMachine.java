package io.cornerstone.server.datadir;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.raft.ClusterConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a member and the store that contains it. A snapshot replaces it as a
 * whole.
 */
public final class StateMachine {
  private final Path directory;
  private final Engine engine;
  private final Optional<String> restoreMark;
  private volatile @Nullable Applier applier;

  /** Creates a state machine that is not indexed yet. */
  StateMachine(Path directory, Engine engine) {
    this.directory = directory;
    this.engine = engine;
    this.restoreMark = RestoreMark.read(engine);
  }

  public Path directory() {
    return directory;
  }

  public Engine engine() {
    return engine;
  }

  /** Requires {@link #index}. */
  public Applier applier() {
    return Objects.requireNonNull(applier, "the store is not indexed");
  }

  /**
   * Returns the {@link RestoreMark}. A store that has applied nothing has none yet, since it may
   * still get the snapshot of a restored cluster. Requires {@link #index}. Any thread.
   */
  public Optional<String> restoreMark() {
    return applier().applied().index() == 0 ? Optional.empty() : restoreMark;
  }

  public boolean isIndexed() {
    return applier != null;
  }

  /** Reads the whole store, and builds the state in memory. */
  public void index() {
    applier = Applier.open(engine);
  }

  /** The configuration of Raft according to the applied members. Apply thread only. */
  public ClusterConfig config() {
    return config(applier().members());
  }

  public static ClusterConfig config(List<Member> members) {
    final TreeSet<Long> voters = new TreeSet<>();
    final TreeSet<Long> learners = new TreeSet<>();
    for (Member member : members) {
      (member.getIsLearner() ? learners : voters).add(member.getID());
    }
    return new ClusterConfig(voters, learners);
  }
}
