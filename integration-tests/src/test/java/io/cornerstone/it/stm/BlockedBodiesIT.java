package io.cornerstone.it.stm;

import static io.cornerstone.it.view.LiveTarget.await;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.stm.StmResult;
import io.cornerstone.client.stm.Transaction;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bodies that wait while no other thread for callbacks is free. */
@Timeout(120)
class BlockedBodiesIT {
  private static TestCluster cluster;

  private final ExecutorService onlyThread = Executors.newSingleThreadExecutor();
  private final Client client = Client.connect(config().withCallbackExecutor(onlyThread));

  @BeforeAll
  static void start() {
    cluster =
        TestCluster.start(TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-txn-ops=10"));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void close() {
    client.close();
    onlyThread.shutdownNow();
  }

  @Test
  void joinsReadsThroughViewsAndObservers() {
    Registration _ =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                return outcome -> {};
              }
            });
    Stm stm = Stm.of(Namespace.of(RevisionGuard.ordered(client), "views/"));
    assertThat(all(20, i -> stm.run(tx -> increment(tx, "count"))))
        .doesNotHaveDuplicates()
        .contains(20L);
  }

  @Test
  void joinsReadsInMoreBodiesThanTheDefaultPoolHasThreads() {
    try (Client pooled = Client.connect(config())) {
      assertThat(all(300, i -> Stm.of(pooled).run(tx -> increment(tx, "pool/" + i))))
          .containsOnly(1L);
    }
  }

  @Test
  void joinsReadsOnADirectExecutor() {
    try (Client direct = Client.connect(config().withCallbackExecutor(Runnable::run))) {
      assertThat(all(3, i -> Stm.of(direct).run(tx -> increment(tx, "direct")))).contains(3L);
    }
  }

  @Test
  void joinsInAStageAndJoinsAnotherTransaction() {
    Stm stm = Stm.of(client);
    assertThat(
            all(
                3,
                i ->
                    stm.run(tx ->
                        tx.get("first")
                            .thenCompose(first -> {
                              stm.run(inner -> increment(inner, "inner")).join();
                              return increment(tx, "outer");
                            }))))
        .containsExactlyInAnyOrder(1L, 2L, 3L);
  }

  @Test
  void joinsAStageThatIsItselfJoining() {
    assertThat(all(1, i -> Stm.of(client).run(BlockedBodiesIT::joinInTwoStages)))
        .containsExactly(3L);
  }

  /** The second stage begins while the first one waits, so it must not run on top of that one. */
  private static CompletableFuture<Long> joinInTwoStages(Transaction tx) {
    CompletableFuture<Long> secondHasBegun = new CompletableFuture<>();
    CompletableFuture<Long> first =
        tx.get("a").thenApplyAsync(a -> tx.get("c").thenCompose(c -> secondHasBegun).join() + 1);
    return tx.get("b")
        .thenApplyAsync(b -> {
          secondHasBegun.complete(1L);
          return first.join() + 1;
        });
  }

  @Test
  void aCallRetriesOnTheOnlyThreadForCallbacks() throws Exception {
    Callable<Boolean> call =
        () ->
            Stm.of(client)
                .call(tx -> {
                  boolean isRetry = tx.get("claim").isPresent();
                  if (!isRetry) {
                    client.kv().put("claim", "theirs").join();
                  }
                  tx.put("claim", "mine");
                  return isRetry;
                });
    assertThat(onlyThread.submit(call).get()).isTrue();
  }

  @Test
  void aStageAfterATimeoutMayWaitForAnotherTimeout() {
    Function<Transaction, CompletableFuture<Long>> body =
        tx -> {
          CompletableFuture<Long> first = tx.get("a").thenCompose(a -> new CompletableFuture<>());
          CompletableFuture<Long> second = tx.get("b").thenCompose(b -> new CompletableFuture<>());
          CompletableFuture<Long> sum =
              first.thenApply(one -> one + second.completeOnTimeout(2L, 1, MILLISECONDS).join());
          var _ = first.completeOnTimeout(1L, 1, MILLISECONDS);
          return sum;
        };
    assertThat(all(1, i -> Stm.of(client).run(body))).containsExactly(3L);
  }

  @Test
  void joinsABatchThatExceedsTheLimitOfTheServer() {
    await(client.kv().put("batch/24", "7"));
    List<StmKey<Long>> keys =
        IntStream.range(0, 25).mapToObj(i -> StmKey.of("batch/" + i, Codec.DECIMAL)).toList();
    assertThat(
            all(
                1,
                i ->
                    Stm.of(client)
                        .run(tx -> completedFuture(tx.getAll(keys).join().get(24).orElseThrow()))))
        .containsExactly(7L);
  }

  private static ClientConfig config() {
    return ClientConfig.DEFAULT.withEndpoints(cluster.endpoints());
  }

  private static CompletableFuture<Long> increment(Transaction tx, String name) {
    StmKey<Long> key = StmKey.of(name, Codec.DECIMAL);
    CompletableFuture<Long> next = tx.get(key).thenApply(old -> old.orElse(0L) + 1);
    assertThat(tx.range(KeyRange.prefix("none/")).join()).isEmpty();
    tx.put(key, next.join());
    return next;
  }

  private static List<Long> all(int count, IntFunction<CompletableFuture<StmResult<Long>>> start) {
    List<CompletableFuture<StmResult<Long>>> runs =
        IntStream.range(0, count).mapToObj(start).toList();
    return runs.stream().map(run -> await(run).orElseThrow()).toList();
  }
}
