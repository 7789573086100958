package io.cornerstone.recipes.outage;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A process that uses one feature. It has a client of its own, so no other feature can wake it. */
final class Application {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The name of its recipe or key. */
  final String name;

  final SimulatedProcess process;
  final Client client;

  private final World world;
  private final List<Runnable> inOutage = new ArrayList<>();
  private final List<Consumer<Coordinator>> afterOutage = new ArrayList<>();
  private @Nullable Coordinator coordinator;
  private boolean isOutageOver;
  private @Nullable Duration workedAt;

  interface Step {
    void run() throws Exception;
  }

  interface PeerStep {
    void run(Coordinator peer) throws Exception;
  }

  Application(World world, SimulatedCluster cluster, String name) {
    this.world = world;
    this.name = name;
    this.process = world.process(name);
    this.client = process.connect(cluster);
  }

  /** Only the features that are recipes have a session. */
  Coordinator coordinator() {
    if (coordinator == null) {
      coordinator = Coordinator.of(client);
    }
    return coordinator;
  }

  /** Notes that the feature has done its work. That counts only after the outage. */
  void worked() {
    if (isOutageOver && workedAt == null) {
      workedAt = world.elapsed();
    }
  }

  boolean hasWorked() {
    return workedAt != null;
  }

  Duration workedAt() {
    return requireNonNull(workedAt);
  }

  /** Runs blocking code now, and again after each failure. */
  void start(Step step) {
    untilItReturns(client, step);
  }

  /** Makes a call in the last seconds of the outage, and again after it. The second must work. */
  void call(Step call) {
    inOutage.add(() -> onThread(client, call));
    afterOutage.add(peer ->
        untilItReturns(
            client,
            () -> {
              call.run();
              worked();
            }));
  }

  /** Lets a new instance do something after the outage. */
  void byPeer(PeerStep step) {
    afterOutage.add(peer -> untilItReturns(peer.client(), () -> step.run(peer)));
  }

  /** As {@link #byPeer}, and repeats that until the feature has worked. */
  void byPeerUntilItWorks(PeerStep step) {
    byPeer(peer -> {
      while (!hasWorked()) {
        step.run(peer);
        pause(peer.client());
      }
    });
  }

  void outageEndsSoon() {
    inOutage.forEach(Runnable::run);
  }

  void outageHasEnded() {
    isOutageOver = true;
  }

  void peerHasWritten(Coordinator peer) {
    afterOutage.forEach(step -> step.accept(peer));
  }

  static void pause(Client client) throws InterruptedException {
    Deadline.after(PAUSE, client).await(new CompletableFuture<>());
  }

  private void untilItReturns(Client in, Step step) {
    onThread(
        in,
        () -> {
          while (!attempt(step)) {
            pause(in);
          }
        });
  }

  private void onThread(Client in, Step step) {
    Environment.of(in).threads("caller").execute(() -> attempt(step));
  }

  private boolean attempt(Step step) {
    try {
      step.run();
      return true;
    } catch (InterruptedException e) {
      return true; // The simulation is over.
    } catch (Exception e) {
      world.log("%s has failed: %s", name, e);
      return false;
    }
  }
}
