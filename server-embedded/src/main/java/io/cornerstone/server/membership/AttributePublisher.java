package io.cornerstone.server.membership;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.raft.RaftStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Publishes this member's name and client URLs to the cluster once there is a leader, unless the
 * cluster has them already. A second publication changes nothing, so a failed one is repeated.
 *
 * <p>Either way the member has caught up at the end: it has applied its publication, or has found
 * an earlier one with a linearizable read.
 */
public final class AttributePublisher {
  private final ClusterMember member;
  private final String name;
  private final List<String> clientUrls;
  private final Duration retryPause;
  private final CompletableFuture<Void> published = new CompletableFuture<>();
  private final AtomicBoolean isUnderWay = new AtomicBoolean();
  private volatile @Nullable CompletableFuture<?> proposal;

  public AttributePublisher(
      ClusterMember member, String name, List<String> clientUrls, Duration retryPause) {
    this.member = member;
    this.name = name;
    this.clientUrls = clientUrls;
    this.retryPause = retryPause;
  }

  /**
   * Completes when the cluster has this member's name and client URLs, and the member has caught
   * up.
   */
  public CompletableFuture<Void> published() {
    return published;
  }

  /** The leader changed. */
  public void leaderIs(RaftStatus status) {
    if (status.leader() != 0 && !published.isDone() && isUnderWay.compareAndSet(false, true)) {
      publish();
    }
  }

  /** The members changed. A snapshot that contains the proposal leaves it without an answer. */
  public void membersChanged() {
    final CompletableFuture<?> open = proposal;
    if (open != null && !published.isDone() && isKnown(wanted())) {
      open.cancel(false);
    }
  }

  private Member wanted() {
    return Member.newBuilder()
        .setID(member.memberId())
        .setName(name)
        .addAllClientURLs(clientUrls)
        .build();
  }

  private void publish() {
    final Member wanted = wanted();
    final boolean wasKnown = isKnown(wanted);
    final CompletableFuture<Boolean> attempt =
        wasKnown ? member.read(true, () -> isKnown(wanted)) : propose(wanted);
    var _ =
        attempt.whenComplete((isPublished, failure) -> {
          if (failure == null && isPublished) {
            published.complete(null);
          } else if (!published.isDone()) {
            final boolean hasAppeared = !wasKnown && isKnown(wanted);
            member.schedule(hasAppeared ? Duration.ZERO : retryPause, this::publish);
          }
        });
  }

  private CompletableFuture<Boolean> propose(Member wanted) {
    final CompletableFuture<?> next =
        member.propose(CommandKind.MEMBER_PUBLISH, wanted.toByteString(), Identity.SERVER);
    proposal = next;
    return next.thenApply(outcome -> true);
  }

  private boolean isKnown(Member wanted) {
    return member.members().stream()
        .anyMatch(known ->
            known.getID() == wanted.getID()
                && known.getName().equals(wanted.getName())
                && known.getClientURLsList().equals(wanted.getClientURLsList()));
  }
}
