package io.cornerstone.it.stm;

import static io.cornerstone.it.view.LiveTarget.await;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tasks and callbacks that run on a thread in the middle of a body do not join its transaction. */
@Timeout(120)
class UnrelatedCallsIT {
  private static TestCluster cluster;
  private static Client client;
  private static Stm stm;

  @BeforeAll
  static void start() {
    cluster = TestCluster.start(TestClusterConfig.DEFAULT.withMembers(1));
    client =
        Client.connect(
            ClientConfig.DEFAULT
                .withEndpoints(cluster.endpoints())
                .withCallbackExecutor(Runnable::run));
    stm = Stm.of(client);
  }

  @AfterAll
  static void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void aTaskThatRunsInsideAJoinOfTheBodyCommitsAlone() throws Exception {
    ForkJoinPool pool = new ForkJoinPool(1);
    try {
      // The JDK runs the tasks of a future's default executor while a worker joins that future.
      CompletableFuture<Void> own =
          new CompletableFuture<>() {
            @Override
            public Executor defaultExecutor() {
              return pool;
            }
          };
      Consumer<Runnable> inJoin =
          call -> {
            var _ = CompletableFuture.runAsync(call, pool).thenRun(() -> own.complete(null));
            own.join();
          };
      assertThat(pool.submit(() -> commitsAlone("task", inJoin)).get()).isTrue();
    } finally {
      pool.shutdownNow();
    }
  }

  /** If the caller's share joined, the commits of the other threads would conflict with it. */
  @Test
  void aCallInAParallelStreamCommitsAlone() throws Exception {
    Consumer<Runnable> inStream = call -> List.of(call).parallelStream().forEach(Runnable::run);
    assertThat(commitsAlone("stream", inStream)).isTrue();
  }

  @Test
  void aCallbackOfADirectExecutorCommitsAlone() throws Exception {
    assertThat(commitsAlone("callback", client.callbackExecutor()::execute)).isTrue();
  }

  @Test
  void aCallInTheBodyOfARunCommitsAlone() throws Exception {
    Consumer<Runnable> inRun = call -> await(stm.run(tx -> completedFuture(0).thenRun(call)));
    assertThat(commitsAlone("run", inRun)).isTrue();
  }

  @Test
  void aDirectCallJoinsInATaskAndInACallback() throws Exception {
    ForkJoinPool pool = new ForkJoinPool(1);
    try {
      Callable<Boolean> direct = () -> commitsAlone("direct", Runnable::run);
      assertThat(pool.submit(direct).get()).isFalse();
      FutureTask<Boolean> callback = new FutureTask<>(direct);
      client.callbackExecutor().execute(callback);
      assertThat(callback.get()).isFalse();
    } finally {
      pool.shutdownNow();
    }
  }

  /** Lets a body start a call on its own thread in the given way, and discard all its writes. */
  private static boolean commitsAlone(String key, Consumer<Runnable> start)
      throws InterruptedException {
    Thread thread = Thread.currentThread();
    AtomicReference<Thread> innerThread = new AtomicReference<>();
    stm.call(tx -> {
      start.accept(() -> innerThread.set(put(key)));
      tx.discardWrites();
      return true;
    });
    assertThat(innerThread).hasValue(thread);
    return await(client.kv().get(key)).first().isPresent();
  }

  private static Thread put(String key) {
    try {
      return stm.call(tx -> {
        tx.put(key, "");
        return Thread.currentThread();
      });
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
