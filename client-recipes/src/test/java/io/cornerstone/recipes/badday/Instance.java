package io.cornerstone.recipes.badday;

import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** An instance of an application. Its code records each input, and can block or throw. */
final class Instance {
  static final String FAILURE = "a failure of the application";

  final SimulatedProcess process;
  final Coordinator coordinator;

  /** Grows with each deployment; recipes that have a size derive it from this. */
  final int version;

  /** The inputs with which the user's code was called, and those for which it has returned. */
  final List<String> begun = new ArrayList<>();

  final List<String> done = new ArrayList<>();

  /** The input of code that the recipe calls without one, such as a job. */
  String current = "start";

  /** The user's code throws once for this input. */
  String poison = "";

  /** Work waits for this. */
  CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

  int interrupts;

  private final Site site;
  private @Nullable Coordinator leader;

  interface Step {
    void run() throws Exception;
  }

  Instance(Site site, String name, String user, int version) {
    this.site = site;
    this.version = version;
    this.process = site.world.process(name);
    this.coordinator =
        Coordinator.of(
            site.connect(process, user), CoordinatorOptions.DEFAULT.withInstanceName(name));
    site.world.await("a session", () -> coordinator.sessions().current().isPresent());
  }

  /** The code of a listener, which must not block. */
  void note(String input) {
    begun.add(input);
    throwIfPoisoned(input);
    done.add(input);
  }

  /** The code of a task, a handler or a holder. */
  void work(String input) throws InterruptedException {
    begun.add(input);
    site.workingMax = Math.max(site.workingMax, ++site.working);
    try {
      throwIfPoisoned(input);
      Deadline.never(coordinator.client()).await(gate);
      done.add(input);
    } catch (InterruptedException e) {
      interrupts++;
      throw e;
    } finally {
      site.working--;
    }
  }

  /** The code of a leader or an owner. */
  void workForever() throws InterruptedException {
    while (true) {
      work(current);
      sleep();
    }
  }

  void sleep() throws InterruptedException {
    Deadline.after(Duration.ofSeconds(1), coordinator.client()).await(new CompletableFuture<>());
  }

  /** Lets an instance of this name lead instead of the previous one. */
  CompletableFuture<Void> replaceLeader(String name) {
    Coordinator previous = leader;
    Coordinator next =
        Coordinator.of(coordinator.client(), CoordinatorOptions.DEFAULT.withInstanceName(name));
    leader = next;
    return onThread(() -> {
      if (previous != null) {
        previous.close();
      }
      next.lead(Row.NAME, hold -> Deadline.never(next.client()).await(new CompletableFuture<>()))
          .awaitLeadership(Row.WAIT);
    });
  }

  private void throwIfPoisoned(String input) {
    if (input.equals(poison)) {
      poison = "";
      throw new UnsupportedOperationException(FAILURE);
    }
  }

  CompletableFuture<Void> onThread(Step step) {
    CompletableFuture<Void> result = new CompletableFuture<>();
    Environment.of(coordinator.client())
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
}
