package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmResponse;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.RequestOp;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.List;

/**
 * The active alarms of all members, and the commands that they block. Stored in the engine; an
 * alarm stays until it is deactivated. Written by the apply thread, readable on any.
 */
final class AlarmRegistry {
  private static final String BUCKET = "alarm";

  private final Engine engine;
  // Immutable; ordered by alarm type, then by unsigned member id.
  private volatile List<AlarmMember> alarms;

  private AlarmRegistry(Engine engine) {
    this.engine = engine;
    this.alarms = stored(engine);
  }

  static AlarmRegistry open(Engine engine) {
    return new AlarmRegistry(engine);
  }

  private static List<AlarmMember> stored(Engine engine) {
    final List<AlarmMember> stored = new ArrayList<>();
    for (ByteString value : engine.state(BUCKET).values()) {
      try {
        stored.add(AlarmMember.parseFrom(value));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("an alarm in the store cannot be read", e);
      }
    }
    return List.copyOf(stored);
  }

  List<AlarmMember> alarms() {
    return alarms;
  }

  /**
   * Lists alarms, or changes one and returns it. Returns no alarm if there was none to deactivate.
   */
  AlarmResponse run(AlarmRequest request) {
    return switch (request.getAction()) {
      case GET -> AlarmResponse.newBuilder().addAllAlarms(list(request)).build();
      case ACTIVATE -> activate(named(request));
      case DEACTIVATE -> deactivate(named(request));
      case UNRECOGNIZED -> AlarmResponse.getDefaultInstance();
    };
  }

  private List<AlarmMember> list(AlarmRequest request) {
    final boolean isAll = request.getAlarm() == AlarmType.NONE;
    return alarms.stream()
        .filter(alarm -> isAll || alarm.getAlarmValue() == request.getAlarmValue())
        .toList();
  }

  private static AlarmMember named(AlarmRequest request) {
    return AlarmMember.newBuilder()
        .setMemberID(request.getMemberID())
        .setAlarmValue(request.getAlarmValue())
        .build();
  }

  private AlarmResponse activate(AlarmMember alarm) {
    if (alarm.getAlarm() == AlarmType.NONE) {
      return AlarmResponse.getDefaultInstance(); // As in etcd.
    }
    engine.putState(BUCKET, key(alarm), alarm.toByteString());
    alarms = stored(engine);
    return AlarmResponse.newBuilder().addAlarms(alarm).build();
  }

  private AlarmResponse deactivate(AlarmMember alarm) {
    if (!alarms.contains(alarm)) {
      return AlarmResponse.getDefaultInstance();
    }
    engine.removeState(BUCKET, key(alarm));
    alarms = stored(engine);
    return AlarmResponse.newBuilder().addAlarms(alarm).build();
  }

  private static ByteString key(AlarmMember alarm) {
    return Ids.encode(alarm.getAlarmValue()).concat(Ids.encode(alarm.getMemberID()));
  }

  /**
   * Rejects changes of keys and leases during a CORRUPT alarm.
   *
   * @throws RefusedException CORRUPT
   */
  void checkChange() {
    refuseWhile(AlarmType.CORRUPT, EtcdError.CORRUPT);
  }

  /**
   * Rejects changes that can grow the store during a NOSPACE alarm, and all changes during a
   * CORRUPT alarm.
   *
   * @throws RefusedException CORRUPT or NO_SPACE
   */
  void checkGrowth() {
    checkChange();
    refuseWhile(AlarmType.NOSPACE, EtcdError.NO_SPACE);
  }

  /**
   * Checks a transaction. It can grow the store if either branch contains a put.
   *
   * @throws RefusedException CORRUPT or NO_SPACE
   */
  void checkTxn(TxnRequest request) {
    checkChange();
    if (!alarms.isEmpty() && hasPut(request)) {
      checkGrowth();
    }
  }

  private static boolean hasPut(TxnRequest request) {
    return request.getSuccessList().stream().anyMatch(AlarmRegistry::hasPut)
        || request.getFailureList().stream().anyMatch(AlarmRegistry::hasPut);
  }

  private static boolean hasPut(RequestOp op) {
    return op.hasRequestPut() || (op.hasRequestTxn() && hasPut(op.getRequestTxn()));
  }

  private void refuseWhile(AlarmType kind, EtcdError error) {
    for (AlarmMember alarm : alarms) {
      if (alarm.getAlarm() == kind) {
        throw new RefusedException(error);
      }
    }
  }
}
