package io.cornerstone.recipes.stm;

import static io.cornerstone.client.stm.Isolation.READ_COMMITTED;
import static io.cornerstone.client.stm.Isolation.REPEATABLE_READ;
import static io.cornerstone.client.stm.Isolation.SERIALIZABLE;
import static io.cornerstone.client.stm.Isolation.SERIALIZABLE_SNAPSHOT;
import static io.cornerstone.client.stm.Isolation.SNAPSHOT;
import static io.cornerstone.recipes.stm.Bank.ANNA;
import static io.cornerstone.recipes.stm.Bank.BERT;
import static io.cornerstone.recipes.stm.Bank.simulate;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.stm.BlockingTransaction;
import io.cornerstone.client.stm.Isolation;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmEntry;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.view.RevisionGuard;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A call inside the body of another call. */
class NestedCallsSimulationTest {
  private static boolean add(Stm stm, StmKey<Long> account, long amount)
      throws InterruptedException {
    return stm.call(tx -> add(tx, account, amount));
  }

  private static boolean add(BlockingTransaction tx, StmKey<Long> account, long amount) {
    tx.put(account, tx.get(account).orElse(0L) + amount);
    return true;
  }

  private static boolean fail() throws IOException {
    throw new IOException("made up");
  }

  @Test
  void commitsOnceWithTheOuterCall() {
    simulate(bank -> {
      bank.stm.call(tx -> {
        add(tx, ANNA, -1);
        bank.stm.call(inner -> add(bank.stm, ANNA, -6) && add(inner, BERT, 7));
        assertThat(tx.get(ANNA)).contains(993L);
        assertThat(bank.balance(BERT)).isZero();
        return true;
      });
      assertThat(bank.requests).hasValue(3);
      assertThat(bank.balance(ANNA)).isEqualTo(993);
      assertThat(bank.balance(BERT)).isEqualTo(7);
    });
  }

  @Test
  void writesNothingIfTheOuterCallFailsOrDiscards() {
    simulate(bank -> {
      assertThatThrownBy(() -> bank.stm.call(tx -> add(bank.stm, BERT, 7) && fail()))
          .isInstanceOf(IOException.class);
      bank.stm.call(tx -> {
        add(bank.stm, BERT, 7);
        tx.discardWrites();
        return true;
      });
      assertThat(bank.balance(BERT)).isZero();
      add(bank.stm, BERT, 1); // The thread is in no body any more.
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  @Test
  void anExceptionOrDiscardDropsOnlyTheInnerWrites() {
    simulate(bank -> {
      bank.stm.call(tx -> {
        add(tx, ANNA, -1);
        assertThatThrownBy(() ->
                bank.stm.call(inner -> add(inner, ANNA, -5) && add(bank.stm, BERT, 5) && fail()))
            .isInstanceOf(IOException.class);
        return bank.stm.call(inner -> {
          add(inner, ANNA, -5);
          assertThat(tx.get(ANNA)).contains(999L);
          inner.discardWrites();
          assertThat(inner.get(ANNA)).contains(999L);
          return add(inner, BERT, 1);
        });
      });
      assertThat(bank.balance(ANNA)).isEqualTo(999);
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  @Test
  void theReadsOfAFailedInnerCallCount() {
    simulate(bank -> {
      AtomicInteger runs = new AtomicInteger();
      bank.stm.call(tx -> {
        assertThatThrownBy(() -> bank.stm.call(inner -> add(inner, ANNA, 1) && fail()))
            .isInstanceOf(IOException.class);
        if (runs.incrementAndGet() == 1) {
          bank.set(ANNA, 5);
        }
        return add(bank.stm, BERT, 1);
      });
      assertThat(runs).hasValue(2);
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }

  @Test
  void aCompactionRepeatsTheOuterBody() {
    simulate(bank -> {
      AtomicInteger runs = new AtomicInteger();
      bank.stm.call(tx -> {
        add(tx, ANNA, -1);
        if (runs.incrementAndGet() == 1) {
          bank.world.await(bank.client.kv().compact(bank.set(BERT, 5)));
        }
        return add(bank.stm, BERT, 1);
      });
      assertThat(runs).hasValue(2);
      assertThat(bank.balance(BERT)).isEqualTo(6);
    });
  }

  @Test
  void rangesAndLeasesFollowTheOuterWrites() {
    simulate(bank -> {
      Bytes key = Bytes.of("leased");
      LeaseId lease = bank.world.await(Session.open(bank.client, Duration.ofMinutes(1))).leaseId();
      List<StmEntry> seen =
          bank.stm.call(tx -> {
            tx.delete(ANNA);
            tx.put(key, Bytes.of("outer"), lease);
            return bank.stm.call(inner -> {
              inner.putKeepingLease(key, Bytes.of("inner"));
              return inner.range(KeyRange.all());
            });
          });
      assertThat(seen).containsExactly(new StmEntry(key, Bytes.of("inner")));
      var stored = bank.world.await(bank.client.kv().get(key)).first().orElseThrow();
      assertThat(stored.value()).isEqualTo(Bytes.of("inner"));
      assertThat(stored.lease()).isEqualTo(lease);
    });
  }

  @Test
  void theInnerTransactionEndsWithItsBody() {
    simulate(bank ->
        bank.stm.call(tx -> {
          BlockingTransaction leaked = bank.stm.call(inner -> inner);
          assertThatThrownBy(() -> leaked.put(BERT, 1L)).hasMessageContaining("has ended");
          return add(tx, BERT, 1);
        }));
  }

  @Test
  void joinsOnlyInTheSameNamespace() {
    simulate(bank -> {
      Keyspace nested = Namespace.of(Namespace.of(bank.client, "a/"), "b/");
      Stm outer = Stm.of(nested);
      assertJoins(outer, Stm.of(RevisionGuard.ordered(Namespace.of(bank.client, "a/b/"))));
      assertOnlyReads(outer, Stm.of(Namespace.of(bank.client, "a/")), "another namespace");
      assertOnlyReads(outer, Stm.of(bank.client), "another namespace");
      assertOnlyReads(
          Stm.of(bank.client), Stm.of(new Tap(bank.client, call -> call.proceed())), "wrapper");
    });
  }

  @Test
  void joinsOnlyWithAnIsolationThatTheOuterCallGives() {
    Map<Isolation, Set<Isolation>> given =
        Map.of(
            SERIALIZABLE_SNAPSHOT, Set.of(Isolation.values()),
            SERIALIZABLE, Set.of(SERIALIZABLE, REPEATABLE_READ, READ_COMMITTED),
            SNAPSHOT, Set.of(SNAPSHOT, READ_COMMITTED),
            REPEATABLE_READ, Set.of(REPEATABLE_READ, READ_COMMITTED),
            READ_COMMITTED, Set.of(READ_COMMITTED));
    simulate(bank -> {
      for (Isolation outer : Isolation.values()) {
        for (Isolation inner : Isolation.values()) {
          if (given.getOrDefault(outer, Set.of()).contains(inner)) {
            assertJoins(bank.stm.withIsolation(outer), bank.stm.withIsolation(inner));
          } else {
            assertOnlyReads(
                bank.stm.withIsolation(outer), bank.stm.withIsolation(inner), "same isolation");
          }
        }
      }
    });
  }

  @Test
  void joinsOnlyWithTheGuardsOfTheOuterCall() {
    simulate(bank -> {
      Session session = bank.world.await(Session.open(bank.client, Duration.ofMinutes(1)));
      Hold hold = bank.world.await(new Mutex(session, "lock").acquire());
      Hold other = bank.world.await(new Mutex(session, "other").acquire());
      Stm guarded = bank.stm.guardedBy(hold);
      assertJoins(guarded, bank.stm);
      assertJoins(guarded.guardedBy(other), guarded);
      assertJoins(guarded, bank.stm.guardedBy(hold::compares));
      assertOnlyReads(bank.stm, guarded, "around the outermost call");
      assertOnlyReads(guarded, guarded.guardedBy(other), "around the outermost call");

      // A third call must not write past the guard of the second one.
      assertThatThrownBy(() -> bank.stm.call(tx -> guarded.call(in -> add(bank.stm, BERT, 1))))
          .hasMessageContaining("guard");
      bank.world.await(bank.client.kv().delete(hold.key()));
      assertThatThrownBy(() -> guarded.call(tx -> add(guarded, BERT, 1)))
          .isInstanceOf(HoldLostException.class);
      assertThat(bank.balance(BERT)).isZero();
    });
  }

  private static void assertJoins(Stm outer, Stm inner) throws InterruptedException {
    outer.call(tx -> {
      add(tx, BERT, 1);
      add(inner, BERT, 1);
      assertThat(tx.get(BERT)).contains(2L);
      tx.discardWrites();
      return true;
    });
  }

  private static void assertOnlyReads(Stm outer, Stm inner, String reason)
      throws InterruptedException {
    outer.call(tx -> {
      add(tx, BERT, 1);
      assertThat(inner.<Long, RuntimeException>call(own -> own.get(BERT).orElse(0L))).isZero();
      assertThatThrownBy(() -> add(inner, BERT, 1))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining(reason);
      tx.discardWrites();
      return true;
    });
  }

  @Test
  void anotherClientAndARunStayTransactionsOfTheirOwn() {
    simulate(bank -> {
      Stm other = Stm.of(bank.cluster.newClient());
      assertThatThrownBy(() ->
              bank.stm.call(tx -> {
                bank.world.await(bank.stm.run(Bank::transfer));
                return add(other, BERT, 7) && fail();
              }))
          .isInstanceOf(IOException.class);
      assertThat(bank.balance(BERT)).isEqualTo(8);
    });
  }

  @Test
  void joinsOnceAcrossTheAttemptsOfAnotherClient() {
    simulate(bank -> {
      Stm other = Stm.of(bank.cluster.newClient());
      AtomicInteger runs = new AtomicInteger();
      bank.stm.call(tx ->
          other.call(between -> {
            add(between, ANNA, -1);
            if (runs.incrementAndGet() == 1) {
              bank.set(ANNA, 5);
            }
            return add(bank.stm, BERT, 1);
          }));
      assertThat(runs).hasValue(2);
      assertThat(bank.balance(ANNA)).isEqualTo(4);
      assertThat(bank.balance(BERT)).isEqualTo(1);
    });
  }
}
