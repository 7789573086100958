package io.cornerstone.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedFault;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.SimulationFailure;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Shows how a simulation finds a bug that a test with a real cluster finds only by chance: a
 * process loses its lock during a long pause, and then writes.
 */
class SimulationInATest {
  @Test
  void everyInvoiceHasANumberOfItsOwn() {
    Simulation.run(3, world -> runInvoices(world, true));
  }

  /** The bug: without its fencing token, a lock does not protect what is written under it. */
  @Test
  void withoutFencingTwoInvoicesGetTheSameNumber() {
    assertThatThrownBy(() -> Simulation.run(world -> runInvoices(world, false)))
        .isInstanceOf(SimulationFailure.class)
        .hasMessageContaining("duplicate");
  }

  private static void runInvoices(World world, boolean isFenced) {
    SimulatedCluster cluster = world.cluster(3);
    List<Long> numbers = new ArrayList<>();
    for (String name : List.of("anna", "bert")) {
      world.process(
          name, process -> new Invoices(process, cluster, isFenced, numbers::add).writeNext());
    }
    world.randomFaults(SimulatedFault.PAUSE);
    world.advance(Duration.ofMinutes(2));
    assertThat(numbers).doesNotHaveDuplicates().hasSizeGreaterThan(10);
  }

  /** Writes numbered invoices, while other processes do the same. */
  private static final class Invoices {
    private static final Duration TTL = Duration.ofSeconds(5);

    private final SimulatedProcess process;
    private final Client client;
    private final boolean isFenced;
    private final Consumer<Long> onWritten;

    Invoices(
        SimulatedProcess process,
        SimulatedCluster cluster,
        boolean isFenced,
        Consumer<Long> onWritten) {
      this.process = process;
      this.client = process.connect(cluster);
      this.isFenced = isFenced;
      this.onWritten = onWritten;
    }

    void writeNext() {
      var _ =
          Session.open(client, TTL)
              .thenCompose(session ->
                  new Mutex(session, "locks/invoices")
                      .acquire()
                      .thenCompose(this::write)
                      .whenComplete((done, failure) -> session.closeAsync()))
              .whenComplete((done, failure) -> writeNext()); // After a failure, try again.
    }

    private CompletableFuture<Void> write(Hold hold) {
      return client
          .kv()
          .get("invoices/last")
          .thenCompose(last -> print(numberOf(last) + 1))
          .thenCompose(number -> save(hold, number));
    }

    /** Takes a second. */
    private CompletableFuture<Long> print(long number) {
      CompletableFuture<Long> printed = new CompletableFuture<>();
      var _ = process.executor().schedule(() -> printed.complete(number), 1, TimeUnit.SECONDS);
      return printed;
    }

    private CompletableFuture<Void> save(Hold hold, long number) {
      Op put = Op.put("invoices/last", Long.toString(number));
      return (isFenced ? client.txn().guardedBy(hold) : client.txn())
          .then(put)
          .commit()
          .thenAccept(result -> {
            if (result.succeeded()) {
              onWritten.accept(number);
            }
          });
    }

    private static long numberOf(GetResult last) {
      return last.first().map(kv -> Long.parseLong(kv.value().utf8())).orElse(0L);
    }
  }
}
