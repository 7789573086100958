package demo;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.Coordinator;
import java.time.Duration;

/** Writes a key under a lock, and whether a second process could take that lock meanwhile. */
public final class Report {
  private Report() {}

  public static void main(String[] endpoints) throws Exception {
    try (Coordinator first = Coordinator.connect(endpoints);
        Coordinator second = Coordinator.connect(endpoints)) {
      write(first, second);
    }
  }

  static void write(Coordinator holder, Coordinator rival) throws Exception {
    holder
        .lock("report")
        .run(
            Duration.ofSeconds(30),
            hold -> {
              boolean isShared = rival.lock("report").runIfFree(other -> {});
              hold.write(Op.put("last-report", isShared ? "shared" : "exclusive"));
            });
  }
}
