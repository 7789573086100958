package io.cornerstone.client.internal.rpc;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.CallTimeout;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.internal.wire.KvWire;
import io.cornerstone.client.internal.wire.MaintenanceWire;
import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.maintenance.AlarmsResult;
import io.cornerstone.client.maintenance.DowngradeResult;
import io.cornerstone.client.maintenance.HashResult;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.SnapshotResult;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmResponse;
import io.cornerstone.protocol.wire.DefragmentRequest;
import io.cornerstone.protocol.wire.DefragmentResponse;
import io.cornerstone.protocol.wire.DowngradeRequest;
import io.cornerstone.protocol.wire.DowngradeRequest.DowngradeAction;
import io.cornerstone.protocol.wire.DowngradeResponse;
import io.cornerstone.protocol.wire.HashKVRequest;
import io.cornerstone.protocol.wire.HashKVResponse;
import io.cornerstone.protocol.wire.HashRequest;
import io.cornerstone.protocol.wire.HashResponse;
import io.cornerstone.protocol.wire.MaintenanceGrpc;
import io.cornerstone.protocol.wire.MoveLeaderRequest;
import io.cornerstone.protocol.wire.MoveLeaderResponse;
import io.cornerstone.protocol.wire.StatusRequest;
import io.cornerstone.protocol.wire.StatusResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@link Maintenance} over gRPC. */
public record GrpcMaintenance(Transport transport, CallTimeout timeout) implements Maintenance {
  private static final CallSpec<StatusRequest, StatusResponse, StatusResult> STATUS =
      CallSpec.read(MaintenanceGrpc.getStatusMethod(), MaintenanceWire::status);
  private static final CallSpec<AlarmRequest, AlarmResponse, AlarmsResult> ALARMS =
      CallSpec.read(MaintenanceGrpc.getAlarmMethod(), MaintenanceWire::alarms);
  private static final CallSpec<AlarmRequest, AlarmResponse, AlarmsResult> CHANGE_ALARM =
      CallSpec.write(MaintenanceGrpc.getAlarmMethod(), MaintenanceWire::alarms);
  private static final CallSpec<DefragmentRequest, DefragmentResponse, Header> DEFRAGMENT =
      CallSpec.write(MaintenanceGrpc.getDefragmentMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<HashRequest, HashResponse, HashResult> HASH =
      CallSpec.read(MaintenanceGrpc.getHashMethod(), MaintenanceWire::hash);
  private static final CallSpec<HashKVRequest, HashKVResponse, HashResult> HASH_KV =
      CallSpec.read(MaintenanceGrpc.getHashKVMethod(), MaintenanceWire::hash);
  private static final CallSpec<MoveLeaderRequest, MoveLeaderResponse, Header> MOVE_LEADER =
      CallSpec.write(MaintenanceGrpc.getMoveLeaderMethod(), a -> KvWire.header(a.getHeader()));
  private static final CallSpec<DowngradeRequest, DowngradeResponse, DowngradeResult> VALIDATE =
      CallSpec.read(MaintenanceGrpc.getDowngradeMethod(), MaintenanceWire::downgrade);
  private static final CallSpec<DowngradeRequest, DowngradeResponse, DowngradeResult> DOWNGRADE =
      CallSpec.write(MaintenanceGrpc.getDowngradeMethod(), MaintenanceWire::downgrade);

  @Override
  public CompletableFuture<StatusResult> status() {
    return transport.call(STATUS, StatusRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<StatusResult> status(String endpoint) {
    return transport.callAt(
        requireNonNull(endpoint, "endpoint"),
        STATUS,
        StatusRequest.getDefaultInstance(),
        timeout.duration());
  }

  @Override
  public CompletableFuture<AlarmsResult> alarms() {
    return transport.call(ALARMS, AlarmRequest.getDefaultInstance(), timeout);
  }

  @Override
  public CompletableFuture<AlarmsResult> raise(Alarm alarm) {
    AlarmRequest request =
        MaintenanceWire.alarm(AlarmRequest.AlarmAction.ACTIVATE, requireNonNull(alarm, "alarm"));
    return transport.call(CHANGE_ALARM, request, timeout);
  }

  @Override
  public CompletableFuture<AlarmsResult> disarm(Alarm alarm) {
    AlarmRequest request =
        MaintenanceWire.alarm(AlarmRequest.AlarmAction.DEACTIVATE, requireNonNull(alarm, "alarm"));
    return transport.call(CHANGE_ALARM, request, timeout);
  }

  @Override
  public CompletableFuture<Header> defragment(String endpoint) {
    return transport.callAt(
        requireNonNull(endpoint, "endpoint"),
        DEFRAGMENT,
        DefragmentRequest.getDefaultInstance(),
        timeout.duration());
  }

  @Override
  public CompletableFuture<HashResult> hash(String endpoint) {
    return transport.callAt(
        requireNonNull(endpoint, "endpoint"),
        HASH,
        HashRequest.getDefaultInstance(),
        timeout.duration());
  }

  @Override
  public CompletableFuture<HashResult> hashKv(String endpoint, long revision) {
    HashKVRequest request = HashKVRequest.newBuilder().setRevision(revision).build();
    return transport.callAt(
        requireNonNull(endpoint, "endpoint"), HASH_KV, request, timeout.duration());
  }

  @Override
  public CompletableFuture<Header> moveLeader(long memberId) {
    MoveLeaderRequest request = MoveLeaderRequest.newBuilder().setTargetID(memberId).build();
    return leader(transport.endpoints())
        .thenCompose(
            endpoint -> transport.callAt(endpoint, MOVE_LEADER, request, timeout.duration()));
  }

  /** The first endpoint whose member is the leader. Members that do not answer are skipped. */
  private CompletableFuture<String> leader(List<String> endpoints) {
    if (endpoints.isEmpty()) {
      EtcdError none = EtcdError.NOT_LEADER;
      return ParkingFuture.failedFuture(
          new EtcdException(none.wireCode(), none, none.message() + " (at any endpoint)"));
    }
    String first = endpoints.get(0);
    return status(first)
        .handle((status, failure) -> status != null && status.isLeader())
        .thenCompose(leads ->
            leads
                ? ParkingFuture.completedFuture(first)
                : leader(endpoints.subList(1, endpoints.size())));
  }

  @Override
  public CompletableFuture<SnapshotResult> snapshot(Path file) {
    return SnapshotFile.save(transport, null, requireNonNull(file, "file"), timeout.duration());
  }

  @Override
  public CompletableFuture<SnapshotResult> snapshot(String endpoint, Path file) {
    return SnapshotFile.save(
        transport,
        requireNonNull(endpoint, "endpoint"),
        requireNonNull(file, "file"),
        timeout.duration());
  }

  @Override
  public CompletableFuture<DowngradeResult> downgradeValidate(String version) {
    return transport.call(
        VALIDATE, downgrade(DowngradeAction.VALIDATE, requireNonNull(version, "version")), timeout);
  }

  @Override
  public CompletableFuture<DowngradeResult> downgradeEnable(String version) {
    return transport.call(
        DOWNGRADE, downgrade(DowngradeAction.ENABLE, requireNonNull(version, "version")), timeout);
  }

  @Override
  public CompletableFuture<DowngradeResult> downgradeCancel() {
    return transport.call(DOWNGRADE, downgrade(DowngradeAction.CANCEL, ""), timeout);
  }

  @Override
  public Maintenance withTimeout(Duration timeout) {
    return new GrpcMaintenance(transport, CallTimeout.hard(timeout));
  }

  private static DowngradeRequest downgrade(DowngradeAction action, String version) {
    return DowngradeRequest.newBuilder().setAction(action).setVersion(version).build();
  }
}
