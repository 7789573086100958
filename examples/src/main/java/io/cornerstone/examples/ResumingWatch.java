package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.testkit.fault.FaultProxy;
import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Shows that a watch resumes after a connection loss, without missing or repeating an event. A
 * proxy that cuts connections simulates the network.
 */
final class ResumingWatch {
  private static final int EVENTS = 6;

  /** Runs on the given endpoints, or on a temporary cluster without arguments. */
  void main(String[] endpoints) throws Exception {
    Demo.run(ResumingWatch::run, endpoints);
  }

  static void run(Client writer, PrintStream out) throws Exception {
    CountDownLatch seen = new CountDownLatch(EVENTS);
    try (FaultProxy network = FaultProxy.before(writer.config().endpoints().getFirst());
        Client reader = Client.connect(network.endpoint())) {
      Watcher watcher =
          reader
              .watch()
              .prefix("news/")
              .listen(event -> {
                out.println("seen: " + event.key().utf8());
                seen.countDown();
              });
      watcher.created().join();
      write(writer, 1);
      network.refuse(); // Cuts the connection and refuses new ones.
      write(writer, 2);
      write(writer, 3);
      network.heal();
      write(writer, 4);
      network.cut();
      write(writer, 5);
      write(writer, 6);
      if (!seen.await(30, TimeUnit.SECONDS)) {
        throw new IllegalStateException(seen.getCount() + " events are missing");
      }
      watcher.close();
      out.println("ended: " + watcher.ended().get(30, TimeUnit.SECONDS));
    }
  }

  private static void write(Client client, int number) {
    client.kv().put("news/" + number, "").join();
  }
}
