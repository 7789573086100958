package io.cornerstone.server.upkeep;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.Clock;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.refusal.RefusedException;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Compacts the store automatically. The policy runs on every member, so that each can take over as
 * leader; only the leader compacts.
 */
public final class AutoCompaction {
  private static final ServerLog log = ServerLog.of(AutoCompaction.class);

  private final MaintainedMember member;
  private final CompactionPolicy policy;
  private final SerialExecutor executor;
  private final Clock clock;

  /**
   * @param executor runs the policy
   */
  public AutoCompaction(
      MaintainedMember member, CompactionPolicy policy, SerialExecutor executor, Clock clock) {
    this.member = member;
    this.policy = policy;
    this.executor = executor;
    this.clock = clock;
  }

  /** Checks the policy at its interval until the executor is closed. */
  public void start() {
    executor.schedule(policy.pause(), this::check);
  }

  private void check() {
    final long revision =
        policy.due(clock.monotonicNanos(), member.store().currentRevision(), member.isLeader());
    if (revision > 0) {
      compact(revision);
    }
    start();
  }

  private void compact(long revision) {
    final CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    member
        .propose(CommandKind.COMPACT, request.toByteString(), Identity.SERVER)
        .whenComplete((done, failure) -> executor.execute(() -> compacted(revision, failure)));
  }

  private void compacted(long revision, @Nullable Throwable failure) {
    final Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    if (cause == null || isCompactedAlready(cause)) {
      policy.done(clock.monotonicNanos(), revision);
      log.info("auto compaction: member={} revision={}", member.name(), revision);
    } else {
      log.warn(
          "auto compaction failed: member={} revision={} reason={}",
          member.name(),
          revision,
          cause.getMessage());
    }
  }

  private static boolean isCompactedAlready(Throwable failure) {
    return failure instanceof RefusedException refused && refused.error() == EtcdError.COMPACTED;
  }
}
