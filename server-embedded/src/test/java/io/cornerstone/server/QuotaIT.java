package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.protocol.wire.AlarmRequest;
import io.cornerstone.protocol.wire.AlarmType;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.server.boot.LocalClients;
import io.cornerstone.server.boot.ServerRun;
import io.cornerstone.server.boot.runtime.ServerSeams;
import io.cornerstone.server.mvcc.Engine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The space of compacted revisions becomes free without a request to defragment. */
class QuotaIT {
  private static final int QUOTA_BYTES = 8 << 20;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final ServerRun server =
      ServerRun.start(
          ServerConfig.DEFAULT.withStorage(
              ServerConfig.DEFAULT.storage().withQuotaBytes(QUOTA_BYTES)),
          ServerSeams.SYSTEM);
  private final Client client =
      LocalClients.of(server, ClientConfig.DEFAULT.withCallTimeout(PATIENCE));
  private final ClientStub operator = new ClientStub(server.clientUrls().get(0));

  @BeforeEach
  void awaitReady() {
    Waits.get(server.ready(), PATIENCE);
  }

  @AfterEach
  void close() {
    operator.close();
    client.close();
    server.close();
  }

  @Test
  void aLoadThatFitsOnceFitsAgainAfterACompaction() {
    for (int round = 0; round < 3; round++) {
      loadTenths(9);
      assertThat(operator.countHere("k")).isEqualTo(9);
      deleteAndCompact();
    }
  }

  @Test
  void theAlarmDoesNotReturnAfterACompaction() {
    assertThatThrownBy(() -> loadTenths(11)).hasMessageContaining("database space exceeded");

    deleteAndCompact();
    operator
        .maintenance()
        .alarm(
            AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(server.memberId())
                .setAlarm(AlarmType.NOSPACE)
                .build());

    loadTenths(9);
    assertThat(server.member().alarms()).isEmpty();
  }

  @Test
  void filesThatOnlyASnapshotNeedsDoNotCount() {
    loadTenths(9);
    try (Engine.View _ = server.member().view().join()) {
      deleteAndCompact();
      loadTenths(9);
    }
    assertThat(server.member().alarms()).isEmpty();
  }

  @Test
  void largeDeadValuesAreFoundAmongManySmallLiveOnes() {
    IntStream.range(0, 1000)
        .mapToObj(i -> client.kv().put("small" + i, ""))
        .toList()
        .forEach(CompletableFuture::join);
    for (int round = 0; round < 6; round++) {
      loadTenths(4);
      deleteAndCompact();
    }
    assertThat(operator.countHere("small")).isEqualTo(1000);
  }

  @Test
  void aNearlyFullStoreReusesTheSpaceOfOneValue() {
    loadTenths(9);
    for (int round = 0; round < 4; round++) {
      client.kv().put("one", "v".repeat(QUOTA_BYTES / 25)).join();
      for (int i = 0; i < 50; i++) {
        client.kv().put("small" + round + i, "").join();
      }
      compact(server.member().currentRevision());
    }
    assertThat(server.member().alarms()).isEmpty();
  }

  /** Like a follower that no client writes to. */
  @Test
  void theFilesShrinkWithoutAFurtherWrite() {
    loadTenths(9);
    deleteAndCompact();
    Waits.until("smaller files", () -> server.member().storeBytes() < QUOTA_BYTES / 10);
  }

  private void loadTenths(int tenths) {
    for (int i = 0; i < tenths; i++) {
      client.kv().put("k" + i, "v".repeat(QUOTA_BYTES / 10)).join();
    }
  }

  private void deleteAndCompact() {
    final DeleteRangeRequest all =
        DeleteRangeRequest.newBuilder()
            .setKey(ClientStub.bytes("k"))
            .setRangeEnd(ClientStub.bytes("l"))
            .build();
    compact(operator.kv().deleteRange(all).getHeader().getRevision());
  }

  private void compact(long revision) {
    operator.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
  }
}
