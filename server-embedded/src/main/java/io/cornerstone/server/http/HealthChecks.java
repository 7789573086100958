package io.cornerstone.server.http;

import com.google.protobuf.ByteString;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.refusal.RefusedException;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The checks behind the health endpoints. Each completes with an error message, or with an empty
 * string if it succeeds.
 */
final class HealthChecks {
  interface Check {
    CompletableFuture<String> run();
  }

  static final String LINEARIZABLE_READ = "linearizable_read";
  static final String NOT_STALLED = "not_stalled";

  private static final RangeRequest ONE_KEY =
      RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).setLimit(1).build();

  private final MemberApi member;

  HealthChecks(MemberApi member) {
    this.member = member;
  }

  /** Returns the types of all active alarms in the cluster. */
  Set<AlarmType> alarms() {
    Set<AlarmType> types = EnumSet.noneOf(AlarmType.class);
    member.alarms().forEach(alarm -> types.add(alarm.getAlarm()));
    return types;
  }

  boolean hasLeader() {
    return member.raftStatus().leader() != 0;
  }

  /** Returns the checks of {@code /livez} by name. */
  Map<String, Check> live() {
    Map<String, Check> checks = new LinkedHashMap<>();
    checks.put("serializable_read", () -> read(true));
    return checks;
  }

  /** Returns the checks of {@code /readyz} by name. */
  Map<String, Check> ready() {
    Map<String, Check> checks = new LinkedHashMap<>();
    checks.put("data_corruption", () -> now(corruption()));
    checks.put("serializable_read", () -> read(true));
    checks.put(LINEARIZABLE_READ, () -> read(false));
    checks.put("non_learner", () -> now(learner()));
    checks.put(NOT_STALLED, () -> now(stall()));
    return checks;
  }

  /** Checks whether a key can be read. */
  CompletableFuture<String> read(boolean serializable) {
    return member
        .range(ONE_KEY.toBuilder().setSerializable(serializable).build(), Identity.SERVER)
        .handle((found, failure) -> failure == null ? "" : reason(failure));
  }

  private String corruption() {
    return alarms().contains(AlarmType.CORRUPT) ? "alarm activated: CORRUPT" : "";
  }

  /** Describes the stall of the member; empty if there is none. */
  String stall() {
    return member
        .stall()
        .map(stall -> stall.cause().text() + " for " + stall.waited().toSeconds() + " s")
        .orElse("");
  }

  private String learner() {
    long self = member.raftStatus().memberId();
    boolean isLearner =
        member.members().stream().anyMatch(any -> any.getID() == self && any.getIsLearner());
    return isLearner ? "the local node is a learner" : "";
  }

  private static CompletableFuture<String> now(String result) {
    return CompletableFuture.completedFuture(result);
  }

  private static String reason(Throwable failure) {
    Throwable cause = Completions.unwrap(failure);
    // Report the missing leader, which is the cause, rather than the failed read.
    boolean isLeaderless =
        cause instanceof RefusedException refused && refused.error() == EtcdError.NO_LEADER;
    return isLeaderless ? "etcdserver: no leader" : String.valueOf(cause.getMessage());
  }
}
