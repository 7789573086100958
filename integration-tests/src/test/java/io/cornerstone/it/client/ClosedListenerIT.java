package io.cornerstone.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.it.client.ListenerKinds.Kind;
import io.cornerstone.it.client.ListenerKinds.Subject;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.testkit.cluster.TestCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Closes each kind of listener while calls wait for it, from outside and from inside a call. */
final class ClosedListenerIT {
  private static final int CHANGES = 3;
  private static final AtomicInteger NAMES = new AtomicInteger();
  private static TestCluster cluster;

  private final AtomicInteger unfinishedCallbacks = new AtomicInteger();
  private final AtomicInteger calls = new AtomicInteger();
  private final CompletableFuture<AutoCloseable> release = new CompletableFuture<>();
  private final Deque<AutoCloseable> resources = new ArrayDeque<>();

  enum Closing {
    OUTSIDE,
    INSIDE,
    /** Shows that the row has a backlog. */
    NEVER
  }

  @BeforeAll
  static void start() {
    cluster = TestCluster.start(1);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void close() throws Exception {
    release.complete(() -> {});
    for (AutoCloseable resource : resources) {
      resource.close();
    }
  }

  static Stream<Arguments> dropping() {
    return withEachClosing(
        Stream.of(
                ListenerKinds.ofClient(), ListenerKinds.ofRecipes(), ListenerKinds.ofCoordinator())
            .flatMap(kinds -> kinds));
  }

  @ParameterizedTest
  @MethodSource("dropping")
  void noCallBeginsAfterTheClose(Kind kind, Closing closing) throws Exception {
    closeAndRelease(withBacklog(kind), closing);
    assertLaterCalls(closing == Closing.NEVER);
  }

  static Stream<Arguments> draining() {
    return withEachClosing(ListenerKinds.draining());
  }

  @ParameterizedTest
  @MethodSource("draining")
  void someBacklogsAreDeliveredAfterTheClose(Kind kind, Closing closing) throws Exception {
    closeAndRelease(withBacklog(kind), closing);
    assertLaterCalls(true);
  }

  @ParameterizedTest
  @EnumSource
  void aScanStopsWithinItsPage(Closing closing) throws Exception {
    Subject subject = subject(Executors.newCachedThreadPool());
    Kv kv = subject.client().kv();
    for (int i = 0; i < CHANGES; i++) {
      kv.put(subject.name() + i, "").join();
    }
    closeAndRelease(
        ListenerKinds.subscribe(kv.scan(KeyRange.prefix(subject.name())), this::call), closing);
    assertLaterCalls(closing == Closing.NEVER);
  }

  /** Listeners whose backlog is a call that waits for a callback thread. */
  enum SingleCall {
    HOLD_LOST,
    RELEASE_REQUESTED,
    SESSION_ENDED,
    KEEPER_ENDED,
    LAST_SESSION_STATE,
    NEW_SESSION;

    /** {@link Registration#close} allows that a queued call arrives. */
    boolean survivesClose() {
      return this == LAST_SESSION_STATE || this == NEW_SESSION;
    }
  }

  static Stream<Arguments> singleCalls() {
    return withEachClosing(Stream.of(SingleCall.values()));
  }

  @ParameterizedTest
  @MethodSource("singleCalls")
  void closesWhileACallWaitsBehindAnotherListener(SingleCall kind, Closing closing)
      throws Exception {
    Subject subject = subject(Executors.newSingleThreadExecutor());
    Session session = subject.session();
    SessionKeeper keeper = SessionKeeper.start(subject.client(), Session.TTL_DEFAULT);
    Eventually.holds(() -> keeper.current().isPresent());
    Hold hold = new Mutex(session, subject.name()).acquire().join();
    Supplier<Registration> listen =
        () ->
            switch (kind) {
              case HOLD_LOST -> hold.onLost(cause -> call());
              case RELEASE_REQUESTED -> hold.onReleaseRequested(request -> call());
              case SESSION_ENDED -> session.onEnded(state -> call());
              case KEEPER_ENDED -> keeper.onEnded(this::call);
              case LAST_SESSION_STATE -> session.onState(state -> call());
              case NEW_SESSION -> keeper.onSession(current -> call());
            };
    List<Registration> both = List.of(listen.get(), listen.get());
    Future<?> _ =
        switch (kind) {
          case HOLD_LOST -> subject.client().kv().delete(hold.key());
          case RELEASE_REQUESTED ->
              new Mutex(subject.session(), subject.name())
                  .requestRelease("test", Duration.ofMinutes(1));
          case SESSION_ENDED, LAST_SESSION_STATE -> session.closeAsync();
          case NEW_SESSION -> CompletableFuture.completedFuture(null);
          case KEEPER_ENDED -> keeper.closeAsync();
        };
    closeAndRelease(() -> both.forEach(Registration::close), closing);
    assertLaterCalls(closing == Closing.NEVER || kind.survivesClose());
  }

  @ParameterizedTest
  @EnumSource
  void aReleaseDropsALossThatWaitsForAThread(Closing closing) throws Exception {
    Subject subject = subject(Executors.newSingleThreadExecutor());
    Hold hold = new Mutex(subject.session(), subject.name()).acquire().join();
    resources.push(hold.onLost(cause -> call()));
    resources.push(hold.onLost(cause -> call()));
    Future<?> _ = subject.client().kv().delete(hold.key());
    closeAndRelease(hold::release, closing);
    assertLaterCalls(closing == Closing.NEVER);
  }

  @ParameterizedTest
  @EnumSource
  void anObservedLeaderThatWaitsForAThreadIsDropped(Closing closing) throws Exception {
    Subject subject = subject(Executors.newSingleThreadExecutor());
    ElectionService elections = subject.client().electionService();
    elections.campaign(subject.name(), subject.session().leaseId(), "leader").join();
    subject.client().callbackExecutor().execute(this::call);
    Eventually.holds(() -> calls.get() > 0);
    int before = unfinishedCallbacks.get();
    Future<?> observing = elections.observe(subject.name(), leader -> call());
    Eventually.holds(() -> unfinishedCallbacks.get() > before);
    closeAndRelease(() -> observing.cancel(false), closing);
    assertLaterCalls(closing == Closing.NEVER);
  }

  private static Stream<Arguments> withEachClosing(Stream<?> kinds) {
    return kinds.flatMap(
        kind -> Stream.of(Closing.values()).map(closing -> arguments(kind, closing)));
  }

  /** Earlier changes arrive in one batch, and later ones singly, as a second listener shows. */
  private AutoCloseable withBacklog(Kind kind) throws Exception {
    Subject subject = subject(Executors.newCachedThreadPool());
    for (int i = 0; i < CHANGES; i++) {
      kind.change().make(subject, "earlier" + i);
    }
    AutoCloseable listening = kind.listen().start(subject, this::call);
    resources.push(listening);
    kind.change().make(subject, "first");
    Eventually.holds(() -> calls.get() > 0);
    AtomicInteger witnessed = new AtomicInteger();
    resources.push(kind.listen().start(subject, witnessed::incrementAndGet));
    for (int i = 0; i < CHANGES; i++) {
      int before = witnessed.get();
      kind.change().make(subject, "later" + i);
      Eventually.holds(() -> witnessed.get() > before);
    }
    return listening;
  }

  /** The first call blocks until it is released, and then closes what it is given. */
  private void call() {
    if (calls.incrementAndGet() == 1) {
      try {
        release.join().close();
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private void closeAndRelease(AutoCloseable listening, Closing closing) throws Exception {
    Eventually.holds(() -> calls.get() > 0);
    if (closing == Closing.OUTSIDE) {
      listening.close();
    }
    release.complete(closing == Closing.INSIDE ? listening : () -> {});
  }

  private void assertLaterCalls(boolean areExpected) {
    if (areExpected) {
      Eventually.holds(() -> calls.get() > 1);
    } else {
      Eventually.holds(() -> unfinishedCallbacks.get() == 0);
      assertThat(calls).hasValue(1);
    }
  }

  private Subject subject(ExecutorService threads) {
    resources.push(threads::shutdown);
    Executor counting =
        task -> {
          unfinishedCallbacks.incrementAndGet();
          threads.execute(() -> {
            try {
              task.run();
            } finally {
              unfinishedCallbacks.decrementAndGet();
            }
          });
        };
    Client client =
        Client.connect(
            ClientConfig.DEFAULT.withEndpoints(cluster.endpoints()).withCallbackExecutor(counting));
    resources.push(client);
    Coordinator coordinator = Coordinator.of(client);
    resources.push(coordinator);
    return new Subject(client, coordinator, NAMES.incrementAndGet() + "-closed");
  }
}
