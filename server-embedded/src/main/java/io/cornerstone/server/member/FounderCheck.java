package io.cornerstone.server.member;

import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.membership.FounderAnswers;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.PeerNetwork;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Asks the peers of a founder with an empty log, until the {@link FounderAnswers} suffice and none
 * knows that it has served. Such a founder may have lost its disk. Runs on one executor, and never
 * blocks.
 */
final class FounderCheck {
  private static final ServerLog log = ServerLog.of(FounderCheck.class);

  /** One round for each heartbeat, so 5 s by default. Founders rarely start at the same moment. */
  private static final int ROUNDS_BEFORE_LOG = 50;

  /** A minute by default. */
  private static final int ROUNDS_BETWEEN_LOGS = 600;

  private final InitialCluster initial;
  private final Rule rule;
  private final PeerNetwork peers;
  private final SerialExecutor executor;
  private final MemberOptions options;
  private final Runnable onPassed;
  private final Consumer<IOException> onRefused;
  private final FounderAnswers answers;
  private final Set<Long> asked = new TreeSet<>(); // Asked again in each round, as members change.
  private volatile boolean isOver;
  private long rounds;

  /** Throws if the answers forbid the founder to take part. */
  interface Rule {
    void check(InitialCluster initial, List<ClusterIntroduction> answers) throws IOException;
  }

  FounderCheck(
      InitialCluster initial,
      Rule rule,
      PeerNetwork peers,
      SerialExecutor executor,
      MemberOptions options,
      Runnable onPassed,
      Consumer<IOException> onRefused) {
    this.initial = initial;
    this.rule = rule;
    this.peers = peers;
    this.executor = executor;
    this.options = options;
    this.onPassed = onPassed;
    this.onRefused = onRefused;
    this.answers = new FounderAnswers(initial);
  }

  /** Any thread, after the start of the network. */
  void start() {
    executor.execute(this::round);
  }

  /**
   * Asks a peer that has just connected, without waiting for the next round. It may be no founder,
   * and the only one that is left. Any thread.
   */
  void connected(long member) {
    if (!isOver) {
      executor.execute(() -> {
        if (!answers.has(member)) {
          ask(member);
        }
      });
    }
  }

  private void round() {
    if (isOver) {
      return;
    }
    if (++rounds % ROUNDS_BETWEEN_LOGS == ROUNDS_BEFORE_LOG) {
      logWait();
    }
    answers.silent().forEach(peer -> asked.add(peer.getID()));
    List.copyOf(asked).forEach(this::ask);
    executor.schedule(options.heartbeatInterval(), this::round);
  }

  private void logWait() {
    final List<String> silent =
        answers.silent().stream()
            .map(peer -> "%s (%x)".formatted(peer.getName(), peer.getID()))
            .toList();
    if (answers.hasClusterServed()) {
      log.warn(
          "the log is empty and the cluster has served, so the member waits until all others have"
              + " answered. Start the silent ones, or remove those that are gone with"
              + " \"cornerstone ctl member remove\". If the others have lost their majority for"
              + " good, stop all members, and start the one with the newest data with"
              + " --force-new-cluster or ClusterConfig.withForcesNewCluster: name={} silent={}",
          options.name(),
          silent);
    } else {
      log.info(
          "the log is empty, so the member waits until a quorum of the initial members has"
              + " answered: name={} silent={}",
          options.name(),
          silent);
    }
  }

  private void ask(long peer) {
    asked.add(peer);
    final boolean hasAnswered = answers.has(peer);
    var _ =
        peers
            .introduce(peer, options.requestTimeout())
            .whenComplete((answer, failure) -> {
              if (failure == null) {
                executor.execute(() -> answered(peer, answer));
              } else if (hasAnswered) {
                executor.execute(() -> answers.forget(peer));
              }
            });
  }

  private void answered(long peer, ClusterIntroduction answer) {
    if (isOver || answer.clusterId() != initial.id()) {
      return;
    }
    answers.put(peer, answer);
    try {
      rule.check(initial, answers.all());
    } catch (IOException refusal) {
      isOver = true;
      onRefused.accept(refusal);
      return;
    }
    if (answers.suffice()) {
      isOver = true;
      onPassed.run();
    }
  }
}
