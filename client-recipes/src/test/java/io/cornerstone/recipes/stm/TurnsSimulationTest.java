package io.cornerstone.recipes.stm;

import static io.cornerstone.recipes.stm.Bank.ANNA;
import static io.cornerstone.recipes.stm.Bank.BERT;
import static io.cornerstone.recipes.stm.Bank.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmOptions;
import io.cornerstone.client.stm.StmResult;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.testkit.simulation.RareDelays;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Many transactions of one client at once. */
class TurnsSimulationTest {
  @Test
  void aBurstCommitsWithFewRequests() {
    simulate(bank -> {
      bank.commitAll(1000, i -> bank.stm.run(Bank::transfer));
      assertThat(bank.balance(BERT)).isEqualTo(1000);
      assertThat(bank.requests).hasValueLessThan(5100);
    });
  }

  @Test
  void burstsOfSeveralClientsCommit() {
    simulate(bank -> {
      List<Client> clients = Stream.generate(bank.cluster::newClient).limit(3).toList();
      bank.commitAll(240, i -> Stm.of(clients.get(i % 3)).run(Bank::transfer));
      assertThat(bank.balance(BERT)).isEqualTo(240);
    });
  }

  @Test
  void insertsIntoARangeThatAllReadTakeTurns() {
    simulate(bank -> {
      bank.commitAll(
          50,
          i ->
              bank.stm.run(
                  tx -> tx.range(KeyRange.prefix("p/")).thenRun(() -> tx.put("p/" + i, ""))));
      assertThat(bank.requests).hasValueLessThan(4 * 50);
    });
  }

  @Test
  void aReaderOfABusyKeyGetsATurn() {
    simulate(bank -> {
      Stm impatient = bank.stm.withOptions(StmOptions.DEFAULT.withAttemptsMax(3));
      bank.commitAll(
          100,
          i ->
              impatient.run(tx ->
                  i % 2 == 0
                      ? Bank.transfer(tx)
                      : tx.get(ANNA)
                          .thenCompose(from -> tx.get(BERT))
                          .thenRun(() -> tx.put("copy/" + i, ""))));
    });
  }

  @Test
  void hungBodiesDelayOnlyTheirKeysAndNotForLong() {
    simulate(bank -> {
      List<CompletableFuture<?>> _ = hangInTheirTurns(bank, 100);
      var behind = bank.stm.run(Bank::transfer);
      Keyspace tenant = RevisionGuard.ordered(Namespace.of(bank.client, "tenant/"));
      var sameNames = Stm.of(tenant).run(Bank::transfer);
      var otherKey = bank.stm.run(tx -> tx.get(ANNA).thenRun(() -> tx.put("other", "")));
      Duration start = bank.world.elapsed();
      // Only a repeated attempt waits for a turn.
      assertThat(bank.world.await(sameNames).attempts()).isEqualTo(1);
      assertThat(bank.world.await(otherKey).attempts()).isEqualTo(1);
      assertThat(bank.world.await(behind).attempts()).isEqualTo(2);
      assertThat(bank.world.elapsed().minus(start)).isLessThan(Duration.ofSeconds(8));
    });
  }

  @Test
  void aSlowBodyDelaysTheOthersOnlyOnce() {
    simulate(bank -> {
      RareDelays.switchOff(bank.world);
      Environment environment = Environment.of(bank.client);
      var slow =
          bank.stm.run(tx -> {
            CompletableFuture<Void> done = new CompletableFuture<>();
            environment.after(Duration.ofMillis(1300), () -> done.complete(null));
            return Bank.transfer(tx).thenCompose(written -> done);
          });
      int delayed = 0;
      for (int i = 0; i < 100; i++) {
        Duration start = bank.world.elapsed();
        bank.commitAll(1, same -> bank.stm.run(Bank::transfer));
        delayed += bank.world.elapsed().minus(start).toMillis() > 300 ? 1 : 0;
        bank.world.advance(Duration.ofMillis(100));
      }
      assertThat(delayed).isEqualTo(1);
      assertThat(bank.world.await(slow).isCommitted()).isTrue();
      assertThat(bank.balance(BERT)).isEqualTo(101);
    });
  }

  @Test
  void aBurstTakesTurnsAgainAfterAllItsBodiesHaveStalled() {
    simulate(bank -> {
      RareDelays.switchOff(bank.world);
      CompletableFuture<Void> resumed = new CompletableFuture<>();
      Environment.of(bank.client).after(Duration.ofSeconds(10), () -> resumed.complete(null));
      bank.commitAll(200, i -> withSecondAttemptAfter(bank, () -> resumed));
      assertThat(bank.requests).hasValueLessThan(200 * 12);
    });
  }

  @Test
  void cancelledTransactionsLeaveTheLine() {
    simulate(bank -> {
      hangInTheirTurns(bank, 5).forEach(run -> run.cancel(false));
      assertThat(bank.world.await(bank.stm.run(Bank::transfer)).attempts()).isEqualTo(1);
    });
  }

  @Test
  void aLastAttemptAlwaysAsksTheServer() {
    simulate(bank -> {
      List<CompletableFuture<?>> _ = hangInTheirTurns(bank, 5);
      bank.commitAll(
          1, i -> bank.stm.withOptions(StmOptions.DEFAULT.withAttemptsMax(1)).run(Bank::transfer));
    });
  }

  @Test
  void aBodyCanAwaitAnotherTransactionInItsTurn() {
    simulate(bank -> {
      AtomicInteger nested = new AtomicInteger();
      bank.commitAll(
          20,
          i ->
              withSecondAttemptAfter(
                  bank, () -> bank.stm.run(Bank::transfer).thenRun(nested::incrementAndGet)));
      assertThat(nested).hasPositiveValue();
      assertThat(bank.balance(BERT)).isEqualTo(20 + nested.get());
    });
  }

  private static List<CompletableFuture<?>> hangInTheirTurns(Bank bank, int count) {
    List<CompletableFuture<?>> runs = new ArrayList<>();
    CompletableFuture<Void> never = new CompletableFuture<>();
    for (int i = 0; i < count; i++) {
      runs.add(withSecondAttemptAfter(bank, () -> never));
    }
    bank.world.await(
        "one commit, and a hung body",
        () ->
            runs.stream().anyMatch(CompletableFuture::isDone) && never.getNumberOfDependents() > 0);
    return runs;
  }

  private static CompletableFuture<StmResult<Void>> withSecondAttemptAfter(
      Bank bank, Supplier<CompletableFuture<?>> work) {
    AtomicInteger runs = new AtomicInteger();
    return bank.stm.run(tx ->
        runs.incrementAndGet() == 2
            ? work.get().thenCompose(done -> Bank.transfer(tx))
            : Bank.transfer(tx));
  }
}
