package io.cornerstone.recipes.stm;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Transfers in all forms under random faults. The total is the same at every revision. */
class TransferFaultsSimulationTest {
  private static final List<StmKey<Long>> ACCOUNTS =
      IntStream.range(0, 3).mapToObj(i -> StmKey.of("accounts/" + i, Codec.DECIMAL)).toList();

  private enum Form {
    CALL,
    NESTED,
    RUN
  }

  @Test
  void theTotalNeverChanges() {
    Simulation.run(
        Boolean.getBoolean("cornerstone.long") ? 30 : 2, TransferFaultsSimulationTest::run);
  }

  private static void run(World world) {
    SimulatedCluster cluster = world.cluster(3);
    List<Teller> tellers = new ArrayList<>();
    for (String name : List.of("anna", "bert")) {
      Client client = world.process(name).connect(cluster);
      for (Form form : List.of(Form.CALL, Form.NESTED, Form.NESTED, Form.RUN, Form.RUN)) {
        Teller teller = new Teller(client, form);
        tellers.add(teller);
        teller.environment.startThread("teller", teller::work);
      }
    }
    world.randomFaults();
    world.advance(Duration.ofSeconds(40));
    world.heal();
    for (Teller teller : tellers) {
      int before = teller.committed;
      world.await("progress after the faults", () -> teller.committed > before);
      teller.isOver = true;
    }
    world.advance(Duration.ofSeconds(15));

    Kv kv = cluster.newClient().kv();
    long last = world.await(kv.get(KeyRange.all())).revision();
    long committed = tellers.stream().mapToInt(teller -> teller.committed).sum();
    long unknown = tellers.stream().mapToInt(teller -> teller.unknown).sum();
    assertThat(last - 1).as("applied transfers").isBetween(committed, committed + unknown);
    for (long revision = 1; revision <= last; revision++) {
      GetResult all =
          world.await(kv.get(KeyRange.all(), GetOptions.DEFAULT.withRevision(revision)));
      assertThat(all.kvs().stream().mapToLong(found -> Codec.DECIMAL.decode(found.value())).sum())
          .isZero();
    }
  }

  private static final class Teller {
    final Stm stm;
    final Environment environment;
    final Form form;
    int committed;
    int unknown;
    boolean isOver;

    Teller(Client client, Form form) {
      this.stm = Stm.of(client);
      this.environment = Environment.of(client);
      this.form = form;
    }

    void work() {
      while (!isOver) {
        try {
          environment.await(
              new CompletableFuture<>(), environment.random().nextLong(1_000_000_000));
          int from = environment.random().nextInt(3);
          transfer(ACCOUNTS.get(from), ACCOUNTS.get((from + 1) % 3));
          committed++;
        } catch (EtcdException | CompletionException e) {
          Throwable failure = e instanceof CompletionException ? e.getCause() : e;
          assertThat(failure)
              .matches(cause -> cause instanceof EtcdException refused && refused.isTransient());
          unknown += failure instanceof IndeterminateException ? 1 : 0;
        } catch (InterruptedException e) {
          throw new AssertionError(e);
        }
      }
    }

    private long add(StmKey<Long> account, long amount) throws InterruptedException {
      return stm.call(tx -> {
        long balance = tx.get(account).orElse(0L) + amount;
        tx.put(account, balance);
        return balance;
      });
    }

    private void transfer(StmKey<Long> from, StmKey<Long> to) throws InterruptedException {
      if (form == Form.NESTED) {
        stm.call(tx -> {
          tx.put(from, tx.get(from).orElse(0L) - 3);
          try {
            stm.call(refused -> {
              add(to, 100);
              throw new ArithmeticException("made up");
            });
          } catch (ArithmeticException expected) {
            // Only the writes of that call are dropped.
          }
          return stm.call(inner -> add(from, -4) + add(to, 7));
        });
      } else if (form == Form.CALL) {
        stm.call(tx -> {
          List<Optional<Long>> both = tx.getAll(List.of(from, to));
          tx.put(from, both.get(0).orElse(0L) - 7);
          tx.put(to, both.get(1).orElse(0L) + 7);
          return true;
        });
      } else {
        stm.run(tx ->
                tx.get(from)
                    .thenAcceptBoth(
                        tx.get(to),
                        (source, sink) -> {
                          tx.put(from, source.orElse(0L) - 7);
                          tx.put(to, sink.orElse(0L) + 7);
                        }))
            .join()
            .orElseThrow();
      }
    }
  }
}
