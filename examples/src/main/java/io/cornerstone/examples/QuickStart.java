package io.cornerstone.examples;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.CoordinatedLock;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a cluster of three members in this process: two workers share a lock, a watcher prints every
 * report, and work continues after the leader is killed.
 */
final class QuickStart {
  private static final int JOBS_PER_WORKER = 3;
  private static final int JOBS_BEFORE_THE_CRASH = 2;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final PrintStream out;
  private final CountDownLatch firstJobs = new CountDownLatch(JOBS_BEFORE_THE_CRASH);
  private volatile long printedRevision;

  QuickStart() {
    this(System.out);
  }

  QuickStart(PrintStream out) {
    this.out = out;
  }

  void main() throws Exception {
    say("Starting three members in this process ...");
    try (TestCluster cluster = TestCluster.start(3)) {
      cluster.members().forEach(member -> say("  " + member));
      say("They elected " + cluster.awaitLeader().name() + " as their leader.");
      try (Client client = cluster.newClient()) {
        putAndGet(client);
        workWithALock(cluster);
        showThatNothingIsLost(cluster);
        long last =
            client.kv().withTimeout(PATIENCE).get("report/last").join().kvs().get(0).modRevision();
        cluster.await("the watcher to print all changes", () -> printedRevision >= last);
      }
    }
    say("Done: the cluster is stopped and its data deleted.");
  }

  private void putAndGet(Client client) {
    client.kv().put("greeting", "hello").join();
    GetResult got = client.kv().get("greeting").join();
    say("Wrote and read back: greeting = " + got.kvs().get(0).value().utf8() + ".");
    client.watch().prefix("report/").listen(this::printEvent).created().join();
    say("A watcher prints every report from now on.");
  }

  private void workWithALock(TestCluster cluster) throws Exception {
    say("Two workers contend for the lock locks/report.");
    try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
      List<CompletableFuture<Void>> workers =
          List.of(
              CompletableFuture.runAsync(() -> work("anna", cluster.endpoints()), pool),
              CompletableFuture.runAsync(() -> work("bert", cluster.endpoints()), pool));
      if (!firstJobs.await(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("the first jobs were not done in " + PATIENCE);
      }
      TestMember leader = cluster.awaitLeader();
      leader.kill();
      say("Killed the leader, " + leader.name() + ". Work goes on:");
      for (CompletableFuture<Void> worker : workers) {
        worker.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      }
      say("All jobs are done. The leader is now " + cluster.awaitLeader().name() + ".");
    }
  }

  private void work(String worker, List<String> endpoints) {
    try (Coordinator coordinator =
        Coordinator.connect(ClientConfig.DEFAULT.withEndpoints(endpoints))) {
      CoordinatedLock lock = coordinator.lock("locks/report");
      for (int job = 1; job <= JOBS_PER_WORKER; job++) {
        String report = worker + "'s job " + job;
        lock.run(
            PATIENCE,
            hold -> {
              say(worker + " holds the lock, fencing token " + hold.fencingToken() + ".");
              writeReport(hold, report);
            });
        firstJobs.countDown();
      }
    } catch (InterruptedException | TimeoutException e) {
      throw new CompletionException(e);
    }
  }

  /**
   * Repeats a write with an unknown outcome: a repetition writes the same value, and only while the
   * lock is held.
   */
  private void writeReport(CoordinatedHold hold, String report) throws InterruptedException {
    for (int attempt = 1; ; attempt++) {
      try {
        hold.write(Op.put("report/last", report));
        return;
      } catch (EtcdException e) {
        if (attempt == 5) {
          throw e;
        }
        say("No answer for \"" + report + "\" (" + e + "); once more.");
      }
    }
  }

  private void showThatNothingIsLost(TestCluster cluster) {
    cluster.restartAll();
    say("The killed member is back and has caught up:");
    for (TestMember member : cluster.members()) {
      try (Client client = Client.connect(member.endpoint())) {
        GetResult local = client.kv().get("report/last").join();
        say("  " + member.name() + " says: " + local.kvs().get(0).value().utf8());
      }
    }
  }

  private void printEvent(WatchEvent event) {
    String change =
        switch (event) {
          case WatchEvent.Put put -> "= \"" + put.kv().value().utf8() + "\"";
          case WatchEvent.Delete _ -> "deleted";
        };
    say("    [watch] revision " + event.modRevision() + ": " + event.key() + " " + change);
    printedRevision = event.modRevision();
  }

  private void say(String line) {
    out.println(line);
  }
}
