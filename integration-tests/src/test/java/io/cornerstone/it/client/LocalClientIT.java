package io.cornerstone.it.client;

import static io.cornerstone.it.view.LiveTarget.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.TlsFiles;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.cluster.TestMember;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** What a client without a socket does beyond the contracts of every client. */
class LocalClientIT {
  private static final ClientConfig PATIENT =
      ClientConfig.DEFAULT.withCallTimeout(Duration.ofSeconds(25));

  @Test
  void movesToAnotherMemberAndLosesNoEvent() {
    try (TestCluster cluster = TestCluster.start(3)) {
      TestMember own = cluster.awaitFollower();
      try (Client client = own.server().newClient(PATIENT)) {
        List<Long> seen = new CopyOnWriteArrayList<>();
        long first = await(client.kv().put("k", "local")).revision();
        client.watch().key("k").from(first).listen(event -> seen.add(event.modRevision()));
        cluster.await("all endpoints", () -> endpoints(client).size() == 3);
        assertThat(endpoints(client))
            .filteredOn(Diagnosis.Endpoint::isConnected)
            .extracting(Diagnosis.Endpoint::address)
            .contains("local");

        own.kill();
        await(client.kv().put("k", "remote")); // Not sent to the dead member, so it is repeated.

        cluster.await("both events", () -> seen.size() == 2);
        assertThat(seen).containsExactly(first, first + 1);
      }
    }
  }

  @Test
  void leavesAMemberThatIsCutOffAndReturnsToIt() {
    try (TestCluster cluster = TestCluster.start(3)) {
      TestMember own = cluster.awaitFollower();
      try (Client client = own.server().newClient(PATIENT)) {
        cluster.await("all endpoints", () -> endpoints(client).size() == 3);
        cluster.faults().isolate(own);
        cluster.await("no leader", () -> own.server().leaderId() == 0);
        await(client.kv().put("k", "remote"));
        assertThat(endpoints(client).get(0).isConnected()).isFalse();

        cluster.faults().heal();
        cluster.await(
            "an answer of the local member",
            () -> await(client.kv().get("k")).header().memberId() == own.server().memberId());
      }
    }
  }

  @Test
  void findsTheLeaderAmongTheOthersButNeverLeavesTls() {
    try (TestCluster cluster = TestCluster.start(2)) {
      cluster.awaitAllApplied();
      TestMember own = cluster.awaitFollower();
      TlsFiles tls = TlsFiles.DEFAULT.withSharedSecret("0123456789abcdef");
      try (Client encrypted = own.server().newClient(PATIENT.withTls(tls));
          Client client = own.server().newClient(PATIENT)) {
        CompletableFuture<?> moved = client.maintenance().moveLeader(own.server().memberId());
        assertAll(
            () -> assertThat(moved).succeedsWithin(TestCluster.PATIENCE),
            () ->
                assertThat(endpoints(encrypted))
                    .extracting(Diagnosis.Endpoint::address)
                    .containsExactly("local"));
      }
    }
  }

  @Test
  void reachesItsMemberAfterARestart() {
    try (TestCluster cluster = TestCluster.start(1);
        Client client = cluster.member(0).server().newClient(PATIENT)) {
      long first = await(client.kv().put("k", "before")).revision();
      cluster.member(0).stop();
      cluster.member(0).restart();
      assertThat(await(client.kv().put("k", "after")).revision()).isEqualTo(first + 1);
    }
  }

  @Test
  void aCallInProgressEndsWithItsMemberOrItsClient() {
    try (TestCluster cluster = TestCluster.start(1);
        Client client = cluster.member(0).server().newClient(PATIENT)) {
      await(client.lockService().lock(Bytes.of("l"), lease(client)));
      CompletableFuture<?> ofClosed;
      try (Client other = cluster.member(0).server().newClient(PATIENT)) {
        ofClosed = other.lockService().lock(Bytes.of("l"), lease(other));
        cluster.await("a waiter", () -> contenders(client) == 2);
      }
      assertThat(failure(ofClosed)).isNotNull();
      cluster.await("the server to see the cancellation", () -> contenders(client) == 1);

      cluster.faults().slowDisk(cluster.member(0), Duration.ofMillis(500));
      CompletableFuture<?> write = client.kv().put("k", "v");
      // Calls other than gets start in order. An unsent write would wait for the member's return.
      Op read = Op.get(Bytes.of("k"), GetOptions.DEFAULT.withSerializable());
      await(client.txn().then(read).commit());
      cluster.member(0).kill();
      assertThat(write.handle((put, failed) -> failed).join())
          .satisfiesAnyOf(
              failed -> assertThat(failed).isInstanceOf(IndeterminateException.class),
              failed -> assertThat(failed).as("answered before the kill").isNull());
    }
  }

  @Test
  void accessControlAndLimitsAreThoseOfASocket() {
    TestClusterConfig config =
        TestClusterConfig.DEFAULT
            .withAccessControl()
            .withClient(client -> client.withCallTimeout(PATIENT.callTimeout()));
    ClientConfig root = PATIENT.withCredentials(TestClusterConfig.ROOT);
    try (TestCluster cluster = TestCluster.start(config);
        Client socket = cluster.newClient();
        Client local = cluster.member(0).server().newClient(root);
        Client anonymous = cluster.member(0).server().newClient(PATIENT)) {
      await(local.kv().put("k", "v"));
      assertThat(failure(anonymous.kv().get("k")).error()).contains(EtcdError.USER_EMPTY);
      for (int size : new int[] {1_600_000, 3_000_000}) {
        Function<Client, EtcdException> put = c -> failure(c.kv().put("k", "x".repeat(size)));
        EtcdException expected = put.apply(socket);
        EtcdException actual = put.apply(local);
        assertThat(actual).hasSameClassAs(expected).isNotInstanceOf(IndeterminateException.class);
        assertThat(actual.code()).isEqualTo(expected.code());
        assertThat(actual.error()).isEqualTo(expected.error());
      }
    }
  }

  @Test
  void aWatchContinuesBeyondTheWindow() {
    try (TestCluster cluster = TestCluster.start(1);
        Client client = cluster.member(0).server().newClient(PATIENT)) {
      for (int i = 0; i < 12; i++) {
        await(client.kv().put("k", "x".repeat(1_000_000)));
      }
      List<Long> revisions = new CopyOnWriteArrayList<>();
      client.watch().key("k").from(1).listen(event -> revisions.add(event.modRevision()));
      cluster.await("all events", () -> revisions.size() == 12);
      assertThat(revisions).isSorted().doesNotHaveDuplicates();
    }
  }

  @Test
  void aChainOfGetsOnADirectExecutorDoesNotGrowTheStack() {
    int gets = 300;
    try (TestCluster cluster = TestCluster.start(1);
        Client client =
            cluster.member(0).server().newClient(PATIENT.withCallbackExecutor(Runnable::run))) {
      await(client.kv().put("k", "v"));
      assertThat(await(stackDepthAfter(gets, client))).isLessThan(gets);
    }
  }

  private static CompletableFuture<Integer> stackDepthAfter(int gets, Client client) {
    return gets == 0
        ? CompletableFuture.completedFuture(Thread.currentThread().getStackTrace().length)
        : client.kv().get("k").thenCompose(found -> stackDepthAfter(gets - 1, client));
  }

  private static LeaseId lease(Client client) {
    return await(client.leases().grant(Duration.ofMinutes(5))).id();
  }

  private static long contenders(Client client) {
    return await(client.kv().get(KeyRange.prefix("l/"))).count();
  }

  private static List<Diagnosis.Endpoint> endpoints(Client client) {
    return await(client.diagnose()).endpoints();
  }

  private static EtcdException failure(CompletableFuture<?> call) {
    Throwable thrown = catchThrowable(call::join);
    assertThat(thrown).hasCauseInstanceOf(EtcdException.class);
    return (EtcdException) Objects.requireNonNull(thrown.getCause());
  }
}
