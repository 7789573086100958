package io.cornerstone.server.membership;

import io.cornerstone.server.apply.Applier;
import io.cornerstone.server.env.FailStop;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.PeerNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Brings an applied change of the members into effect on this member: updates its links to peers,
 * and stops it if it was removed.
 */
public final class MembershipUpdater {
  private static final ServerLog log = ServerLog.of(MembershipUpdater.class);

  /** A removed member stops after this delay, in which its callers and peers get their answers. */
  private static final Duration LINGER = Duration.ofSeconds(1);

  private final long self;
  private final PeerNetwork peers;
  private final SerialExecutor executor;
  private final FailStop failStop;
  private final AtomicBoolean isLeaving = new AtomicBoolean();

  /**
   * @param executor stops a removed member after a delay; must run tasks until then
   */
  public MembershipUpdater(
      long self, PeerNetwork peers, SerialExecutor executor, FailStop failStop) {
    this.self = self;
    this.peers = peers;
    this.executor = executor;
    this.failStop = failStop;
  }

  /** The members changed, or are known for the first time. Apply thread only. */
  public void update(Applier applier) {
    if (applier.removedMembers().contains(self)) {
      leave();
      return; // Keeps all links: the other members may still need this entry.
    }
    final PeerUrls urls = PeerUrls.of(applier.members(), self, List.of());
    peers.update(urls.own(), urls.others(), applier.removedMembers());
  }

  /** Stops this member, because it or a peer has applied its removal. Any thread. */
  public void leave() {
    if (isLeaving.compareAndSet(false, true)) {
      log.info("member is removed: member={}", Long.toHexString(self));
      executor.schedule(LINGER, () -> failStop.fail(new MemberRemovedException(self)));
    }
  }
}
