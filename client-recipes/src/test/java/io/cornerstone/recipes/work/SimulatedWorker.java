package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.reflect.Reflection;
import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.partitions.App;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A simulated process with a coordinator, whose threads can pass for virtual ones. */
record SimulatedWorker(SimulatedProcess process, Coordinator coordinator) {
  /**
   * A simulation always has platform threads. With {@code VIRTUAL}, the recipes treat them as
   * virtual ones, so that rule is tested on every JDK.
   */
  enum Threads {
    PLATFORM,
    VIRTUAL
  }

  static SimulatedWorker start(
      World world, SimulatedCluster cluster, CoordinatorOptions options, Threads threads) {
    SimulatedProcess process = world.process(options.instanceName());
    Client client = process.connect(cluster);
    if (threads == Threads.VIRTUAL) {
      Executor environment =
          answering(Environment.class, Environment.of(client), "isVirtual", true);
      client = answering(Client.class, client, "callbackExecutor", environment);
    }
    return new SimulatedWorker(process, Coordinator.of(client, options));
  }

  /** Returns a view of an object in which one method has a fixed result. */
  private static <T> T answering(Class<T> type, T target, String name, Object result) {
    return Reflection.newProxy(
        type,
        (proxy, method, arguments) ->
            method.getName().equals(name) ? result : invoke(target, method, arguments));
  }

  private static Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  /** Runs code on a new thread of the process. The result has what the code has thrown. */
  CompletableFuture<Optional<Throwable>> run(App.Code code) {
    CompletableFuture<Optional<Throwable>> thrown = new CompletableFuture<>();
    Environment.of(coordinator.client())
        .startThread(
            "caller", () -> thrown.complete(Optional.ofNullable(catchThrowable(code::run))));
    return thrown;
  }

  Deadline after(Duration time) {
    return Deadline.after(time, coordinator.client());
  }

  void sleep(Duration time) throws InterruptedException {
    after(time).await(new CompletableFuture<>());
  }
}
