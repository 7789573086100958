package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.server.env.MemoryBudget;
import io.cornerstone.server.env.ServerLog;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose index reaches its share of the memory budget. Long keys get there quickly. */
class IndexBudgetIT {
  private static final int KEY_BYTES = 100_000;
  private static final long SMALL = MemoryBudget.BYTES_MIN;
  private static final long LARGE = 8 * SMALL;
  private static final int FITTING = (int) (new MemoryBudget(SMALL).indexBytes() / KEY_BYTES);
  private static final String NO_SPACE = "database space exceeded";

  @TempDir Path root;

  @Test
  void aFullIndexRaisesNoSpaceUntilKeysAreDeletedAndCompacted() {
    try (Cluster cluster = Cluster.start(root, 1, config -> within(config, SMALL))) {
      ClientStub client = cluster.client(0);
      assertThatThrownBy(() -> put(client, 2 * FITTING)).hasMessageContaining(NO_SPACE);
      assertThat(client.countHere("k")).isBetween(FITTING - 1L, FITTING + 1L);
      assertThat(alarms(client)).extracting(AlarmMember::getAlarm).contains(AlarmType.NOSPACE);

      makeRoom(client);

      put(client, FITTING / 2);
      assertThat(alarms(client)).isEmpty();
    }
  }

  @Test
  void aWriteDuringTheCompactionDoesNotRaiseTheAlarmAgain() {
    MaintenanceConfig slow = MaintenanceConfig.DEFAULT.withCompactionBatches(1, Duration.ofDays(1));
    try (Cluster cluster =
        Cluster.start(root, 1, config -> within(config, SMALL).withMaintenance(slow))) {
      ClientStub client = cluster.client(0);
      client.put("a", "the only key that the compaction reaches");
      assertThatThrownBy(() -> put(client, 2 * FITTING)).hasMessageContaining(NO_SPACE);

      deleteAndCompact(client, false);
      assertThatThrownBy(() -> client.put("more", "")).hasMessageContaining(NO_SPACE);
      disarm(client);

      assertThatThrownBy(() -> client.put("more", "")).hasMessageContaining("too many requests");
      assertThat(alarms(client)).isEmpty();
    }
  }

  @Test
  void aDirectoryAboveItsBudgetOpensAndCanBeCleaned() {
    AtomicLong budget = new AtomicLong(LARGE);
    try (Cluster cluster = Cluster.start(root, 1, config -> within(config, budget.get()))) {
      put(cluster.client(0), 2 * FITTING);
      cluster.close(0);
      budget.set(SMALL);
      List<String> lines = new ArrayList<>();
      ServerLog.Sink before =
          ServerLog.copyTo((level, line, cause) -> lines.add(level + " " + line));
      cluster.launch(0);
      ServerLog.copyTo(before);
      assertThat(lines).anyMatch(line -> line.matches("(?i)WARN .*NOSPACE.*disarm.*-Xmx76m.*"));
      cluster.awaitReady(0);
      ClientStub client = cluster.client(0);
      assertThat(client.countHere("k")).isEqualTo(2L * FITTING);
      assertThatThrownBy(() -> client.put("more", "")).hasMessageContaining(NO_SPACE);

      makeRoom(client);

      client.put("more", "");
    }
  }

  @Test
  void aMemberWithASmallerBudgetStopsTheWritesOfTheOthers() {
    try (Cluster cluster =
        Cluster.start(root, 2, config -> within(config, isSmall(config) ? SMALL : LARGE))) {
      ClientStub large = cluster.client(0);
      try {
        put(large, FITTING + 2);
      } catch (StatusRuntimeException e) {
        assertThat(e).hasMessageContaining(NO_SPACE);
      }
      Waits.until("the alarm", () -> !alarms(large).isEmpty());
      assertThat(alarms(large))
          .extracting(AlarmMember::getMemberID)
          .containsExactly(cluster.member(1).memberId());
      assertThatThrownBy(() -> large.put("more", "")).hasMessageContaining(NO_SPACE);
    }
  }

  @Test
  void aSnapshotReplacesAnIndexThatLeavesNoRoomForASecondOne() {
    try (Cluster cluster = Cluster.start(root, 3, config -> within(config, SMALL))) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      put(cluster.client(follower), FITTING * 3 / 4);
      cluster.close(follower);
      for (int i = 0; i < 10; i++) { // More than the log keeps.
        cluster.client(leader).put("value", "v".repeat(1_000_000));
      }
      cluster.client(leader).put("last", "v");
      cluster.launch(follower);
      cluster.awaitReady(follower);
      assertThat(cluster.client(follower).get("last")).contains("v");
      assertThat(cluster.client(follower).countHere("k")).isEqualTo(FITTING * 3L / 4);
    }
  }

  private static boolean isSmall(ServerConfig config) {
    return config.name().equals("m1");
  }

  private static ServerConfig within(ServerConfig config, long budget) {
    return config
        .withLimits(config.limits().withMemoryBudgetBytes(budget))
        .withRaft(RaftConfig.DEFAULT.withTiming(Duration.ofMillis(50), Duration.ofSeconds(2)));
  }

  private static void put(ClientStub client, int keys) {
    for (int i = 0; i < keys; i++) {
      client.put("k".repeat(KEY_BYTES) + i, "");
    }
  }

  private static void makeRoom(ClientStub client) {
    deleteAndCompact(client, true);
    disarm(client);
  }

  private static void deleteAndCompact(ClientStub client, boolean waits) {
    DeleteRangeRequest.Builder all =
        DeleteRangeRequest.newBuilder()
            .setKey(ClientStub.bytes("k"))
            .setRangeEnd(ClientStub.bytes("l"));
    long revision = client.kv().deleteRange(all.build()).getHeader().getRevision();
    client
        .kv()
        .compact(CompactionRequest.newBuilder().setRevision(revision).setPhysical(waits).build());
  }

  private static void disarm(ClientStub client) {
    for (AlarmMember alarm : alarms(client)) {
      client
          .maintenance()
          .alarm(
              AlarmRequest.newBuilder()
                  .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                  .setMemberID(alarm.getMemberID())
                  .setAlarm(alarm.getAlarm())
                  .build());
    }
  }

  private static List<AlarmMember> alarms(ClientStub client) {
    return client.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList();
  }
}
