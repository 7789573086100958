package io.cornerstone.it.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.LimitConfig;
import io.cornerstone.server.ServerConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A transaction that writes has the same result on a member that cannot send it in one piece. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LargeTxnResultIT {
  private static final KeyRange LARGE = KeyRange.prefix("large/");
  private static final Bytes VALUE = Bytes.of(new byte[1_000_000]);
  private static final DeleteOptions WITH_PREVIOUS = DeleteOptions.DEFAULT.withPrevKv();
  private static final ClientConfig PATIENT =
      ClientConfig.DEFAULT.withCallTimeout(Duration.ofMinutes(1));

  private final EmbeddedServer smallServer = start(32 << 20);
  private final EmbeddedServer roomyServer = start(256 << 20);
  private final Client small = smallServer.newClient(PATIENT);
  private final Client roomy = roomyServer.newClient(PATIENT);

  private static EmbeddedServer start(long budgetBytes) {
    return EmbeddedServer.start(
        ServerConfig.DEFAULT.withLimits(LimitConfig.DEFAULT.withMemoryBudgetBytes(budgetBytes)));
  }

  @BeforeEach
  void storeSixMegabytes() {
    CompletableFuture.allOf(smallServer.ready(), roomyServer.ready()).join();
    for (Client client : List.of(small, roomy)) {
      IntStream.range(0, 6).forEach(i -> client.kv().put(Bytes.of("large/" + i), VALUE).join());
      client.kv().put("other", "old").join();
    }
  }

  @AfterAll
  void close() {
    small.close();
    roomy.close();
    smallServer.close();
    roomyServer.close();
  }

  static List<Op.Nested> transactions() {
    Compare holds = Compare.exists("other");
    Compare fails = Compare.exists("none");
    Op all = Op.get(LARGE);
    Op replace = Op.put("large/2", "new", PutOptions.DEFAULT.withPrevKv());
    return List.of(
        Op.when(holds).then(all, replace, Op.get("large/2")),
        Op.when(holds).then(Op.delete("none"), Op.get("other"), Op.delete("large/1"), all),
        Op.when(holds).then(Op.delete(LARGE, WITH_PREVIOUS), all, Op.put("other", "new")),
        Op.when(fails).then(replace).otherwise(all, Op.delete("none", WITH_PREVIOUS)),
        Op.when(fails)
            .otherwise(
                Op.when(holds).then(Op.when(fails).otherwise(all), Op.delete("other")),
                Op.when(fails).then(all),
                Op.when(holds).then(replace, Op.get(LARGE, GetOptions.DEFAULT.withRevision(3)))));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("transactions")
  void theResultIsReadInPages(Op.Nested txn) {
    TxnResult whole = commit(roomy, txn).join();
    TxnResult paged = commit(small, txn).join();

    assertThat(paged.header().memberId()).isEqualTo(smallServer.memberId());
    assertThat(paged.revision()).isEqualTo(whole.revision());
    assertThat(paged.succeeded()).isEqualTo(whole.succeeded());
    assertThat(paged.results().equals(whole.results())).as("the results are equal").isTrue();
  }

  @Test
  void aGetBetweenTwoWritesToItsRangeFails() {
    Op.Nested txn = Op.when().then(Op.put("large/0", "new"), Op.get(LARGE), Op.delete("large/1"));
    long revision = commit(roomy, txn).join().revision();

    assertThatThrownBy(commit(small, txn)::join)
        .hasCauseInstanceOf(IndeterminateException.class)
        .hasMessageContaining("applied at revision " + revision);
  }

  @Test
  void aWriteThatAnotherClusterHasAppliedIsNoSuccess() {
    Op.Nested txn = Op.when().then(Op.put("other", "new"), Op.get(LARGE));
    commit(roomy, txn).join(); // Its revision exists in both clusters.
    List<String> both =
        Stream.of(roomyServer, smallServer).map(one -> one.clientUrls().get(0).toString()).toList();
    // As if the second endpoint had changed its cluster after the client's question.
    try (Client mixed = GrpcClient.startForAnyCluster(PATIENT.withEndpoints(both))) {
      // The first answer decides on the cluster. The next call goes to the other endpoint.
      assertThat(mixed.kv().get("other").join().first().orElseThrow().value().utf8())
          .isEqualTo("new");

      assertThatThrownBy(commit(mixed, txn)::join).hasCauseInstanceOf(IndeterminateException.class);
    }
  }

  private static CompletableFuture<TxnResult> commit(Client client, Op.Nested txn) {
    return client.txn().when(txn.compares()).then(txn.then()).otherwise(txn.otherwise()).commit();
  }
}
