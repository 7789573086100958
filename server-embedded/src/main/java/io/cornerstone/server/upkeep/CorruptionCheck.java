package io.cornerstone.server.upkeep;

import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.env.SerialExecutor;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.peer.PeerHash;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/**
 * Compares the data of all members by checksum. Equal logs produce equal data, so a difference
 * means that a member's data is corrupt. The alarm then stops all writes to the cluster until an
 * operator disarms it.
 */
public final class CorruptionCheck {
  private static final ServerLog log = ServerLog.of(CorruptionCheck.class);

  private final MaintainedMember member;
  private final HashCalls hashes;
  private final SerialExecutor executor;

  /**
   * @param executor schedules the periodic check
   */
  public CorruptionCheck(MaintainedMember member, HashCalls hashes, SerialExecutor executor) {
    this.member = member;
    this.hashes = hashes;
    this.executor = executor;
  }

  /**
   * Compares this member's data with that of the members that answer. Fails with an IOException of
   * one line if it differs.
   */
  public CompletableFuture<Void> compareWithPeers() {
    return hashes
        .here(0)
        .thenCompose(own ->
            hashes
                .others(own.revision())
                .thenAccept(others -> refuse(HashComparison.different(own, others), own)));
  }

  private void refuse(List<Long> different, PeerHash own) {
    if (!different.isEmpty()) {
      throw new CompletionException(
          new IOException(
              "member %s found data inconsistency with peers: other data at revision %d than %s"
                  .formatted(name(member.memberId()), own.revision(), names(different))));
    }
  }

  /** Starts a check after each pause. Only the leader checks. */
  public void every(Duration pause) {
    executor.schedule(
        pause,
        () -> {
          if (!member.isLeader()) {
            every(pause);
            return;
          }
          check()
              .whenComplete((done, failure) -> {
                if (failure != null) {
                  log.warn(
                      "data not compared: member={} reason={}",
                      member.name(),
                      failure.getMessage());
                }
                every(pause);
              });
        });
  }

  /** Compares once, as the leader, and raises an alarm for each suspect. */
  private CompletableFuture<Void> check() {
    return hashes
        .here(0)
        .thenCompose(before ->
            hashes
                .others(before.revision())
                .thenCompose(others ->
                    hashes
                        .hereConfirmed()
                        .thenApply(after ->
                            HashComparison.suspects(member.memberId(), before, after, others))))
        .thenCompose(this::raiseAlarms);
  }

  private CompletableFuture<Void> raiseAlarms(List<Long> suspects) {
    CompletableFuture<Void> all = CompletableFuture.completedFuture(null);
    for (long suspect : suspects) {
      final AlarmMember alarm =
          AlarmMember.newBuilder().setMemberID(suspect).setAlarm(AlarmType.CORRUPT).build();
      if (!member.alarms().contains(alarm)) {
        log.error(
            "members have different data: member={} suspect={}", member.name(), name(suspect));
        all = all.thenCompose(done -> raise(alarm));
      }
    }
    return all;
  }

  private CompletableFuture<Void> raise(AlarmMember alarm) {
    final AlarmRequest request =
        AlarmRequest.newBuilder()
            .setAction(AlarmRequest.AlarmAction.ACTIVATE)
            .setMemberID(alarm.getMemberID())
            .setAlarm(alarm.getAlarm())
            .build();
    return member
        .propose(CommandKind.ALARM, request.toByteString(), Identity.SERVER)
        .thenAccept(outcome -> log.info("corruption alarm: suspect={}", name(alarm.getMemberID())));
  }

  private static String name(long member) {
    return Long.toHexString(member);
  }

  private static String names(List<Long> members) {
    return members.stream().map(CorruptionCheck::name).collect(Collectors.joining(", "));
  }
}
