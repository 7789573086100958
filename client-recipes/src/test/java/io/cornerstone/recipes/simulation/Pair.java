package io.cornerstone.recipes.simulation;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/** Two instances of an application on a simulated cluster. Blocking calls let its time pass. */
final class Pair {
  static final Duration WAIT = Duration.ofSeconds(30);
  static final Duration SECOND = Duration.ofSeconds(1);

  final World world;
  final SimulatedCluster cluster;
  final Client admin;
  final SimulatedProcess annasProcess;
  final TappedClient annasTap;
  final Coordinator anna;
  final Coordinator bert;

  interface Script {
    void run(Pair pair) throws Exception;
  }

  interface Step {
    void run() throws Exception;
  }

  private Pair(World world) {
    this.world = world;
    this.cluster = world.cluster(1);
    this.admin = cluster.newClient();
    this.annasProcess = world.process("anna");
    this.annasTap = new TappedClient(annasProcess.connect(cluster));
    this.anna = coordinator(annasTap.client(), "anna");
    this.bert = coordinator(cluster.newClient(), "bert");
    world.await(
        "both sessions",
        () -> anna.sessions().current().isPresent() && bert.sessions().current().isPresent());
  }

  static void run(Script script) {
    Simulation.run(1, world -> script.run(new Pair(world)));
  }

  static Coordinator coordinator(Client client, String name) {
    return Coordinator.of(client, CoordinatorOptions.DEFAULT.withInstanceName(name));
  }

  /** One of each kind of lock, and permits. Each has names of its own. */
  static List<CoordinatedAccess> kindsOfLock(Coordinator of) {
    return List.of(
        of.lock("lock"),
        of.cohortLock("cohort"),
        of.locks("one", "two"),
        of.readWriteLock("read").read(),
        of.readWriteLock("write").write(),
        of.semaphore("permit", 1),
        of.semaphore("permits", 3).taking(2));
  }

  /** Runs a step on a new thread of the coordinator's process. */
  static CompletableFuture<Void> onThread(Coordinator of, Step step) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    Environment.of(of.client())
        .threads("caller")
        .execute(() -> {
          try {
            step.run();
            result.complete(null);
          } catch (Throwable e) {
            result.completeExceptionally(e);
          }
        });
    return result;
  }

  static void sleep(Coordinator of, Duration time) throws InterruptedException {
    Deadline.after(time, of.client()).await(new CompletableFuture<>());
  }

  static void hang(Coordinator of) throws InterruptedException {
    Deadline.never(of.client()).await(new CompletableFuture<>());
  }

  /** Waits as a read from a socket does, which no interrupt ends. */
  static void blockUntil(Coordinator of, CompletableFuture<?> end) {
    Deadline.never(of.client()).awaitUninterruptibly(end);
  }

  static boolean isFree(CoordinatedAccess access) throws InterruptedException, TimeoutException {
    return access.runIfFree(hold -> {});
  }

  long keys(String prefix) {
    return world.await(admin.kv().get(KeyRange.prefix(prefix))).count();
  }

  long revision() {
    return world.await(admin.kv().get("any")).revision();
  }

  void endSessionOf(Coordinator coordinator) {
    world.await(admin.leases().revoke(coordinator.sessions().current().orElseThrow().leaseId()));
  }
}
