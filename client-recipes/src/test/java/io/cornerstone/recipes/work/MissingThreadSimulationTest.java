package io.cornerstone.recipes.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.testkit.simulation.Simulation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The coordinator gets no thread for a handler, as from a thread factory that has a limit. */
class MissingThreadSimulationTest {
  @ParameterizedTest
  @CsvSource({"QUEUE, 4, 1", "TIMERS, 4, 1", "QUEUE, 0, 2", "TIMERS, 0, 2"})
  void rightAfterAnotherHandlerThatCostsAnAttemptOnlyWithoutAPrefetch(
      HandlerKind kind, int prefetch, int attemptOfSecond) {
    Simulation.run(
        1,
        world -> {
          List<Integer> attempts = new ArrayList<>();
          CoordinatorOptions options =
              CoordinatorOptions.DEFAULT.withInterceptor(work -> {
                attempts.add(work.attempt());
                work.proceed();
              });
          Coordinator coordinator =
              Coordinator.of(withoutSecondThread(world.cluster(1).newClient()), options);
          kind.add(coordinator, "work", "first");
          kind.add(coordinator, "work", "second");

          kind.handle(
              coordinator, "work", QueueOptions.DEFAULT.withPrefetch(prefetch), 1, item -> {});

          world.await("two runs", () -> attempts.size() == 2);
          assertThat(attempts).containsExactly(1, attemptOfSecond);
        });
  }

  /** A simulation does not call a thread factory, so its environment must reject the task. */
  private static Client withoutSecondThread(Client client) {
    Environment environment = Environment.of(client);
    Executor threads = environment.threads("work");
    AtomicInteger requests = new AtomicInteger();
    Executor limited =
        task -> {
          if (requests.incrementAndGet() == 2) {
            throw new RejectedExecutionException("no thread is free");
          }
          threads.execute(task);
        };
    Environment own = withResult(Environment.class, environment, "threads", limited);
    return withResult(Client.class, client, "callbackExecutor", own);
  }

  private static <T> T withResult(Class<T> type, T target, String name, Object result) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          try {
            return method.getName().equals(name) ? result : method.invoke(target, arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }
}
