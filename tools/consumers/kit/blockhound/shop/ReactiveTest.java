package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.cornerstone.client.Client;
import io.cornerstone.client.internal.env.SystemSeams;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.WatchedEvents;
import io.cornerstone.testkit.junit.WithCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import reactor.blockhound.BlockHound;
import reactor.blockhound.BlockingMethod;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Uses the asynchronous API on threads that must not block, with the manual's integration. */
class ReactiveTest {
  private static final Duration WAIT = Duration.ofSeconds(60);

  /** Collected and not thrown, since an error on a network thread would not reach the test. */
  private static final List<String> REPORTS = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void install() {
    BlockHound.install(
        new CornerstoneIntegration(),
        builder -> builder.blockingMethodCallback(ReactiveTest::report));
  }

  private static void report(BlockingMethod method) {
    StringWriter trace = new StringWriter();
    new Throwable(method.toString()).printStackTrace(new PrintWriter(trace));
    REPORTS.add(trace.toString());
  }

  @AfterEach
  void nothingIsReported() {
    List<String> reports = List.copyOf(REPORTS);
    REPORTS.clear();
    assertEquals(List.of(), reports);
  }

  @Test
  @WithCluster
  void theAsynchronousApiPasses(TestCluster cluster) {
    try (Client client = cluster.newClient();
        Session session = call(() -> Session.open(client)).block(WAIT)) {
      call(() -> client.watch().key("a").listen(new WatchedEvents()).created()).block(WAIT);
      Flux.range(0, 200)
          .flatMap(
              number ->
                  call(() -> client.kv().put("a", "b"))
                      .then(call(() -> client.kv().get("a")))
                      .then(call(() -> client.leases().grant(WAIT)))
                      .then(call(() -> new Mutex(session, "locks/" + number).acquire()))
                      .flatMap(hold -> call(hold::release)),
              8)
          .blockLast(WAIT);
    }
  }

  /** The pool's lock is rarely contended, so its thread factory waits in the same call. */
  @Test
  void thePoolForCallbacksMayWait() {
    ThreadPoolExecutor pool = SystemSeams.callbackPool();
    pool.setThreadFactory(
        task -> {
          LockSupport.parkNanos(1);
          return new Thread(task);
        });
    try {
      call(() -> CompletableFuture.runAsync(() -> {}, pool)).block(WAIT);
    } finally {
      pool.shutdown();
    }
  }

  @Test
  @WithCluster
  void aBlockingCallIsStillReported(TestCluster cluster) {
    try (Coordinator coordinator = Coordinator.connect(cluster.endpoints().get(0))) {
      Mono.fromCallable(() -> Stock.count(coordinator))
          .subscribeOn(Schedulers.parallel())
          .block(WAIT);
    }
    assertFalse(REPORTS.isEmpty());
    REPORTS.clear();
  }

  private static <T> Mono<T> call(Supplier<CompletableFuture<T>> call) {
    return Mono.fromFuture(call).subscribeOn(Schedulers.parallel());
  }
}
