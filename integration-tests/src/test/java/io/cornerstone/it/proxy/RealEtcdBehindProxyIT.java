package io.cornerstone.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.Backend;
import io.cornerstone.testkit.cluster.RealEtcd;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.host.ChildProcesses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** etcd's proxy before etcd, if there is one on the PATH. */
@EnabledIf("io.cornerstone.testkit.cluster.RealEtcd#isAvailable")
class RealEtcdBehindProxyIT extends BehindProxyContract {
  @TempDir Path directory;
  private List<String> proxyFlags = List.of();

  /** On the stream of the first lease, the proxy would answer after a third of the TTL. */
  @Test
  void eachRenewalReachesTheMemberAtOnce() throws Exception {
    Client client = start(member());
    LeaseId lease = get(client.leases().grant(Duration.ofHours(1))).id();
    for (int i = 0; i < 3; i++) {
      try (KeepAlive kept = client.leases().keepAlive(lease, state -> {})) {
        until("a renewal", () -> kept.state() instanceof LeaseState.Active);
        until("no stream", () -> client.diagnose().join().keepAlives().endpoint().isEmpty());
      }
    }
    assertThat(client.diagnose().join().keepAlives().opened()).isOne();
  }

  /** Old releases of etcd accept a renewal without a login. */
  @Test
  void withAccessControlALeaseIsRenewedOrItsLossNamesTheProxy() {
    start(member().withAccessControl());
    Client client = closing(Client.connect(config().withCredentials(TestClusterConfig.ROOT)));

    until(
        "a renewal, or an explained loss",
        () -> {
          var ended = new CompletableFuture<LeaseState>();
          try (KeepAlive kept =
              client
                  .leases()
                  .grantAndKeepAlive(
                      Duration.ofSeconds(3),
                      state -> {
                        if (state.isFinal()) {
                          ended.complete(state);
                        }
                      })
                  .join()) {
            BooleanSupplier isAnswered = () -> client.diagnose().join().keepAlives().received() > 0;
            until("an answer or the loss", () -> isAnswered.getAsBoolean() || ended.isDone());
            return isAnswered.getAsBoolean() || kept.lossDetail().orElse("").contains("gRPC proxy");
          }
        });
  }

  @Test
  void withAccessControlASessionIsRefusedOnlyIfTheProxyDoesNotRenew() throws Exception {
    start(member().withAccessControl());
    Client client = closing(Client.connect(config().withCredentials(TestClusterConfig.ROOT)));
    LeaseId lease = get(client.leases().grant(answeredTtl())).id();
    var renewal = client.leases().withTimeout(Proxies.PATIENCE).keepAliveOnce(lease);

    CompletableFuture<Session> opening = Session.open(client);

    if (renewal.join().ttl().equals(Optional.of(answeredTtl()))) {
      assertThat(closing(opening.join()).isAlive()).isTrue();
    } else {
      assertThatThrownBy(opening::join).hasMessageContaining("gRPC proxy does not renew");
    }
  }

  @Test
  void aWriteWhoseResponseIsTooLargeForTheProxyIsNotReportedAsRefused() throws Exception {
    proxyFlags = List.of("--max-send-bytes=100000", "--max-recv-bytes=110000");
    Client client = start(member());
    KeyRange large = KeyRange.prefix("k");
    for (int i = 0; i < 3; i++) {
      get(client.kv().put("k" + i, "x".repeat(50_000)));
    }

    assertThatThrownBy(client.txn().then(Op.put("done", ""), Op.get(large)).commit()::join)
        .hasCauseInstanceOf(IndeterminateException.class);
    assertThat(get(client.kv().get("done")).count()).isOne();
    assertThat(get(client.kv().get(large)).kvs()).as("read in pages").hasSize(3);

    assertThatThrownBy(client.kv().delete(large, DeleteOptions.DEFAULT.withPrevKv())::join)
        .hasCauseInstanceOf(IndeterminateException.class);
    assertThat(get(client.kv().get(large)).count()).isZero();
  }

  /** The proxy refuses the first batches, and then the member does. */
  @Test
  void putAllHalvesItsBatchesInANamespace() throws Exception {
    proxyFlags = List.of("--namespace=app/", "--max-send-bytes=900000");
    Client client = start(member().withFlags("--max-request-bytes=100000"));
    Map<String, String> entries = new HashMap<>();
    IntStream.range(0, 30).forEach(i -> entries.put("k" + i, "x".repeat(40_000)));

    get(client.kv().putAll(entries));

    assertThat(get(client.kv().get(KeyRange.prefix("k"))).count()).isEqualTo(30);
    for (int bytes : List.of(200_000, 800_000, 1_000_000)) {
      assertThatThrownBy(client.kv().put("large", "x".repeat(bytes))::join)
          .hasCauseExactlyInstanceOf(EtcdException.class);
    }
  }

  @Test
  void aConsumerHalvesItsRequestsToTheLimitOfTheProxy() throws Exception {
    proxyFlags = List.of("--max-send-bytes=4000");
    Coordinator coordinator = closing(Coordinator.of(start(member())));
    WorkQueue<Long> queue = coordinator.queue("numbers", Codec.DECIMAL).async();
    for (long item = 0; item < 32; item++) {
      get(queue.put(item));
    }

    assertThat(get(queue.takeBatch(32))).map(Delivery::payload).startsWith(0L).hasSizeLessThan(32);
  }

  @Override
  TestClusterConfig member() {
    return TestClusterConfig.DEFAULT.withMembers(1).withBackend(Backend.parse("etcd"));
  }

  /**
   * The proxy begins to renew a lease before it counts the request, and drops an answer that comes
   * in between. The request then waits for the next renewal, a third of the TTL later.
   */
  @Override
  Duration answeredTtl() {
    return Proxies.PATIENCE;
  }

  @Override
  AutoCloseable startProxy(String address, String member) {
    ProcessBuilder command =
        new ProcessBuilder(
                RealEtcd.find().orElseThrow().etcd().toString(),
                "grpc-proxy",
                "start",
                "--endpoints=" + URI.create(member).getAuthority(),
                "--listen-addr=" + address,
                "--advertise-client-url=" + address,
                "--data-dir=" + directory)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("output").toFile());
    command.command().addAll(proxyFlags);
    try {
      Process process = ChildProcesses.OF_JVM.start(command);
      return () -> {
        process.destroyForcibly().waitFor();
        ChildProcesses.OF_JVM.remove(process);
      };
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
