package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.protocol.wire.AlarmMember;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.DefragmentRequest;
import io.cornerstone.protocol.wire.RangeRequest;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A member at its quota or its memory budget compacts history before it raises NOSPACE. */
class FullStoreIT {
  private static final int QUOTA = 2 << 20;
  private static final String TWENTIETH = "v".repeat(QUOTA / 20);

  /** Twentieths. The size of the store lacks the writes that are still buffered. */
  private static final int SURELY_FULL = 35;

  private static final String LONG_KEY = "k".repeat(100_000);
  private static final int KEYS_FITTING =
      (int) (new MemoryBudget(MemoryBudget.BYTES_MIN).indexBytes() / LONG_KEY.length());
  private static final String NO_SPACE = "database space exceeded";

  @TempDir Path root;

  static Stream<MaintenanceConfig> retentions() {
    return Stream.of(
        MaintenanceConfig.DEFAULT,
        MaintenanceConfig.DEFAULT.withHistoryKept(Duration.ofDays(1)),
        MaintenanceConfig.DEFAULT.withRevisionsKept(1_000_000));
  }

  @ParameterizedTest
  @MethodSource("retentions")
  void theOlderHalfGoesWithAnyRetention(MaintenanceConfig retention) {
    try (Cluster cluster = start(1, config -> smallQuota(config).withMaintenance(retention))) {
      ClientStub client = cluster.client(0);
      long first = put(client, "k", TWENTIETH);
      int puts = 1;
      while (isReadable(client, first) && puts < SURELY_FULL) {
        put(client, "k", TWENTIETH);
        puts++;
      }
      assertThat(puts).isBetween(20, SURELY_FULL - 1);
      assertThat(isReadable(client, first + puts / 2 - 3)).isFalse();
      assertThat(isReadable(client, first + puts / 2)).isTrue();
      assertThat(alarms(client)).isEmpty();
    }
  }

  @Test
  void aRetentionOfZeroKeepsTheHistoryAndRaisesTheAlarm() {
    MaintenanceConfig never = MaintenanceConfig.DEFAULT.withHistoryKept(Duration.ZERO);
    try (Cluster cluster = start(1, config -> smallQuota(config).withMaintenance(never))) {
      ClientStub client = cluster.client(0);
      long first = put(client, "k", TWENTIETH);
      assertThatThrownBy(() -> overwrite(client, SURELY_FULL)).hasMessageContaining(NO_SPACE);
      assertThat(isReadable(client, first)).isTrue();
    }
  }

  @Test
  void liveKeysRaiseTheAlarmOnceTheHistoryIsGone() {
    try (Cluster cluster = start(1, FullStoreIT::smallQuota)) {
      ClientStub client = cluster.client(0);
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < SURELY_FULL; i++) {
                  put(client, "live" + i, TWENTIETH);
                  put(client, "live" + i, TWENTIETH);
                }
              })
          .hasMessageContaining(NO_SPACE);
      assertThat(client.countHere("live")).isGreaterThanOrEqualTo(19);
      assertThat(alarms(client)).hasSize(1);
    }
  }

  @Test
  void aLargeWriteGetsRoomInAStoreThatIsFarFromFull() {
    try (Cluster cluster = start(1, FullStoreIT::smallQuota)) {
      ClientStub client = cluster.client(0);
      overwrite(client, 10);
      client.maintenance().defragment(DefragmentRequest.getDefaultInstance()); // Flushes.
      put(client, "large", TWENTIETH.repeat(14));
      assertThat(alarms(client)).isEmpty();
    }
  }

  /** As when a member of 0.13.0 has raised the alarm. */
  @Test
  void theHistoryStaysDuringTheAlarmOfAnotherMemberAndGoesAfterIt() {
    try (Cluster cluster = start(1, FullStoreIT::smallQuota)) {
      ClientStub client = cluster.client(0);
      long first = put(client, "k", TWENTIETH);
      overwrite(client, 18);
      client.maintenance().defragment(DefragmentRequest.getDefaultInstance()); // Flushes.
      AlarmRequest.Builder alarm =
          AlarmRequest.newBuilder().setMemberID(7).setAlarm(AlarmType.NOSPACE);
      client.maintenance().alarm(alarm.setAction(AlarmRequest.AlarmAction.ACTIVATE).build());

      assertThatThrownBy(() -> client.put("k", TWENTIETH)).hasMessageContaining(NO_SPACE);
      assertThat(alarms(client)).extracting(AlarmMember::getMemberID).containsExactly(7L);
      assertThat(isReadable(client, first)).isTrue();

      client.maintenance().alarm(alarm.setAction(AlarmRequest.AlarmAction.DEACTIVATE).build());
      overwrite(client, SURELY_FULL - 19);
      assertThat(isReadable(client, first)).isFalse();
    }
  }

  @Test
  void aFollowerWithTheSmallerQuotaMakesRoomForItsClients() {
    try (Cluster cluster = start(3, config -> config)) {
      int follower = (cluster.awaitLeader() + 1) % 3;
      cluster.close(follower);
      cluster.launch(smallQuota(cluster.config(follower)));
      cluster.awaitReady(follower);
      overwrite(cluster.client(follower), 50);
      assertThat(alarms(cluster.client(follower))).isEmpty();
    }
  }

  @Test
  void aMemberWithTheSmallerBudgetCompactsWhatTheOthersWrite() {
    try (Cluster cluster = start(2, FullStoreIT::smallBudgetOfM1)) {
      ClientStub large = cluster.client(0);
      long first = put(large, "k", "");
      for (int i = 0; i < KEYS_FITTING * 3 / 2; i++) {
        put(large, LONG_KEY + i, "");
        large.delete(LONG_KEY + i);
      }
      Waits.until("a compaction", () -> !isReadable(large, first));
      put(cluster.client(1), "k", "");
      assertThat(alarms(large)).isEmpty();
    }
  }

  /** The others always add history, so the member cannot wait until none is left. */
  @Test
  void liveKeysBeyondTheSmallerBudgetRaiseTheAlarmAmidNewHistory() {
    try (Cluster cluster = start(2, FullStoreIT::smallBudgetOfM1)) {
      ClientStub large = cluster.client(0);
      assertThatThrownBy(
              () -> {
                for (int i = 0; i < 4 * KEYS_FITTING; i++) {
                  put(large, LONG_KEY + i, "");
                  put(large, "other", "");
                  cluster.client(1).get("other"); // It keeps up.
                }
              })
          .hasMessageContaining(NO_SPACE);
      assertThat(large.countHere("k")).isGreaterThanOrEqualTo(KEYS_FITTING - 1L);
    }
  }

  private Cluster start(int members, UnaryOperator<ServerConfig> settings) {
    RaftConfig calm = RaftConfig.DEFAULT.withTiming(Duration.ofMillis(50), Duration.ofSeconds(2));
    return Cluster.start(root, members, config -> settings.apply(config.withRaft(calm)));
  }

  private static ServerConfig smallQuota(ServerConfig config) {
    return config.withStorage(config.storage().withQuotaBytes(QUOTA));
  }

  private static ServerConfig smallBudgetOfM1(ServerConfig config) {
    long budget = (config.name().equals("m1") ? 1 : 8) * MemoryBudget.BYTES_MIN;
    return config.withLimits(config.limits().withMemoryBudgetBytes(budget));
  }

  private static void overwrite(ClientStub client, int times) {
    for (int i = 0; i < times; i++) {
      put(client, "k", TWENTIETH);
    }
  }

  /** Repeats the put after "too many requests", as a client does. Returns its revision. */
  static long put(ClientStub client, String key, String value) {
    long[] revision = {0};
    Waits.until(
        "room for a put",
        () -> {
          try {
            revision[0] = client.put(key, value).getHeader().getRevision();
            return true;
          } catch (StatusRuntimeException e) {
            if (String.valueOf(e.getMessage()).contains("too many requests")) {
              return false;
            }
            throw e;
          }
        });
    return revision[0];
  }

  private static boolean isReadable(ClientStub client, long revision) {
    try {
      client
          .kv()
          .range(
              RangeRequest.newBuilder()
                  .setKey(ClientStub.bytes("k"))
                  .setRevision(revision)
                  .build());
      return true;
    } catch (StatusRuntimeException e) {
      assertThat(e).hasMessageContaining("has been compacted");
      return false;
    }
  }

  private static List<AlarmMember> alarms(ClientStub client) {
    return client.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList();
  }
}
