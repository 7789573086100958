package io.cornerstone.recipes.partitions;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

/** A simulated process with a coordinator, whose calls a test can count and disturb. */
public final class App {
  static final Duration TTL = Duration.ofSeconds(10);

  public final String name;
  public final SimulatedProcess process;
  final TappedClient tap;
  public final Coordinator coordinator;

  public interface Code {
    void run() throws Exception;
  }

  App(World world, SimulatedCluster cluster, String name) {
    this(world, cluster, name, Duration.ZERO);
  }

  App(World world, SimulatedCluster cluster, String name, Duration clockSkew) {
    this(world, cluster, CoordinatorOptions.DEFAULT.withInstanceName(name), clockSkew);
  }

  public App(
      World world, SimulatedCluster cluster, CoordinatorOptions options, Duration clockSkew) {
    this.name = options.instanceName();
    this.process = world.process(name);
    process.jumpClock(clockSkew);
    this.tap = new TappedClient(process.connect(cluster));
    this.coordinator = Coordinator.of(tap.client(), options.withSessionTtl(TTL));
  }

  <T> CompletableFuture<T> call(Callable<T> code) {
    CompletableFuture<T> result = new CompletableFuture<>();
    Environment.of(coordinator.client())
        .startThread(
            name,
            () -> {
              try {
                result.complete(code.call());
              } catch (Exception e) {
                result.completeExceptionally(e);
              }
            });
    return result;
  }

  public CompletableFuture<Boolean> run(Code code) {
    return call(() -> {
      code.run();
      return true;
    });
  }

  static Throwable failureOf(World world, CompletableFuture<?> call) {
    return world.await(call.handle((none, failure) -> failure));
  }

  /** As on SIGTERM. */
  CompletableFuture<Boolean> terminate() {
    return run(() -> {
      coordinator.close();
      process.kill();
    });
  }

  public void sleep(long millis) throws InterruptedException {
    Deadline.after(Duration.ofMillis(millis), coordinator.client())
        .await(new CompletableFuture<>());
  }

  public void sleepUninterruptibly(long millis) {
    Deadline.after(Duration.ofMillis(millis), coordinator.client())
        .awaitUninterruptibly(new CompletableFuture<>());
  }

  public void sleepUntilInterrupted() throws InterruptedException {
    Deadline.never(coordinator.client()).await(new CompletableFuture<>());
  }

  /** Each of the next thousand transactions is sent late. */
  void delayRequests(int millis) {
    tap.delayEach("commit", 1_000, gate -> process.executor().schedule(gate, millis, MILLISECONDS));
  }

  long requests() {
    return tap.calls.size();
  }

  @Override
  public String toString() {
    return name;
  }
}
