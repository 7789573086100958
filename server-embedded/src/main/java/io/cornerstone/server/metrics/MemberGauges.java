package io.cornerstone.server.metrics;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.member.MemberApi;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.rpc.ServerVersion;
import io.cornerstone.server.watch.WatchCounts;

/** Gauges of a member's state, which are read on each scrape. */
final class MemberGauges {
  private final MemberApi member;

  private MemberGauges(MemberApi member) {
    this.member = member;
  }

  static void register(Instruments make, MemberApi member) {
    MemberGauges gauges = new MemberGauges(member);
    gauges.registerRaft(make);
    gauges.registerStore(make);
    gauges.registerAccess(make);
    gauges.registerWatches(make);
    gauges.registerAlarms(make);
    gauges.registerIdentity(make);
  }

  private void registerRaft(Instruments make) {
    make.gauge(
        "etcd_server_has_leader",
        "1 if the member knows a leader, otherwise 0.",
        () -> flag(leader() != 0));
    make.gauge(
        "etcd_server_is_leader",
        "1 if the member is the leader, otherwise 0.",
        () -> flag(member.raftStatus().role() == Role.LEADER));
    make.gauge(
        "etcd_server_is_learner",
        "1 if the member is a learner, otherwise 0.",
        () -> flag(isLearner()));
    make.gauge(
        "etcd_server_proposals_committed_total",
        "Index of the last committed log entry.",
        () -> member.raftStatus().commitIndex());
    make.gauge(
        "etcd_server_proposals_applied_total",
        "Index of the last applied log entry.",
        member::appliedIndex);
    make.gauge(
        "etcd_server_proposals_pending",
        "Proposals waiting to be committed.",
        member::pendingProposals);
  }

  private void registerStore(Instruments make) {
    make.gauge(
        "etcd_mvcc_db_total_size_in_bytes",
        "Size of the store's files in bytes.",
        member::storeBytes);
    make.gauge(
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "Bytes of the store's files that are in use.",
        member::storeBytesInUse);
    make.gauge(
        "etcd_server_quota_backend_bytes",
        "Storage quota in bytes.",
        () -> member.limits().quotaBytes());
    make.gauge(
        "etcd_debugging_mvcc_db_total_size_in_bytes",
        "Size of the store's files in bytes.",
        member::storeBytes); // The name before etcd 3.4, for older dashboards.
    make.gauge(
        "etcd_debugging_mvcc_current_revision",
        "Current revision of the store.",
        member::currentRevision);
    make.gauge(
        "etcd_debugging_mvcc_compact_revision",
        "Revision of the last compaction.",
        member::compactRevision);
    make.gauge(
        "etcd_debugging_mvcc_keys_total",
        "Number of keys, including deleted ones that are not compacted yet.",
        member::keys);
  }

  private void registerAccess(Instruments make) {
    make.gauge(
        "etcd_debugging_auth_revision",
        "Number of the last change of users, roles and permissions.",
        () -> member.access().revision());
  }

  private void registerWatches(Instruments make) {
    WatchCounts watches = member.watches().counts();
    make.gauge(
        "etcd_debugging_mvcc_watch_stream_total", "Number of watch streams.", watches::streams);
    make.gauge("etcd_debugging_mvcc_watcher_total", "Number of watchers.", watches::watchers);
    make.gauge(
        "etcd_debugging_mvcc_slow_watcher_total",
        "Watchers that lag behind the current revision.",
        watches::slowWatchers);
    make.gauge(
        "etcd_debugging_mvcc_pending_events_total",
        "Events waiting to be sent to watchers.",
        watches::waitingEvents);
    make.counter(
        "etcd_debugging_mvcc_events_total", "Events sent to watchers.", watches::sentEvents);
  }

  private void registerAlarms(Instruments make) {
    make.gauge(
        "etcd_debugging_server_alarms",
        "1 for each active alarm.",
        callback ->
            member
                .alarms()
                .forEach(alarm ->
                    callback.call(
                        1, Long.toHexString(alarm.getMemberID()), alarm.getAlarm().name())),
        "server_id",
        "alarm_type");
  }

  private void registerIdentity(Instruments make) {
    make.gauges("etcd_server_id", "Id of the member, as a label.", "server_id")
        .labelValues(Long.toHexString(member.raftStatus().memberId()))
        .set(1);
    make.gauges("etcd_server_version", "Version of the server, as a label.", "server_version")
        .labelValues(ServerVersion.SERVER)
        .set(1);
    make.gauges("etcd_cluster_version", "Version of the cluster, as a label.", "cluster_version")
        .labelValues(ServerVersion.CLUSTER)
        .set(1);
  }

  private long leader() {
    return member.raftStatus().leader();
  }

  private boolean isLearner() {
    long self = member.raftStatus().memberId();
    return member.members().stream()
        .filter(Member::getIsLearner)
        .anyMatch(other -> other.getID() == self);
  }

  private static double flag(boolean value) {
    return value ? 1 : 0;
  }
}
