package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.MoveLeaderRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.env.MemoryBudget;
import io.grpc.Status;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A follower with a large budget forwards more than a leader with a small one has room for. */
class ForwardedWritesIT {
  private static final int BURST = 12;
  private static final ByteString VALUE = ByteString.copyFrom(new byte[1_200_000]);

  @TempDir Path root;

  @Test
  void aWriteThatTheLeaderDropsIsRefusedAndHasNoEffect() throws InterruptedException {
    try (Cluster cluster = Cluster.start(root, 2, ForwardedWritesIT::withBudget)) {
      if (cluster.awaitLeader() == 0) {
        cluster
            .client(0)
            .maintenance()
            .moveLeader(
                MoveLeaderRequest.newBuilder().setTargetID(cluster.member(1).memberId()).build());
      }
      final ClientStub follower = cluster.client(0);
      follower.put("first", "");
      int sent = 0;
      long applied = 0;
      while (applied == sent) {
        assertThat(sent).as("writes without a refusal").isLessThan(20 * BURST);
        applied += burst(follower, sent);
        sent += BURST;
      }
      follower.put("last", "");
      assertThat(follower.countHere("k")).isEqualTo(applied);
    }
  }

  /** Returns how many writes have succeeded. */
  private static int burst(ClientStub client, int firstKey) throws InterruptedException {
    final KVGrpc.KVFutureStub kv = KVGrpc.newFutureStub(client.kv().getChannel());
    final List<Future<?>> puts = new ArrayList<>();
    for (int i = firstKey; i < firstKey + BURST; i++) {
      puts.add(
          kv.put(
              PutRequest.newBuilder().setKey(ClientStub.bytes("k" + i)).setValue(VALUE).build()));
    }
    int applied = 0;
    for (Future<?> put : puts) {
      try {
        put.get();
        applied++;
      } catch (ExecutionException e) {
        assertThat(Status.fromThrowable(e).getDescription())
            .isEqualTo(EtcdError.REQUEST_TOO_MANY_REQUESTS.message());
      }
    }
    return applied;
  }

  private static ServerConfig withBudget(ServerConfig config) {
    final long budget = MemoryBudget.BYTES_MIN * (config.name().equals("m1") ? 1 : 16);
    return config
        .withLimits(config.limits().withMemoryBudgetBytes(budget))
        .withRaft(RaftConfig.DEFAULT.withTiming(Duration.ofMillis(50), Duration.ofSeconds(5)));
  }
}
