package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.testkit.fault.FaultProxy;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shows a watch that survives a compaction. Keys change while it is disconnected, and the history
 * of these changes is compacted before it returns. It lists the keys and reports the differences
 * from its last known state; these events are marked as synthetic.
 */
final class ResyncAfterCompaction {
  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(ResyncAfterCompaction::run, endpoints);
  }

  static void run(Client writer, PrintStream out) throws Exception {
    CountDownLatch before = new CountDownLatch(2);
    CountDownLatch all = new CountDownLatch(4);
    try (FaultProxy network = FaultProxy.before(writer.config().endpoints().getFirst());
        Client reader = Client.connect(network.endpoint())) {
      reader
          .watch()
          .prefix("stock/")
          .resyncAfterCompaction()
          .listen(event -> {
            out.println(describe(event));
            before.countDown();
            all.countDown();
          })
          .created()
          .join();
      put(writer, "stock/nuts", "1");
      put(writer, "stock/bolts", "1");
      await(before);

      network.refuse();
      put(writer, "stock/nuts", "2");
      put(writer, "stock/nuts", "3");
      long last = writer.kv().delete("stock/bolts").join().revision();
      writer.kv().compact(last).join();
      network.heal();
      await(all);
    }
  }

  private static String describe(WatchEvent event) {
    String kind = event.isSynthetic() ? "resynced: " : "event: ";
    return switch (event) {
      case WatchEvent.Put put -> kind + put.key().utf8() + " = " + put.kv().value().utf8();
      case WatchEvent.Delete delete -> kind + delete.key().utf8() + " is gone";
    };
  }

  private static void put(Client client, String key, String value) {
    client.kv().put(key, value).join();
  }

  private static void await(CountDownLatch events) throws InterruptedException {
    if (!events.await(30, TimeUnit.SECONDS)) {
      throw new IllegalStateException(events.getCount() + " events are missing");
    }
  }
}
