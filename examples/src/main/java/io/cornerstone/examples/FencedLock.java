package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.HoldLostException;
import java.io.PrintStream;
import java.time.Duration;

/**
 * Shows two instances that share a lock. A write through the hold succeeds only while the lock is
 * held, and each holder has a greater fencing token than the one before.
 */
final class FencedLock {
  private static final Duration WAIT = Duration.ofSeconds(30);

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(FencedLock::run, endpoints);
  }

  static void run(Client client, PrintStream out) throws Exception {
    try (Coordinator anna = Coordinator.of(client);
        Coordinator bert = Coordinator.of(client)) {
      CoordinatedLock ofAnna = anna.lock("locks/ledger");
      CoordinatedLock ofBert = bert.lock("locks/ledger");
      ofAnna.run(
          WAIT,
          hold -> {
            write("anna", hold, out);
            boolean hasRun = ofBert.runIfFree(other -> write("bert", other, out));
            out.println("bert gets the lock meanwhile: " + hasRun);
          });

      try (CoordinatedHold late = ofAnna.acquire(WAIT)) {
        // Simulates a pause of Anna's process until its session has expired.
        client.leases().revoke(anna.sessions().current().orElseThrow().leaseId()).join();
        ofBert.run(
            WAIT,
            hold -> {
              write("bert", hold, out);
              out.println(
                  "bert has the greater token: " + (hold.fencingToken() > late.fencingToken()));
            });
        write("anna", late, out);
      } catch (HoldLostException e) {
        out.println("anna has lost the lock, and writes nothing");
      }
    }
  }

  private static void write(String name, CoordinatedHold hold, PrintStream out)
      throws InterruptedException {
    hold.write(Op.put("ledger", name));
    out.println(name + " writes");
  }
}
