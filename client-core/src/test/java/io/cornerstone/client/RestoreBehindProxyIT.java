package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.protocol.wire.RangeResponse;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The streams to a proxy outlive a restore of its cluster. */
@Timeout(60)
class RestoreBehindProxyIT {
  private final AtomicLong skippedNanos = new AtomicLong();

  @Test
  void theProxyIsNotBlamedForAQuietStreamOfTheOldHistory() {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try (FakeEtcd proxy = new FakeEtcd();
        Client client = connect(proxy)) {
      Watcher watcher = client.watch().listen(event -> {});
      await(watcher.created());
      await(client.kv().get("k"));
      skippedNanos.set(Duration.ofHours(1).toNanos());
      proxy.onGet =
          (request, responses) -> {
            responses.onNext(RangeResponse.newBuilder().setHeader(FakeEtcd.header(1)).build());
            responses.onCompleted();
          };

      await(client.kv().get("k"));

      assertThat(await(watcher.ended())).isInstanceOf(WatchEnd.Refused.class);
      assertThat(log.toString(UTF_8).lines().filter(line -> line.contains(proxy.endpoint())))
          .singleElement()
          .asString()
          .contains("it was probably restored");
      assertThat(await(client.diagnose()).endpoints().get(0).lastFailure()).isEmpty();
    } finally {
      System.setErr(before);
    }
  }

  private Client connect(FakeEtcd proxy) {
    ClientSeams real = SystemSeams.create();
    ClientSeams skipping =
        new ClientSeams(
            () -> real.clock().nanos() + skippedNanos.get(),
            real.wallMillis(),
            real.loop(),
            real.blocking(),
            real.random(),
            real.leaseIds());
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(proxy.endpoint()))
            .withConnectTimeout(Duration.ofSeconds(30))
            .withCallTimeout(Duration.ofSeconds(30));
    return GrpcClient.start(config, skipping, ForkJoinPool.commonPool());
  }
}
