package io.cornerstone.client;

import static io.cornerstone.client.LiveClientContract.await;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.fake.FakeEtcd;
import io.cornerstone.client.fake.FakeWatchStore;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The threads of a client, and its use on virtual threads. */
@Timeout(60)
class ThreadsIT {
  /** As many as a client sends before it gets an answer. */
  private static final int CALLS = 128;

  private final FakeWatchStore store = new FakeWatchStore();
  private final FakeEtcd server = new FakeEtcd(store);

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void hasOnlyDaemonThreadsAndNoneAfterClose() {
    use(); // Starts threads that stay for the lifetime of the process.
    Set<Thread> before = threads();
    try (Client client = Client.connect(server.endpoint())) {
      use(client);
      assertThat(threads())
          .filteredOn(thread -> !before.contains(thread))
          .allMatch(Thread::isDaemon);
    }
    Eventually.holds(() ->
        threads().stream()
            .filter(thread -> !before.contains(thread))
            .noneMatch(thread -> thread.getName().startsWith("cornerstone-")));
    assertThat(threads()).filteredOn(thread -> !thread.isDaemon()).isSubsetOf(before);
  }

  @Test
  void clientsShareTheNetworkThreadsAndOutliveEachOther() {
    try (Client last = Client.connect(server.endpoint())) {
      putAndGet(last);
      use();
      Set<Thread> before = threads();
      try (Client other = Client.connect(server.endpoint())) {
        putAndGet(other);
        assertThat(threads())
            .filteredOn(thread -> thread.getName().startsWith("cornerstone-network"))
            .isNotEmpty()
            .isSubsetOf(before);
      }
      putAndGet(last);
    }
  }

  /** The context of a gRPC handler is cancelled as soon as the handler has responded. */
  @Test
  void aCallOutlivesTheGrpcHandlerThatMadeIt() throws Exception {
    CompletableFuture<Runnable> answer = new CompletableFuture<>();
    server.onPut =
        (request, responses) -> answer.complete(() -> FakeEtcd.answer(request, responses));
    try (Client client = Client.connect(server.endpoint())) {
      await(client.kv().get(Bytes.of("k")));
      Context.CancellableContext handler = Context.ROOT.withCancellation();
      CompletableFuture<?> put = handler.call(() -> client.kv().put("k", "v"));
      Runnable respond = await(answer);
      handler.close();
      respond.run();
      assertThat(put).succeedsWithin(Duration.ofSeconds(30));
    }
  }

  /**
   * The server answers after all requests have arrived. Pinned carrier threads would prevent that.
   */
  @Test
  void doesNotPinVirtualThreads() throws Exception {
    Queue<Runnable> answers = new ConcurrentLinkedQueue<>();
    server.onPut =
        (request, responses) -> {
          answers.add(() -> FakeEtcd.answer(request, responses));
          if (server.puts.get() == CALLS) {
            for (Runnable answer = answers.poll(); answer != null; answer = answers.poll()) {
              answer.run();
            }
          }
        };
    ClientConfig config =
        ClientConfig.DEFAULT
            .withEndpoints(List.of(server.endpoint()))
            .withCallTimeout(Duration.ofSeconds(30));
    ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    try (Client client = Client.connect(config.withCallbackExecutor(threads))) {
      List<Future<?>> done = new ArrayList<>();
      for (int i = 0; i < CALLS; i++) {
        done.add(threads.submit(() -> putAndGet(client)));
      }
      for (Future<?> one : done) {
        one.get(30, SECONDS);
      }
    } finally {
      threads.shutdown();
    }
  }

  private static void putAndGet(Client client) {
    await(client.kv().put(Bytes.of("k"), Bytes.of("v")));
    await(client.kv().get(Bytes.of("k")));
  }

  private void use() {
    try (Client client = Client.connect(server.endpoint())) {
      use(client);
    }
  }

  private void use(Client client) {
    CountDownLatch seen = new CountDownLatch(1);
    await(client.watch().listen(event -> seen.countDown()).created());
    putAndGet(client);
    await(client.leases().grantAndKeepAlive(Duration.ofSeconds(60), state -> {}));
    store.put("0");
    Eventually.holds(() -> seen.getCount() == 0);
  }

  private static Set<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(Thread::isAlive)
        .collect(Collectors.toSet());
  }
}
