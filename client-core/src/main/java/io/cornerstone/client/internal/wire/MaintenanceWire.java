package io.cornerstone.client.internal.wire;

import io.cornerstone.client.maintenance.Alarm;
import io.cornerstone.client.maintenance.AlarmsResult;
import io.cornerstone.client.maintenance.DowngradeResult;
import io.cornerstone.client.maintenance.HashResult;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmResponse;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.DowngradeResponse;
import io.cornerstone.protocol.wire.HashKVResponse;
import io.cornerstone.protocol.wire.HashResponse;
import io.cornerstone.protocol.wire.StatusResponse;
import java.util.List;

/** Converts the messages of the maintenance service. */
public final class MaintenanceWire {
  private MaintenanceWire() {}

  public static StatusResult status(StatusResponse answer) {
    return new StatusResult(
        KvWire.header(answer.getHeader()),
        answer.getVersion(),
        answer.getLeader(),
        answer.getIsLearner(),
        new StatusResult.RaftProgress(
            answer.getRaftTerm(), answer.getRaftIndex(), answer.getRaftAppliedIndex()),
        new StatusResult.Storage(
            answer.getDbSize(),
            answer.getDbSizeInUse(),
            answer.getDbSizeQuota(),
            answer.getStorageVersion()),
        List.copyOf(answer.getErrorsList()));
  }

  public static AlarmRequest alarm(AlarmRequest.AlarmAction action, Alarm alarm) {
    return AlarmRequest.newBuilder()
        .setAction(action)
        .setMemberID(alarm.memberId())
        .setAlarm(type(alarm.kind()))
        .build();
  }

  public static AlarmsResult alarms(AlarmResponse answer) {
    return new AlarmsResult(
        KvWire.header(answer.getHeader()),
        answer.getAlarmsList().stream().map(MaintenanceWire::alarm).toList());
  }

  public static HashResult hash(HashResponse answer) {
    return new HashResult(
        KvWire.header(answer.getHeader()), Integer.toUnsignedLong(answer.getHash()), 0, 0);
  }

  public static HashResult hash(HashKVResponse answer) {
    return new HashResult(
        KvWire.header(answer.getHeader()),
        Integer.toUnsignedLong(answer.getHash()),
        answer.getCompactRevision(),
        answer.getHashRevision());
  }

  public static DowngradeResult downgrade(DowngradeResponse answer) {
    return new DowngradeResult(KvWire.header(answer.getHeader()), answer.getVersion());
  }

  private static Alarm alarm(AlarmMember raised) {
    Alarm.Kind kind =
        switch (raised.getAlarm()) {
          case NOSPACE -> Alarm.Kind.NO_SPACE;
          case CORRUPT -> Alarm.Kind.CORRUPT;
          case NONE, UNRECOGNIZED -> Alarm.Kind.OTHER;
        };
    return new Alarm(raised.getMemberID(), kind);
  }

  private static AlarmType type(Alarm.Kind kind) {
    return switch (kind) {
      case NO_SPACE -> AlarmType.NOSPACE;
      case CORRUPT -> AlarmType.CORRUPT;
      case OTHER ->
          throw new IllegalArgumentException("an alarm of an unknown kind cannot be sent");
    };
  }
}
