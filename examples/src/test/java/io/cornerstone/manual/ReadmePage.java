package io.cornerstone.manual;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** The code of {@code README.md}. */
abstract class ReadmePage {
  abstract void bill(Instant day);

  abstract void writeReport();

  void lock() throws Exception {
    try (var coordinator = Coordinator.connect("http://127.0.0.1:2379")) {
      // One instance of your application at a time writes the report.
      coordinator.lock("locks/report").run(Duration.ofSeconds(30), _ -> writeReport());
    }
  }

  @SuppressWarnings("MissingOverride") // As on the page.
  void leader(Coordinator coordinator) throws Exception {
    LeaderTask task =
        coordinator.lead(
            "leaders/consumer",
            new LeaderTask.Listener() {
              public void onElected(CoordinatedHold hold) {
                IO.println("I start the consumer");
              }

              public void onRevoked(CoordinatedHold hold) {
                IO.println("I stop the consumer");
              }
            });
    // Without this wait, Hello would end before it leads.
    task.awaitLeadership(Duration.ofSeconds(30));
  }

  void job(Coordinator coordinator) throws Exception {
    coordinator.schedule(
        "invoices",
        Schedule.cron("0 2 * * MON-FRI", ZoneId.of("Europe/Berlin")),
        run -> bill(run.scheduledAt()));
    // Only in a main method that has nothing else to do:
    coordinator.closeOnShutdown().awaitClose();
  }

  long client(Coordinator coordinator) throws Exception {
    Client client = coordinator.client();
    client.watch().prefix("hosts/").listen(IO::println).created().join();

    var lease = client.leases().grant(Duration.ofMinutes(1)).join();
    client.kv().put("hosts/a", "up", PutOptions.DEFAULT.withLease(lease.id())).join();

    StmKey<Long> visits = StmKey.of("visits", Codec.DECIMAL);
    long count =
        Stm.of(client)
            .call(tx -> {
              long next = tx.get(visits).orElse(0L) + 1;
              tx.put(visits, next);
              return next;
            });
    return count;
  }
}
