package io.cornerstone.server.member;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.datadir.InitialCluster;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.PeerNetwork;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Asks the peers of a founder with an empty log, until a quorum, itself included, has answered and
 * none knows that it has served. Such a founder may have lost its disk. Runs on one executor, and
 * never blocks.
 */
final class FounderCheck {
  private static final ServerLog log = ServerLog.of(FounderCheck.class);

  /** One round for each heartbeat, so 5 s by default. Founders rarely start at the same moment. */
  private static final int ROUNDS_BEFORE_LOG = 50;

  private final InitialCluster initial;
  private final Rule rule;
  private final PeerNetwork peers;
  private final SerialExecutor executor;
  private final MemberOptions options;
  private final Runnable onPassed;
  private final Consumer<IOException> onRefused;
  private final Map<Long, ClusterIntroduction> answers = new TreeMap<>();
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
  }

  /** Any thread, after the start of the network. */
  void start() {
    executor.execute(this::round);
  }

  /** Asks a peer that has just connected, without waiting for the next round. Any thread. */
  void connected(long member) {
    if (!isOver) {
      executor.execute(
          () -> silent().stream().filter(peer -> peer.getID() == member).forEach(this::ask));
    }
  }

  private void round() {
    if (isOver) {
      return;
    }
    if (++rounds == ROUNDS_BEFORE_LOG) {
      log.info(
          "the log is empty, so the member waits until a quorum of the initial members has"
              + " answered: name={} silent={}",
          options.name(),
          silent().stream().map(Member::getName).toList());
    }
    silent().forEach(this::ask);
    executor.schedule(options.heartbeatInterval(), this::round);
  }

  private List<Member> silent() {
    return initial.members().stream()
        .filter(peer -> peer.getID() != initial.identity().memberId())
        .filter(peer -> !answers.containsKey(peer.getID()))
        .toList();
  }

  private void ask(Member peer) {
    var unused =
        peers
            .introduce(peer.getID(), options.requestTimeout())
            .thenAccept(answer -> executor.execute(() -> answered(peer.getID(), answer)));
  }

  private void answered(long peer, ClusterIntroduction answer) {
    if (isOver || answer.clusterId() != initial.id()) {
      return;
    }
    answers.put(peer, answer);
    try {
      rule.check(initial, List.copyOf(answers.values()));
    } catch (IOException refusal) {
      isOver = true;
      onRefused.accept(refusal);
      return;
    }
    if (1 + answers.size() > initial.members().size() / 2) {
      isOver = true;
      onPassed.run();
    }
  }
}
