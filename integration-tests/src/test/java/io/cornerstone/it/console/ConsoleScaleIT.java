package io.cornerstone.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.console.ConsoleCommand;
import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Opens pages on 1,000,000 keys and 10,000 locks. Prints the times, and checks the traffic. */
@EnabledIfSystemProperty(named = "scale.console", matches = "true")
class ConsoleScaleIT {
  private static final int KEYS = 1_000_000;
  private static final int KEYS_PER_TXN = 125;
  private static final int LOCKS = 10_000;
  private static final int AT_ONCE = 100;

  @Test
  void pagesReadOnlyTheirPart() throws IOException {
    ConsoleCommand.configureProcess(); // As in the program; else replies wait for delayed ACKs.
    try (TestCluster cluster = TestCluster.start(1);
        Client client = Client.connect(RunningConsole.config(cluster));
        Session session = Session.open(client, Duration.ofMinutes(30)).join();
        RunningConsole console = new RunningConsole(RunningConsole.config(cluster), false);
        Browser browser = Browser.start()) {
      repeat(KEYS / KEYS_PER_TXN, txn -> client.txn().then(puts(txn * KEYS_PER_TXN)).commit());
      repeat(LOCKS, i -> new Mutex(session, "locks/order-" + (LOCKS + i)).acquire());
      for (List<String> page :
          List.of(
              List.of("cluster", "Members"),
              List.of("locks", "locks/order-10000"),
              List.of("lock?name=locks/order-15000", "Holds"),
              List.of("keys", "1,000,000 keys"),
              List.of("keys?prefix=data/", "1000000"),
              List.of("keys?prefix=locks/", "order-10000"),
              List.of("keys?search=needle", "No match"),
              List.of("elections", "Next page"),
              List.of("sessions", "locks/order-"))) {
        browser.leave();
        double sent = RunningConsole.metric(cluster, "etcd_network_client_grpc_sent_bytes_total");
        browser.open(console.url(), page.get(0));
        browser.awaitText("main", page.get(1));
        long millis = browser.evaluate("performance.now()").getAsLong();
        sent = RunningConsole.metric(cluster, "etcd_network_client_grpc_sent_bytes_total") - sent;
        System.out.printf(
            "%-30s %5d ms %7.0f KiB from the cluster%n", page.get(0), millis, sent / 1024);
        assertThat(sent).as("bytes; all names alone take 20 MB").isLessThan(8e6);
        assertThat(browser.evaluate("document.querySelectorAll('tr').length").getAsInt())
            .isLessThan(120);
      }
    }
  }

  private static List<Op> puts(int from) {
    return IntStream.range(from, from + KEYS_PER_TXN)
        .mapToObj(i -> Op.put("data/" + (KEYS + i), "value"))
        .toList();
  }

  private static void repeat(int times, IntFunction<CompletableFuture<?>> call) {
    for (int from = 0; from < times; from += AT_ONCE) {
      IntStream.range(from, from + AT_ONCE)
          .mapToObj(call)
          .toList()
          .forEach(CompletableFuture::join);
    }
  }
}
