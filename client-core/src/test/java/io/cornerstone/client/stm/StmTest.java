package io.cornerstone.client.stm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.FakeKeyspace;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Runs complete transactions on a store in memory, step by step. */
class StmTest {
  private static final Bytes A = Bytes.of("a");
  private static final Bytes B = Bytes.of("b");
  private static final KeyRange PAGES = KeyRange.prefix("page/");

  private final FakeKeyspace store = new FakeKeyspace();
  private final List<Integer> backoff = new ArrayList<>();

  /**
   * Writes of other clients just before the reads of an attempt are answered; one element per
   * attempt.
   */
  private final List<Runnable> others = new ArrayList<>();

  @Test
  void runsTheBodyAgainAfterAConflictAndAPause() {
    store.kv.write("a", "1");
    others.add(() -> store.kv.write("a", "5"));
    StmResult<String> result = run(Isolation.SERIALIZABLE, this::increment);
    assertThat(result).isEqualTo(new StmResult.Committed<>("6", store.kv.revision(), 2));
    assertThat(store.kv.now(A).orElseThrow().value()).isEqualTo(Bytes.of("6"));
    assertThat(backoff).containsExactly(1);
  }

  @Test
  void failsAfterTheLastAttempt() {
    store.kv.write("a", "1");
    for (int i = 0; i < 3; i++) {
      others.add(() -> store.kv.write("a", "5"));
    }
    assertThatThrownBy(() -> run(StmOptions.DEFAULT.withAttemptsMax(3), this::increment))
        .cause()
        .isInstanceOf(ContendedException.class)
        .hasMessageContainingAll("all 3 attempts", "[a]");
    assertThat(backoff).containsExactly(1, 2);
    assertThat(store.kv.now(A).orElseThrow().value()).isEqualTo(Bytes.of("5"));
  }

  @Test
  void detectsPhantomsDependingOnTheIsolation() {
    for (Isolation isolation : Isolation.values()) {
      backoff.clear();
      store.kv.write("page/1", "x");
      others.add(() -> store.kv.write("page/2", "x"));
      run(isolation, this::count);
      boolean guarded =
          isolation == Isolation.SERIALIZABLE || isolation == Isolation.SERIALIZABLE_SNAPSHOT;
      assertThat(backoff).as("%s", isolation).hasSize(guarded ? 1 : 0);
      store.kv.remove("page/2");
      store.kv.remove("page/1");
    }
  }

  @Test
  void detectsADeletionInARange() {
    store.kv.write("page/1", "x");
    store.kv.write("page/2", "x");
    others.add(() -> store.kv.remove("page/2"));
    StmResult<Integer> result = run(Isolation.SERIALIZABLE, this::count);
    assertThat(result.value()).contains(1);
    assertThat(backoff).hasSize(1);
  }

  @Test
  void returnsTheCommitRequestOfADryRun() {
    store.kv.write("page/1", "x");
    long snapshot = store.kv.revision();
    CompletableFuture<StmPlan<Integer>> future = stm(StmOptions.DEFAULT).dryRun(this::count);
    store.steps.run();
    StmPlan<Integer> plan = future.join();
    assertThat(plan.result()).isEqualTo(1);
    assertThat(plan.snapshot()).isEqualTo(snapshot);
    assertThat(plan.compares())
        .containsExactly(
            Compare.modRevision(Bytes.of("page/1"), Relation.EQUAL, snapshot),
            Compare.modRevision(B, Relation.LESS, snapshot + 1),
            new Compare.ModRevision(PAGES, Relation.LESS, snapshot + 1));
    assertThat(plan.ops()).containsExactly(Op.put(B, Bytes.of("1")));
    assertThat(store.kv.revision()).isEqualTo(snapshot);
  }

  @Test
  void readsAtTheRevisionOfTheFirstRead() {
    store.kv.write("a", "1");
    store.kv.write("b", "1");
    CompletableFuture<StmResult<String>> future =
        stm(StmOptions.DEFAULT)
            .<String>run(tx ->
                tx.get(A)
                    .thenCompose(a -> {
                      store.kv.write("b", "2");
                      return tx.get(B).thenApply(b -> b.orElseThrow().utf8());
                    }));
    store.steps.run();
    assertThat(future.join().value()).contains("1");
    assertThat(store.kv.gets).containsExactly("a at 0", "b at 3");
  }

  @Test
  void failsIfAReadFails() {
    EtcdException failure = new EtcdException(StatusCode.UNAVAILABLE, null, "away");
    store.kv.failNext(failure);
    CompletableFuture<StmResult<String>> future = stm(StmOptions.DEFAULT).run(this::increment);
    store.steps.run();
    assertThatThrownBy(future::join).hasCause(failure);
    assertThat(backoff).isEmpty();
  }

  @Test
  @SuppressWarnings("NullAway") // Callers without a null checker can do this.
  void failsIfTheBodyReturnsNull() {
    CompletableFuture<StmResult<String>> run = stm(StmOptions.DEFAULT).run(tx -> null);
    CompletableFuture<StmPlan<String>> plan = stm(StmOptions.DEFAULT).dryRun(tx -> null);
    store.steps.run();
    assertThatThrownBy(run::join).hasCauseInstanceOf(NullPointerException.class);
    assertThatThrownBy(plan::join).hasCauseInstanceOf(NullPointerException.class);
  }

  @Test
  void failsIfAStepThrows() {
    IllegalStateException failure = new IllegalStateException("made up");
    Stm stm =
        new Stm(
            store,
            StmOptions.DEFAULT,
            (conflicts, options, executor, task) -> {
              throw failure;
            });
    store.kv.write("a", "1");
    others.add(() -> store.kv.write("a", "5"));
    CompletableFuture<StmResult<String>> run = stm.run(this::increment);
    store.steps.run();
    assertThat(run).isCompletedExceptionally();
    assertThatThrownBy(run::join).hasCause(failure);
  }

  @Test
  void callAsyncReturnsTheValueOfTheCommittedAttempt() {
    store.kv.write("a", "1");
    others.add(() -> store.kv.write("a", "5"));
    CompletableFuture<String> value = stm(StmOptions.DEFAULT).callAsync(this::increment);
    store.steps.run();
    assertThat(value).isCompletedWithValue("6");

    CompletableFuture<Void> none =
        stm(StmOptions.DEFAULT)
            .callAsync(tx -> tx.get(A).thenAccept(a -> tx.put(B, a.orElseThrow())));
    store.steps.run();
    assertThat(none).isCompleted();
    assertThat(store.kv.now(B).orElseThrow().value()).isEqualTo(Bytes.of("6"));
  }

  @Test
  void callAsyncFailsAfterTheLastAttempt() {
    store.kv.write("a", "1");
    others.add(() -> store.kv.write("a", "5"));
    others.add(() -> store.kv.write("a", "7"));
    CompletableFuture<String> value =
        stm(StmOptions.DEFAULT.withAttemptsMax(2)).callAsync(this::increment);
    store.steps.run();
    assertThat(value.handle((done, failure) -> failure).join())
        .isInstanceOf(ContendedException.class)
        .hasMessageContaining("all 2 attempts");
    assertThat(store.kv.now(A).orElseThrow().value()).isEqualTo(Bytes.of("7"));
  }

  @Test
  void callAsyncFailsWithTheExceptionOfTheBody() {
    IllegalStateException thrown = new IllegalStateException("made up");
    CompletableFuture<String> value =
        stm(StmOptions.DEFAULT).callAsync(tx -> CompletableFuture.failedFuture(thrown));
    store.steps.run();
    assertThat(value.handle((done, failure) -> failure).join()).isSameAs(thrown);
  }

  @Test
  void aCancelledCallAsyncCommitsNothing() {
    store.kv.write("a", "1");
    CompletableFuture<String> value = stm(StmOptions.DEFAULT).callAsync(this::increment);
    others.add(() -> value.cancel(false));
    store.steps.run();
    assertThat(value).isCancelled();
    assertThat(store.kv.now(A).orElseThrow().value()).isEqualTo(Bytes.of("1"));
    assertThat(backoff).isEmpty();
  }

  private CompletionStage<String> increment(Transaction tx) {
    return tx.get(A)
        .thenApply(found -> {
          interfere();
          String next = String.valueOf(Integer.parseInt(found.orElseThrow().utf8()) + 1);
          tx.put(A, Bytes.of(next));
          return next;
        });
  }

  private CompletionStage<Integer> count(Transaction tx) {
    return tx.range(PAGES)
        .thenApply(found -> {
          interfere();
          tx.put(B, Bytes.of(String.valueOf(found.size())));
          return found.size();
        });
  }

  private void interfere() {
    if (!others.isEmpty()) {
      others.remove(0).run();
    }
  }

  private <T> StmResult<T> run(
      Isolation isolation, Function<Transaction, CompletionStage<T>> body) {
    return run(StmOptions.DEFAULT.withIsolation(isolation), body);
  }

  private <T> StmResult<T> run(StmOptions options, Function<Transaction, CompletionStage<T>> body) {
    CompletableFuture<StmResult<T>> future = stm(options).run(body);
    store.steps.run();
    return future.join();
  }

  private Stm stm(StmOptions options) {
    return new Stm(
        store,
        options,
        (conflicts, ignored, executor, task) -> {
          backoff.add(conflicts);
          executor.execute(task);
        });
  }
}
