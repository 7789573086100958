package io.cornerstone.recipes.stm;

import static io.cornerstone.recipes.stm.Bank.ANNA;
import static io.cornerstone.recipes.stm.Bank.BERT;
import static io.cornerstone.recipes.stm.Bank.simulate;
import static io.cornerstone.recipes.stm.Bank.sneak;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.stm.BlockingTransaction;
import io.cornerstone.client.stm.ContendedException;
import io.cornerstone.client.stm.Isolation;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** How a blocking transaction ends, and what a hold does to both forms. */
class CallSimulationTest {
  private static boolean transfer(BlockingTransaction tx) {
    tx.getAll(List.of(ANNA, BERT));
    tx.put(ANNA, tx.get(ANNA).orElse(0L) - 1);
    tx.put(BERT, tx.get(BERT).orElse(0L) + 1);
    return true;
  }

  @Test
  void aTransferNeedsTwoRequests() {
    simulate(bank -> {
      bank.stm.call(CallSimulationTest::transfer);
      assertThat(bank.requests).hasValue(2);
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  @Test
  void throwsWhatTheBodyOrACodecThrows() {
    simulate(bank -> {
      for (Throwable thrown :
          List.of(
              new IOException(),
              new CompletionException(new IOException()),
              new AssertionError())) {
        StmKey<Long> bad =
            StmKey.of("anna", Codec.of(value -> sneak(thrown), bytes -> sneak(thrown)));
        assertThatThrownBy(() -> bank.stm.call(tx -> transfer(tx) ? sneak(thrown) : ""))
            .isSameAs(thrown);
        assertThatThrownBy(() -> bank.stm.call(tx -> tx.get(bad))).isSameAs(thrown);
      }
      assertThat(bank.balance(BERT)).isZero();
    });
  }

  @Test
  void namesTheKeysAfterTheLastAttempt() {
    simulate(bank -> {
      List<BlockingTransaction> attempts = new ArrayList<>();
      assertThatThrownBy(() ->
              bank.stm.call(tx -> {
                attempts.add(tx);
                transfer(tx);
                return bank.set(ANNA, 5);
              }))
          .isInstanceOf(ContendedException.class)
          .hasMessageContainingAll("64 attempts", "[anna]");
      assertThat(attempts).hasSize(64);
      assertThatThrownBy(() -> attempts.get(0).get(ANNA)).hasMessageContaining("has ended");
    });
  }

  @Test
  void anInterruptBeforeTheCommitWritesNothing() {
    simulate(bank -> {
      for (String next : List.of("anna", "not read yet")) {
        assertThatThrownBy(() ->
                bank.stm.call(tx -> {
                  transfer(tx);
                  Thread.currentThread().interrupt();
                  return tx.get(next);
                }))
            .isInstanceOf(InterruptedException.class);
        assertThat(Thread.interrupted()).isFalse();
      }
      assertThat(bank.balance(BERT)).isZero();
    });
  }

  @Test
  void anInterruptDuringTheCommitIsAnUnknownOutcome() {
    simulate(bank -> {
      Guard interrupts =
          () -> {
            Thread.currentThread().interrupt();
            return List.of();
          };
      assertThatThrownBy(() -> bank.stm.guardedBy(interrupts).call(CallSimulationTest::transfer))
          .isInstanceOf(IndeterminateException.class)
          .hasCauseInstanceOf(InterruptedException.class);
      assertThat(Thread.interrupted()).isTrue();
    });
  }

  @Test
  void aLostHoldEndsBothFormsAfterOneAttempt() {
    simulate(bank -> {
      Session session = bank.world.await(Session.open(bank.client, Duration.ofMinutes(1)));
      Hold hold = bank.world.await(new Mutex(session, "lock").acquire());
      Stm guarded = bank.stm.guardedBy(hold).withIsolation(Isolation.SERIALIZABLE);
      guarded.call(CallSimulationTest::transfer);
      bank.commitAll(2, i -> guarded.run(Bank::transfer));
      assertThat(bank.world.await(guarded.dryRun(Bank::transfer)).compares()).hasSize(4);

      bank.world.await(bank.client.kv().delete(hold.key()));
      bank.requests.set(0);
      assertThatThrownBy(() -> guarded.call(CallSimulationTest::transfer))
          .isInstanceOf(HoldLostException.class);
      assertThat(bank.failureOf(guarded.run(Bank::transfer))).isInstanceOf(HoldLostException.class);
      assertThat(bank.requests).hasValue(2 + 3);
      assertThat(bank.balance(BERT)).isEqualTo(3);
    });
  }
}
