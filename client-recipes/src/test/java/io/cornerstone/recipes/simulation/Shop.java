package io.cornerstone.recipes.simulation;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/** One instance of an application that uses all kinds of recipes through its coordinator. */
final class Shop {
  static final QueueOptions ONCE = QueueOptions.DEFAULT.withDeliveriesMax(1);

  /** Longer than a run, so that no expiry can hide a key that a close has left. */
  private static final Duration TTL = Duration.ofMinutes(30);

  private static final Duration WAIT = Duration.ofMinutes(4);

  /** What all instances have done. */
  static final class Ledger {
    final List<Long> orders = new ArrayList<>();
    final Set<Long> photos = new TreeSet<>();
    final List<String> faults = new ArrayList<>();
    final List<String> leaders = new ArrayList<>(); // Those whose tasks run.
    int calls;
    int reports;
  }

  private final World world;
  private final Ledger ledger;
  private final QueueOptions photos;
  private final SimulatedProcess process;
  private final Coordinator coordinator;
  private final CompletableFuture<Void> started = new CompletableFuture<>();

  private interface Code {
    void run() throws Exception;
  }

  Shop(World world, SimulatedCluster cluster, String name, Ledger ledger, QueueOptions photos) {
    this.photos = photos;
    this.world = world;
    this.ledger = ledger;
    this.process = world.process(name);
    this.coordinator =
        Coordinator.of(
            process.connect(cluster),
            CoordinatorOptions.DEFAULT.withSessionTtl(TTL).withInstanceName(name));
    onThread("start", this::start);
  }

  String name() {
    return process.name();
  }

  private void start() throws InterruptedException {
    coordinator.group("shops").join(Bytes.of(name()));
    coordinator.lead("lane", this::handleOrders);
    coordinator.runEvery(
        "report",
        Duration.ofSeconds(3),
        hold -> {
          work(4_000);
          ledger.reports++;
        });
    coordinator.queue("photos", Codec.DECIMAL, photos).startWorker(2, this::handlePhoto);
    coordinator.service("shop", Codec.UTF8).register(name());
    started.complete(null);
  }

  private void handleOrders(CoordinatedHold hold) throws InterruptedException {
    ledger.leaders.add(name());
    if (ledger.leaders.size() > 1) {
      ledger.faults.add("several leaders: " + ledger.leaders);
    }
    try (Registration _ =
        coordinator
            .queue("orders", Codec.DECIMAL, ONCE)
            .onItem(
                1,
                order -> {
                  work(4_000);
                  ledger.orders.add(order);
                })) {
      Deadline.never(coordinator.client()).await(new CompletableFuture<>());
    } finally {
      ledger.leaders.remove(name());
    }
  }

  private List<Op> handlePhoto(Delivery<Long> photo) throws Exception {
    if (photo.deliveries() > 1) {
      ledger.faults.add("a delivery of photo " + photo.payload() + " was used up");
    }
    coordinator.semaphore("converters", 2).run(WAIT, permit -> work(4_000));
    coordinator.config("quality", Codec.DECIMAL, 1L).get(); // Closing refuses a lookup.
    coordinator.readWriteLock("album").write().run(WAIT, hold -> work(50));
    ledger.photos.add(photo.payload());
    return List.of();
  }

  /** Most work is short, and some outlasts the grace of a close. */
  private void work(int millisMax) throws InterruptedException {
    int millis = world.random().nextInt(world.random().nextInt(3) == 0 ? millisMax : 10);
    Deadline.after(Duration.ofMillis(millis), coordinator.client())
        .await(new CompletableFuture<>());
  }

  /** A call of a consumer, which has chosen this instance a moment ago. */
  void call() {
    if (!process.isRunning()) {
      ledger.faults.add("a call was sent to " + name() + ", which has ended");
    }
    onThread(
        "call",
        () -> {
          work(100); // The network.
          coordinator
              .lock("cart/" + world.random().nextInt(5))
              .run(WAIT, hold -> coordinator.counter("calls").increment());
          ledger.calls++;
        });
  }

  /** Closes the coordinator and ends the process, as on SIGTERM. Returns its last lease. */
  CompletableFuture<LeaseId> terminate() {
    CompletableFuture<LeaseId> ended = new CompletableFuture<>();
    onThread(
        "close",
        () -> {
          Deadline.never(coordinator.client()).await(started);
          LeaseId lease = coordinator.sessions().current().orElseThrow().leaseId();
          coordinator.close();
          process.kill();
          ended.complete(lease);
        });
    return ended;
  }

  private void onThread(String what, Code code) {
    Environment.of(coordinator.client())
        .startThread(
            what,
            () -> {
              try {
                code.run();
              } catch (Exception e) {
                ledger.faults.add("%s of %s: %s".formatted(what, name(), e));
              }
            });
  }
}
