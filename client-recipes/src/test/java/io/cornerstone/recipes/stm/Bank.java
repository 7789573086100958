package io.cornerstone.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.stm.StmResult;
import io.cornerstone.client.stm.Transaction;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Two accounts on a simulated member, and a client whose requests are counted. */
final class Bank {
  static final StmKey<Long> ANNA = StmKey.of("anna", Codec.DECIMAL);
  static final StmKey<Long> BERT = StmKey.of("bert", Codec.DECIMAL);

  final World world;
  final SimulatedCluster cluster;
  final Client client;
  final Stm stm;
  final AtomicInteger requests = new AtomicInteger();

  interface Scenario {
    void run(Bank bank) throws Exception;
  }

  private Bank(World world) {
    this.world = world;
    cluster = world.cluster(1);
    cluster.awaitReady();
    client = cluster.newClient();
    stm =
        Stm.of(
            new Tap(
                client,
                call -> {
                  requests.addAndGet(call.is("get") || call.is("commit") ? 1 : 0);
                  return call.proceed();
                }));
    set(ANNA, 1000);
  }

  static void simulate(Scenario scenario) {
    Simulation.run(1, world -> scenario.run(new Bank(world)));
  }

  static CompletableFuture<Void> transfer(Transaction tx) {
    return tx.get(ANNA)
        .thenAcceptBoth(
            tx.get(BERT),
            (from, to) -> {
              tx.put(ANNA, from.orElse(0L) - 1);
              tx.put(BERT, to.orElse(0L) + 1);
            });
  }

  /** Throws a checked exception that is not declared, as code in Kotlin does. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  static <T, E extends Throwable> T sneak(Throwable thrown) throws E {
    throw (E) thrown;
  }

  long set(StmKey<Long> key, long value) {
    return world.await(client.kv().put(key.key(), Codec.DECIMAL.encode(value))).revision();
  }

  long balance(StmKey<Long> key) {
    return world
        .await(client.kv().get(key.key()))
        .first()
        .map(kv -> Codec.DECIMAL.decode(kv.value()))
        .orElse(0L);
  }

  Throwable failureOf(CompletableFuture<?> future) {
    return world.await(future.handle((value, failure) -> failure));
  }

  <T> void commitAll(int count, IntFunction<CompletableFuture<StmResult<T>>> start) {
    for (var run : IntStream.range(0, count).mapToObj(start).toList()) {
      assertThat(world.await(run).isCommitted()).isTrue();
    }
  }
}
