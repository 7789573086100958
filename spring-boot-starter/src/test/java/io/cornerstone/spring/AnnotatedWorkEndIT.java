package io.cornerstone.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.client.Client;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.HoldTimeoutException;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.testkit.junit.WithCluster;
import io.cornerstone.testkit.namespace.TestNamespace;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Each annotation, with each reason for a stop, on both kinds of threads. No method counts as
 * complete or commits its booking, whatever it does with its interrupt.
 */
@WithCluster
@Timeout(120)
class AnnotatedWorkEndIT {
  private static final String FAILED = "failed";
  private static final String CUT_OFF = "cut off";

  private static final Set<String> LIMITED = Set.of("job", "queue", "timer", "lock", "future");

  enum Way {
    RETURNS,
    THROWS,
    OBEYS
  }

  /** When a method loses its hold. */
  enum Loss {
    NEVER,
    AT_ONCE,
    AFTER_THE_INTERRUPT
  }

  private final DataSource source =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final JdbcTemplate db = new JdbcTemplate(source);
  private final DataSourceTransactionManager manager = new DataSourceTransactionManager(source);
  private final Set<String> begun = ConcurrentHashMap.newKeySet();

  /** The runs that the meters have not counted as complete. */
  private final Map<String, String> measured = new ConcurrentHashMap<>();

  /** How the first call of each method has ended, for its interceptor or for its caller. */
  private final Map<String, String> ends = new ConcurrentHashMap<>();

  /** The first call of each method waits for an interrupt, and later calls return at once. */
  @Transactional
  static class Methods {
    private final BiFunction<String, Hold, String> work;

    Methods(BiFunction<String, Hold, String> work) {
      this.work = work;
    }

    @ScheduledJob(value = "job", onDemand = true, timeout = "${limit}")
    public void job() {
      work("job");
    }

    @QueueListener(value = "queue", timeout = "${limit}")
    public void queue(Delivery<String> item) {
      var _ = work.apply("queue", item);
    }

    @TimerListener(value = "timer", timeout = "${limit}")
    public void timer(String payload) {
      work("timer");
    }

    @Partitioned(value = "partition", count = "1")
    public void partition(int partition) {
      work("partition");
    }

    @UnderLock(value = "lock", holdTimeout = "${limit}")
    public String lock() {
      return work("lock");
    }

    @UnderLock(value = "future", holdTimeout = "${limit}")
    public CompletableFuture<String> future() {
      return CompletableFuture.completedFuture(work("future"));
    }

    @LeaderOnly("leader")
    public Optional<String> leader() {
      return Optional.of(work("leader"));
    }

    private String work(String name) {
      return work.apply(name, CurrentHold.get());
    }
  }

  @EnableTransactionManagement
  static class Transactions {}

  @BeforeEach
  void createTables() {
    db.execute("create table bookings(who varchar); create table progress(who varchar)");
  }

  private Methods methods(Way way, Loss loss, Client client) {
    return new Methods((name, hold) -> {
      if (!begun.contains(name)) {
        db.update("insert into bookings values (?)", name);
        begun.add(name);
        awaitStop(LIMITED.contains(name) ? loss : Loss.NEVER, hold, client);
        saveProgress(name);
        if (way == Way.THROWS) {
          throw new UnsupportedOperationException("the statement was cancelled");
        } else if (way == Way.OBEYS) {
          Thread.currentThread().interrupt();
        }
      }
      return "a partial result";
    });
  }

  private static void awaitStop(Loss loss, Hold hold, Client client) {
    if (loss == Loss.AT_ONCE) {
      client.kv().delete(hold.key()).join();
    }
    var _ = catchThrowable(new CountDownLatch(1)::await);
    if (loss == Loss.AFTER_THE_INTERRUPT) {
      CompletableFuture<?> lost = hold.lost();
      client.kv().delete(hold.key()).join();
      lost.join();
    }
  }

  /** Tries a transaction that begins after the stop. */
  private void saveProgress(String name) {
    TransactionTemplate separate = new TransactionTemplate(manager);
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    var _ =
        catchThrowable(() ->
            separate.executeWithoutResult(
                status -> db.update("insert into progress values (?)", name)));
  }

  private List<String> rows(String table) {
    return db.query("select who from " + table, (row, _) -> row.getString(1));
  }

  private void assertRolledBackAndMeasuredAs(String end) {
    assertThat(rows("bookings")).isEmpty();
    Contexts.until(() -> measured.keySet().containsAll(Set.of("job", "queue", "timer")));
    assertThat(measured).containsAllEntriesOf(Map.of("job", end, "queue", end, "timer", end));
  }

  static Stream<Arguments> cells() {
    Stream<Boolean> isVirtual = Stream.of(false, true);
    List<Way> ways =
        Boolean.getBoolean("cornerstone.long")
            ? List.of(Way.values())
            : List.of(Way.RETURNS, Way.THROWS);
    return isVirtual.flatMap(kind -> ways.stream().map(way -> Arguments.of(way, kind)));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aShutdownCutsEachMethodOff(Way way, boolean isVirtual, TestNamespace keys, Client client) {
    contexts(keys, methods(way, Loss.NEVER, client), isVirtual, "1h")
        .withPropertyValues(
            "cornerstone.close-timeout=6s") // A quarter is for the interrupted work.
        .run(context -> {
          startAll(context, isVirtual);
          Contexts.until(() -> begun.size() == 7);
        });

    Contexts.until(() -> ends.size() == 7);
    String thrown = way == Way.THROWS ? "UnsupportedOperationException" : "CancellationException";
    assertThat(ends)
        .isEqualTo(
            Map.of(
                "job", CUT_OFF,
                "queue", CUT_OFF,
                "timer", CUT_OFF,
                "partition", CUT_OFF,
                "lock", thrown,
                "future", thrown,
                "leader", thrown));
    assertRolledBackAndMeasuredAs(CUT_OFF);
    assertThat(rows("progress")).containsAll(LIMITED);
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aTimeoutFailsEachMethodThatHasOne(
      Way way, boolean isVirtual, TestNamespace keys, Client client) {
    contexts(keys, methods(way, Loss.NEVER, client), isVirtual, "200ms")
        .run(context -> check(context, isVirtual, FAILED, HoldTimeoutException.class));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aLossCutsEachMethodOff(Way way, boolean isVirtual, TestNamespace keys, Client client) {
    contexts(keys, methods(way, Loss.AT_ONCE, client), isVirtual, "1h")
        .run(context -> check(context, isVirtual, CUT_OFF, HoldLostException.class));
  }

  @ParameterizedTest
  @MethodSource("cells")
  void aTimeoutHidesNoLaterLossFromACaller(
      Way way, boolean isVirtual, TestNamespace keys, Client client) {
    contexts(keys, methods(way, Loss.AFTER_THE_INTERRUPT, client), isVirtual, "200ms")
        .run(context -> check(context, isVirtual, FAILED, HoldLostException.class));
  }

  private void check(ApplicationContext context, boolean isVirtual, String end, Class<?> ofCaller)
      throws InterruptedException {
    begun.add("leader"); // It has no timeout, and the shutdown would wait for it.
    startAll(context, isVirtual);
    Contexts.until(() -> ends.keySet().containsAll(LIMITED));
    String thrown = ofCaller.getSimpleName();
    assertThat(ends)
        .containsAllEntriesOf(
            Map.of("job", end, "queue", end, "timer", end, "lock", thrown, "future", thrown))
        .doesNotContainKey("partition");
    assertRolledBackAndMeasuredAs(end);
    assertThat(rows("progress")).isEmpty();
  }

  private final class Meter implements RecipeObserver {
    @Override
    public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
      if (hasFailed) {
        measured.put(name, FAILED);
      }
    }

    @Override
    public void handlerCutOff(String kind, String name, Duration took) {
      measured.put(name, CUT_OFF);
    }
  }

  private ApplicationContextRunner contexts(
      TestNamespace keys, Methods methods, boolean isVirtual, String limit) {
    return Contexts.on(keys)
        .withPropertyValues(
            "cornerstone.close-timeout=1s",
            "limit=" + limit,
            "spring.threads.virtual.enabled=" + isVirtual)
        .withUserConfiguration(Transactions.class)
        .withBean(DataSourceTransactionManager.class, () -> manager)
        .withBean(Methods.class, () -> methods)
        .withBean(WorkInterceptor.class, () -> this::observe);
  }

  private void observe(WorkInterceptor.Invocation work) throws Exception {
    String end = FAILED;
    try {
      work.proceed();
      end = "complete";
    } finally {
      // The task of a leader only keeps the leadership for the calls.
      if (!work.kind().equals("leader") && work.attempt() == 1) {
        ends.putIfAbsent(work.name(), work.isCutOff() ? CUT_OFF : end);
      }
    }
  }

  private void startAll(ApplicationContext context, boolean isVirtual) throws InterruptedException {
    Coordinator coordinator = context.getBean(Coordinator.class);
    var _ = coordinator.client().observe(new Meter());
    coordinator.queue("queue", Codec.UTF8).put("\"7\"");
    coordinator.timers("timer", Codec.UTF8).set("key", Schedule.at(Instant.now()), "\"7\"");
    Contexts.until(() -> coordinator.job("job").status().isPresent());
    coordinator.job("job").runNow();
    Contexts.until(() -> context.getBean(LeaderStatus.class).isLeader("leader"));

    Methods bean = context.getBean(Methods.class);
    SimpleAsyncTaskExecutor callers = new SimpleAsyncTaskExecutor();
    callers.setDaemon(true);
    callers.setVirtualThreads(isVirtual);
    callers.execute(() -> call("lock", bean::lock));
    callers.execute(() -> call("future", () -> bean.future().get()));
    callers.execute(() -> call("leader", bean::leader));
  }

  private void call(String name, Callable<?> method) {
    Throwable thrown = catchThrowable(method::call);
    Throwable cause = thrown instanceof ExecutionException ? thrown.getCause() : thrown;
    ends.put(name, cause == null ? "complete" : cause.getClass().getSimpleName());
  }
}
