package io.cornerstone.recipes.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.Simulation;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Three instances change the number of permits at random, under faults. A request and the holders
 * before it never exceed the number of its instance, and no waiter is stuck.
 */
class SetPermitsFaultSimulationTest {
  private static final String NAME = "s";
  private static final KeyRange QUEUE = KeyRange.prefix(NAME + "/");
  private static final Duration SETTLING = Duration.ofSeconds(6);

  /** The number starts at {@code first}, and varies from {@code low} to {@code high}. */
  private record Shape(int first, int low, int high, int callers) {}

  @ParameterizedTest
  @CsvSource({"3, 1, 5, 6", "2, 1, 3, 12", "12, 6, 24, 10"})
  void noAdmissionExceedsTheNumberAndNoWaiterIsStuck(int first, int low, int high, int callers) {
    Simulation.run(1, world -> new Run(world, new Shape(first, low, high, callers)).run());
  }

  /** One life of a process. */
  private static final class App {
    final SimulatedProcess process;
    final Coordinator coordinator;
    final boolean resizes;
    int limit;
    boolean isReplaced;

    App(SimulatedProcess process, Coordinator coordinator, int limit, boolean resizes) {
      this.process = process;
      this.coordinator = coordinator;
      this.limit = limit;
      this.resizes = resizes;
    }
  }

  private static final class Request {
    final App app;
    final Session session;
    final int wanted;
    final boolean isTry;
    final CompletableFuture<Optional<Hold>> result;
    int lowestLimit; // Of its instance, since the request began.
    int highestLimit;
    @Nullable Hold hold;

    Request(App app, Session session, int first, int wanted, boolean isTry) {
      this.app = app;
      this.session = session;
      this.wanted = wanted;
      this.isTry = isTry;
      this.lowestLimit = app.limit;
      this.highestLimit = app.limit;
      this.result =
          new Semaphore(session, NAME, first) // As async() makes it, which may block.
              .tryAcquire(wanted, isTry ? Duration.ZERO : Duration.ofHours(1));
    }

    boolean isLive() {
      return !app.isReplaced && !session.state().isFinal();
    }

    boolean holds() {
      return hold != null && isLive() && hold.isHeld();
    }

    long token() {
      return hold == null ? 0 : hold.fencingToken();
    }

    void release() {
      if (hold != null) {
        hold.release();
      }
    }
  }

  private static final class Run {
    private final World world;
    private final Shape shape;
    private final Map<String, App> apps = new TreeMap<>();
    private final List<Request> requests = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private boolean isFrozen; // The callers neither ask nor release.
    private boolean isOver;
    private int admissions;
    private int waitersChecked;

    Run(World world, Shape shape) {
      this.world = world;
      this.shape = shape;
    }

    void run() {
      SimulatedCluster cluster = world.cluster(3);
      boolean carlResizes = world.random().nextBoolean(); // If not, it acts as an old release.
      for (String name : List.of("anna", "bert", "carl")) {
        boolean resizes = carlResizes || !name.equals("carl");
        world.process(name, process -> start(name, process, cluster, resizes));
      }
      Client client = cluster.newClient();
      for (int round = 0; round < 2; round++) {
        contendUnderFaults();
        checkCalm(client, "after faults");
        for (int i = 0; i < 4; i++) {
          changeAndRelease(client);
        }
      }
      isOver = true;
      isFrozen = false;
      world.await("the last waiters", () -> requests.stream().noneMatch(Request::isLive));
      world.advance(SETTLING);
      checkCalm(client, "at the end");
      assertThat(admissions).isGreaterThan(20);
      assertThat(waitersChecked).isPositive();
    }

    private void start(
        String name, SimulatedProcess process, SimulatedCluster cluster, boolean resizes) {
      CoordinatorOptions options =
          CoordinatorOptions.DEFAULT.withSessionTtl(Duration.ofSeconds(9)).withInstanceName(name);
      App app =
          new App(
              process, Coordinator.of(process.connect(cluster), options), shape.first(), resizes);
      App before = apps.put(name, app);
      if (before != null) {
        before.isReplaced = true;
      }
      for (int i = 0; i < shape.callers(); i++) {
        contend(app);
      }
      keepChanging(app);
    }

    private void contendUnderFaults() {
      isFrozen = false;
      world.advance(Duration.ofSeconds(4));
      world.randomFaults();
      world.advance(Duration.ofSeconds(15));
      world.heal();
      world.advance(SETTLING);
      isFrozen = true;
      world.advance(Duration.ofSeconds(40));
    }

    /** In a frozen queue, only the number changes, and then only one holder leaves. */
    private void changeAndRelease(Client client) {
      int limit = random(shape.low(), shape.high());
      apps.values().forEach(app -> later(app, 20, () -> set(app, limit)));
      world.advance(SETTLING);
      checkCalm(client, "after a change");
      List<Request> holders = requests.stream().filter(Request::holds).toList();
      if (!holders.isEmpty()) {
        Request leaving = holders.get(random(0, holders.size() - 1));
        later(leaving.app, 1, leaving::release);
        world.advance(SETTLING);
        checkCalm(client, "after a release");
      }
    }

    /** Some changes follow each other within a round trip. */
    private void keepChanging(App app) {
      unlessFrozen(
          app,
          random(0, 2) == 0 ? 3 : 1_500,
          () -> {
            if (!isOver) {
              set(app, random(shape.low(), shape.high()));
              keepChanging(app);
            }
          });
    }

    private void set(App app, int limit) {
      if (!app.resizes) {
        return;
      }
      world.log("%s sets %d", app.process, limit);
      app.limit = limit;
      for (Request request : requests) {
        if (request.app.equals(app)) {
          request.lowestLimit = Math.min(request.lowestLimit, limit);
          request.highestLimit = Math.max(request.highestLimit, limit);
        }
      }
      app.coordinator.semaphore(NAME, shape.first()).setPermits(limit);
    }

    private void contend(App app) {
      unlessFrozen(
          app,
          200,
          () -> {
            if (!isOver) {
              app.coordinator
                  .sessions()
                  .current()
                  .ifPresentOrElse(session -> ask(app, session), () -> contend(app));
            }
          });
    }

    private void ask(App app, Session session) {
      int wanted = random(0, 3) == 0 ? random(1, Math.min(app.limit, 9)) : 1;
      Request request = new Request(app, session, shape.first(), wanted, random(0, 7) == 0);
      requests.add(request);
      if (random(0, 4) == 0) {
        unlessFrozen(app, 2_000, () -> cancel(request));
      }
      var _ =
          request.result.whenComplete((hold, failure) -> {
            if (failure == null && hold.isPresent()) {
              admitted(request, hold.get());
            } else {
              refused(request, failure);
            }
          });
    }

    /** At the end, a cancellation could free a waiter that is stuck. */
    private void cancel(Request request) {
      if (!isOver) {
        request.result.cancel(true);
      }
    }

    private void refused(Request request, @Nullable Throwable failure) {
      boolean isExpected =
          failure instanceof IllegalArgumentException
              ? request.wanted > request.lowestLimit
              : failure instanceof CancellationException || request.isTry || !request.isLive();
      if (!isExpected) {
        error("a request for %d has failed: %s".formatted(request.wanted, failure));
      }
      requests.remove(request);
      contend(request.app);
    }

    private void admitted(Request request, Hold hold) {
      admissions++;
      App app = request.app;
      long token = hold.fencingToken();
      int allowed = request.isTry ? request.highestLimit : app.limit;
      int older =
          requests.stream()
              .filter(other -> other.holds() && other.token() < token)
              .mapToInt(other -> other.wanted)
              .sum();
      if (older + request.wanted > allowed) {
        error("%d admitted behind %d, with %d permits".formatted(request.wanted, older, allowed));
      }
      request.hold = hold;
      var _ =
          app.coordinator
              .client()
              .kv()
              .get(QUEUE, GetOptions.DEFAULT.withCreateRevision(0, token))
              .thenAccept(read -> {
                if (read.kvs().size() > allowed) {
                  error("admitted with %d keys, of %d".formatted(read.kvs().size(), allowed));
                }
              });
      unlessFrozen(
          app,
          600,
          () -> {
            request.release();
            requests.remove(request);
            contend(app);
          });
    }

    /** Exactly the requests without room wait, and the stored numbers tell tools who holds. */
    private void checkCalm(Client client, String when) {
      Map<Long, List<KeyValue>> queue = new TreeMap<>();
      for (KeyValue kv : world.await(client.kv().get(QUEUE)).kvs()) {
        queue.computeIfAbsent(kv.createRevision(), token -> new ArrayList<>()).add(kv);
      }
      assertThat(errors).isEmpty();
      int place = 0;
      int waiting = 0;
      for (List<KeyValue> keys : queue.values()) {
        KeyValue kv = keys.get(0);
        place += keys.size();
        int stored = Integer.parseInt(KeyParts.permits(kv.value()));
        if (requests.stream().anyMatch(one -> one.holds() && one.token() == kv.createRevision())) {
          assertThat(place).as("the place of a holder " + when).isLessThanOrEqualTo(stored);
        } else {
          waiting++;
          int limit = ownerOf(kv).limit;
          assertThat(place).as("the place of a waiter " + when).isGreaterThan(limit);
          assertThat(keys).as("the keys of a waiter " + when).hasSizeLessThanOrEqualTo(limit);
          assertThat(stored).as("the stored number of a waiter " + when).isEqualTo(limit);
        }
      }
      assertThat(requests.stream().filter(one -> one.isLive() && !one.result.isDone()))
          .as("the waiters " + when)
          .hasSize(waiting);
      waitersChecked += waiting;
    }

    private App ownerOf(KeyValue kv) {
      return apps.values().stream()
          .filter(app ->
              app.coordinator
                  .sessions()
                  .current()
                  .filter(session -> session.leaseId().equals(kv.lease()))
                  .isPresent())
          .findFirst()
          .orElseThrow();
    }

    private void error(String text) {
      errors.add(world.elapsed() + ": " + text);
    }

    private void unlessFrozen(App app, int millisMax, Runnable task) {
      later(
          app,
          millisMax,
          () -> {
            if (isFrozen) {
              unlessFrozen(app, 1_000, task);
            } else {
              task.run();
            }
          });
    }

    private void later(App app, int millisMax, Runnable task) {
      var _ = app.process.executor().schedule(task, random(1, millisMax), TimeUnit.MILLISECONDS);
    }

    private int random(int from, int to) {
      return world.random().nextInt(from, to + 1);
    }
  }
}
