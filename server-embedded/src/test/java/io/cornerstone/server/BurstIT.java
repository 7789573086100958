package io.cornerstone.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.protocol.wire.KVGrpc;
import io.cornerstone.protocol.wire.PutRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Loaders that start all their puts at once, at a member with the default budget of 256 MB. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BurstIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @SuppressWarnings("NullAway.Init")
  private Cluster cluster;

  @BeforeAll
  void start(@TempDir Path root) {
    cluster =
        Cluster.start(
            root, 1, config -> config.withLimits(config.limits().withMemoryBudgetBytes(128 << 20)));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** The second burst is larger than all that may wait at the member. */
  @ParameterizedTest
  @CsvSource({"2000, 20000", "60, 1000000"})
  void aClientThatRepeatsNothingIsSlowedDown(int puts, int bytes) throws Exception {
    final KVGrpc.KVFutureStub kv = KVGrpc.newFutureStub(cluster.client(0).kv().getChannel());
    final String prefix = "remote" + bytes + "/";
    final PutRequest put =
        PutRequest.newBuilder().setValue(ByteString.copyFrom(new byte[bytes])).build();

    assertAllSucceed(
        prefix, puts, i -> kv.put(put.toBuilder().setKey(ClientStub.bytes(prefix + i)).build()));
  }

  @Test
  void aClientWithoutASocketIsSlowedDown() throws Exception {
    final Bytes value = Bytes.of("v".repeat(20_000));
    try (Client client =
        cluster.member(0).newClient(ClientConfig.DEFAULT.withCallTimeout(PATIENCE))) {
      assertAllSucceed("local/", 2000, i -> client.kv().put(Bytes.of("local/" + i), value));
    }
  }

  @Test
  void anOrderlyStopLeavesNoPutOfABurstInDoubt(@TempDir Path root) throws Exception {
    try (Cluster own =
        Cluster.start(
            root,
            1,
            config -> config.withLimits(config.limits().withMemoryBudgetBytes(32 << 20)))) {
      Burst.assertNoneInDoubt(own.client(0).kv().getChannel(), own.member(0)::close);
    }
  }

  private void assertAllSucceed(String prefix, int puts, IntFunction<Future<?>> put)
      throws Exception {
    final List<Future<?>> open = new ArrayList<>();
    for (int i = 0; i < puts; i++) {
      open.add(put.apply(i));
    }
    for (Future<?> one : open) {
      one.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
    assertThat(cluster.client(0).countHere(prefix)).isEqualTo(puts);
  }
}
