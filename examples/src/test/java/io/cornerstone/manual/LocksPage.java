package io.cornerstone.manual;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The code of {@code docs/recipes/locks.md}. */
@SuppressWarnings("UnusedVariable")
abstract class LocksPage extends Surroundings {
  void withCoordinator() throws Exception {
    coordinator
        .lock("locks/report")
        .run(Duration.ofSeconds(5), hold -> writeReport(hold.fencingToken()));
  }

  abstract void transfer();

  void otherForms(Duration timeout) throws Exception {
    coordinator.locks("accounts/7", "accounts/9").run(timeout, hold -> transfer());

    try (CoordinatedHold permit = coordinator.semaphore("uploads", 5).acquire(timeout)) {
      upload(files);
    }

    coordinator
        .lock("locks/report")
        .withHoldTimeout(Duration.ofMinutes(5))
        .run(timeout, hold -> compute());
  }

  void example() throws Exception {
    Session session = Session.open(client, Duration.ofSeconds(10)).join();
    CompletableFuture<?> done =
        new Mutex(session, "locks/report")
            .callAsync(
                Duration.ofSeconds(5),
                hold -> client.txn().guardedBy(hold).then(Op.put("report/last", "done")).commit())
            .orTimeout(30, TimeUnit.SECONDS);
    done.join();
    try (Hold two = new Semaphore(session, "limits/uploads", 5).acquire(2).join()) {
      upload(files);
    }
  }
}
