package io.cornerstone.recipes.stm;

import static io.cornerstone.recipes.stm.Bank.ANNA;
import static io.cornerstone.recipes.stm.Bank.BERT;
import static io.cornerstone.recipes.stm.Bank.simulate;
import static io.cornerstone.recipes.stm.Bank.sneak;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.stm.Transaction;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Bodies whose future does not include all their work, and bodies that throw. */
class LooseStagesSimulationTest {
  private static final Bytes REFUSED = Bytes.EMPTY;
  private static final IOException BROKEN = new IOException("made up");

  private final Map<String, Function<Transaction, CompletableFuture<?>>> loose =
      new LinkedHashMap<>();

  @Test
  void aWriteAfterTheEndRefusesTheTransaction() {
    loose.put("thenAccept", tx -> tx.get(BERT).thenAccept(to -> tx.put(BERT, 1L)));
    loose.put("default executor", tx -> tx.get(BERT).thenAcceptAsync(to -> tx.put(BERT, 1L)));
    loose.put("discards", tx -> tx.get(BERT).thenRun(tx::discardWrites));
    loose.put("hidden", tx -> tx.get(BERT).thenRun(() -> tx.delete(BERT)).exceptionally(e -> null));
    loose.put(
        "after a late read",
        tx -> tx.get("owner").thenCompose(name -> tx.get(BERT)).thenRun(() -> tx.put(BERT, 1L)));
    loose.put(
        "follows allOf",
        tx -> CompletableFuture.allOf(tx.get(BERT), tx.get("fee")).thenRun(() -> tx.delete(BERT)));
    simulate(bank ->
        loose.forEach((name, work) -> {
          assertThat(bank.failureOf(bank.stm.run(tx -> debit(tx, work))))
              .as(name)
              .isInstanceOf(IllegalStateException.class)
              .hasMessageContaining("thenCompose");
          assertThat(bank.failureOf(bank.stm.dryRun(tx -> debit(tx, work))))
              .as(name)
              .hasMessageContaining("thenCompose");
          assertThat(bank.balance(ANNA)).as(name).isEqualTo(1000);
        }));
  }

  @Test
  void aRunningStageIsPartOfTheBody() {
    simulate(bank -> {
      bank.commitAll(
          1,
          i ->
              bank.stm.run(
                  tx -> debit(tx, same -> tx.get(ANNA).thenRunAsync(() -> tx.put(BERT, 1L)))));
      assertThat(bank.balance(ANNA)).isEqualTo(999);
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  @Test
  void commitsAtOnceDespiteUnusedStages() {
    loose.put("throws", tx -> tx.get("missing").thenApply(Optional::orElseThrow));
    loose.put("has thrown", tx -> tx.get(ANNA).thenAccept(known -> sneak(BROKEN)));
    loose.put("is refused", tx -> tx.get(REFUSED).thenAccept(to -> {}));
    loose.put("reads", tx -> tx.get("owner").thenCompose(name -> tx.get(BERT)));
    loose.put("allOf", tx -> CompletableFuture.allOf(tx.get(BERT), tx.get("fee")));
    loose.put("combined", tx -> tx.get(BERT).thenCombine(tx.get("fee"), (to, fee) -> 1));
    loose.put("limited", tx -> tx.get(BERT).orTimeout(1, TimeUnit.MINUTES));
    loose.put("hangs", tx -> tx.get(BERT).thenCompose(to -> new CompletableFuture<>()));
    loose.put("logs slowly", tx -> tx.get(BERT).thenAcceptAsync(to -> {}, neverRun -> {}));
    simulate(bank -> {
      loose.forEach((name, work) -> {
        var run = bank.stm.run(tx -> debit(tx, work));
        assertThat(bank.failureOf(run.orTimeout(900, TimeUnit.MILLISECONDS))).as(name).isNull();
      });
      assertThat(bank.balance(ANNA)).isEqualTo(1000 - loose.size());
    });
  }

  @Test
  void doesNotWaitForAReadThatHasTimedOut() {
    simulate(bank -> {
      Stm neverAnswered =
          Stm.of(
              new Tap(
                  bank.client,
                  call -> call.is("get") ? new CompletableFuture<>() : call.proceed()));
      List<UnaryOperator<CompletableFuture<Optional<Long>>>> limits =
          List.of(
              read -> read.completeOnTimeout(Optional.empty(), 1, TimeUnit.SECONDS),
              read -> read.orTimeout(1, TimeUnit.SECONDS).exceptionally(e -> Optional.empty()));
      for (var limit : limits) {
        var run =
            neverAnswered.run(tx -> limit.apply(tx.get(ANNA)).thenAccept(hint -> tx.put(BERT, 1L)));
        assertThat(bank.failureOf(run.orTimeout(2, TimeUnit.SECONDS))).isNull();
      }
      assertThat(bank.balance(BERT)).isEqualTo(1);

      // A timeout runs all stages of its read before the body ends, as an answer does.
      bank.world.await(
          neverAnswered.run(tx -> {
            var read = limits.get(0).apply(tx.get(ANNA));
            var unused = read.thenRun(() -> tx.put(BERT, 2L));
            return read;
          }));
      assertThat(bank.balance(BERT)).isEqualTo(2);
    });
  }

  @Test
  void aLateReadAddsNoCondition() {
    simulate(bank -> {
      bank.set(BERT, 1);
      var plan =
          bank.stm.dryRun(tx ->
              debit(tx, same -> tx.get("owner").thenCompose(name -> tx.range(KeyRange.all()))));
      assertThat(bank.world.await(plan).compares()).hasSize(1);
    });
  }

  @Test
  void commitsDespiteHarmlessReads() {
    loose.put("unused", tx -> tx.get(BERT));
    loose.put("unused and refused", tx -> tx.get(new StmKey<>(REFUSED, Codec.UTF8)));
    loose.put("limited and refused", tx -> tx.get(REFUSED).orTimeout(1, TimeUnit.MINUTES));
    loose.put("logs", tx -> tx.get(BERT).thenAccept(to -> {}));
    loose.put("logs later", tx -> tx.get(BERT).thenAcceptAsync(to -> {}));
    simulate(bank -> {
      loose.values().forEach(work -> bank.world.await(bank.stm.run(tx -> debit(tx, work))));
      assertThat(bank.balance(ANNA)).isEqualTo(1000 - loose.size());
    });
  }

  @Test
  void commitsAfterAFailureThatTheBodyHandles() {
    loose.put(
        "composed",
        tx -> tx.get(ANNA).thenCompose(from -> tx.get(BERT).thenApply(to -> sneak(BROKEN))));
    loose.put("allOf", tx -> CompletableFuture.allOf(tx.get(BERT).thenApply(to -> sneak(BROKEN))));
    loose.put(
        "timed out",
        tx ->
            tx.get(BERT)
                .thenCompose(to -> new CompletableFuture<>())
                .orTimeout(1, TimeUnit.SECONDS));
    loose.put(
        "logged",
        tx -> {
          CompletableFuture<?> read = tx.get(REFUSED);
          var unused = read.whenComplete((value, failure) -> {});
          return read;
        });
    simulate(bank -> {
      for (var work : loose.values()) {
        bank.world.await(
            bank.stm.run(
                tx -> work.apply(tx).handle((value, failure) -> tx).thenCompose(Bank::transfer)));
      }
      assertThat(bank.balance(BERT)).isEqualTo(loose.size());
    });
  }

  @Test
  void commitsDespiteASlowBranchOfAnAnsweredRead() {
    commitsAfter(tx -> {
      CompletableFuture<?> read = tx.get(ANNA);
      var unused = read.thenAcceptAsync(logged -> {}, neverRun -> {});
      CompletableFuture<?> other = tx.get(BERT);
      unused = other.thenAcceptAsync(logged -> {}, neverRun -> {});
      return read.thenCombine(CompletableFuture.allOf(other), (anna, nothing) -> anna);
    });
  }

  @Test
  void commitsWithoutAValueThatTheBodyDidNotNeed() {
    commitsAfter(tx -> {
      var unused = tx.get("missing").thenApply(found -> found.orElseThrow());
      return tx.get(ANNA);
    });
  }

  @Test
  void commitsAfterAFailureThatAnAdapterHasPassedOn() {
    commitsAfter(tx -> {
      CompletableFuture<Throwable> adapter = new CompletableFuture<>();
      var unused = tx.get(REFUSED).whenComplete((value, failure) -> adapter.complete(failure));
      return adapter;
    });
  }

  @Test
  void commitsIfALongBranchInheritsAHandledFailure() {
    commitsAfter(tx -> {
      CompletableFuture<?> read = tx.get(REFUSED);
      var unused = read.thenApply(String::valueOf).thenAccept(logged -> {});
      return read.exceptionally(failure -> null);
    });
  }

  @Test
  void commitsIfABranchInheritsAFailureThatIsHandledBehindAllOf() {
    commitsAfter(tx -> {
      CompletableFuture<?> read = tx.get(REFUSED);
      var unused = read.thenAccept(logged -> {});
      return CompletableFuture.allOf(read).exceptionally(failure -> null);
    });
  }

  @Test
  void commitsAfterATimeoutOfAnActionThatIsHandledBeforeAllOf() {
    commitsAfter(tx -> {
      CompletableFuture<?> action =
          tx.get(BERT).thenAccept(to -> {}).orTimeout(1, TimeUnit.NANOSECONDS);
      return CompletableFuture.allOf(action.exceptionally(failure -> null), tx.get(ANNA));
    });
  }

  @Test
  void commitsAfterAFailedActionThatAnAdapterHasPassedOn() {
    commitsAfter(tx -> {
      CompletableFuture<Throwable> adapter = new CompletableFuture<>();
      var unused =
          tx.get(BERT)
              .thenAccept(to -> sneak(BROKEN))
              .whenComplete((value, failure) -> adapter.complete(failure));
      return adapter;
    });
  }

  @Test
  void commitsAfterTheBodyHasCancelledAReadWithAnAction() {
    commitsAfter(tx -> {
      CompletableFuture<?> hint = tx.get("hint");
      var unused = hint.thenAccept(logged -> {});
      hint.cancel(false);
      return tx.get(ANNA);
    });
  }

  @Test
  void commitsAfterTheBodyHasCancelledAStage() {
    simulate(bank -> {
      bank.commitAll(
          1,
          i ->
              bank.stm.run(tx ->
                  Bank.transfer(tx)
                      .thenRun(() -> tx.get("hint").thenApply(hint -> 1).cancel(false))));
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  private static void commitsAfter(Function<Transaction, CompletableFuture<?>> start) {
    simulate(bank -> {
      bank.commitAll(
          1, i -> bank.stm.run(tx -> start.apply(tx).thenCompose(done -> Bank.transfer(tx))));
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  @Test
  void failsWithWhateverABodyOrACodecThrows() {
    simulate(bank -> {
      for (Throwable thrown : List.of(BROKEN, new IllegalStateException(), new AssertionError())) {
        StmKey<Long> bad =
            StmKey.of("anna", Codec.of(value -> sneak(thrown), bytes -> sneak(thrown)));
        assertThat(bank.failureOf(bank.stm.run(tx -> sneak(thrown)))).isSameAs(thrown);
        assertThat(bank.failureOf(bank.stm.dryRun(tx -> sneak(thrown)))).isSameAs(thrown);
        assertThat(bank.failureOf(bank.stm.run(tx -> tx.get(bad)))).isSameAs(thrown);
        assertThat(bank.failureOf(bank.stm.run(tx -> tx.get(BERT).thenRun(() -> tx.put(bad, 1L)))))
            .isSameAs(thrown);
      }
    });
  }

  private static CompletableFuture<Void> debit(
      Transaction tx, Function<Transaction, CompletableFuture<?>> work) {
    return tx.get(ANNA)
        .thenAccept(from -> {
          tx.put(ANNA, from.orElseThrow() - 1);
          var unused = work.apply(tx);
        });
  }
}
