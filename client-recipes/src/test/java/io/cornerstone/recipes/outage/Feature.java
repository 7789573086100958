package io.cornerstone.recipes.outage;

import static io.cornerstone.client.codec.Codec.UTF8;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.CoordinatedAccess;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Each recipe and each part of the client, as an application uses it. */
enum Feature {
  PUT(app -> app.call(() -> put(app.client, app.name))),
  WATCH(Feature::watch),
  CACHE(Feature::cache),

  LOCK(app -> acquire(app, Coordinator::lock)),
  LOCKS(app -> acquire(app, (own, name) -> own.locks(name + "-a", name + "-b"))),
  COHORT_LOCK(app -> acquire(app, Coordinator::cohortLock)),
  READ_LOCK(app -> acquire(app, (own, name) -> own.readWriteLock(name).read())),
  WRITE_LOCK(app -> acquire(app, (own, name) -> own.readWriteLock(name).write())),
  SEMAPHORE(app -> acquire(app, (own, name) -> own.semaphore(name, 2))),
  WAITING_FOR_A_LOCK(Feature::waitForLock),
  ONCE(Feature::once),

  LEADER(app -> app.coordinator().lead(app.name, hold -> work(app, hold))),
  FOLLOWING_THE_LEADER(Feature::followLeader),
  RUN_EVERY(
      app -> app.coordinator().runEvery(app.name, Duration.ofMillis(100), hold -> app.worked())),
  JOB(app -> app.coordinator().schedule(app.name, Schedule.every(second()), run -> app.worked())),
  PARTITIONS(app -> app.coordinator().partitions(app.name, 1, (number, hold) -> work(app, hold))),
  QUEUE_WORKER(Feature::handleItems),
  QUEUE_PUT(app -> call(app, own -> own.queue(app.name, UTF8).put("item"))),
  TIMER_WORKER(Feature::handleTimers),
  TIMER_SET(app -> call(app, own -> own.timers(app.name, UTF8).set("a", due(), ""))),

  REGISTRATION(app -> keepKey(app, own -> own.service(app.name, UTF8).register("a"))),
  GROUP_MEMBER(app -> keepKey(app, own -> own.group(app.name).join(Bytes.of("a")))),
  EPHEMERAL_KEY(app -> keepKey(app, own -> own.ephemeralKey(app.name, UTF8, "a"))),
  SERVICE_VIEW(Feature::followService),
  GROUP_VIEW(Feature::followGroup),
  CONFIGURATION(Feature::followConfiguration),
  TOPIC(Feature::subscribe),

  RATE_LIMITER(app -> call(app, own -> own.rateLimiter(app.name, 100, second()).acquire())),
  COUNTER(app -> call(app, own -> own.counter(app.name).increment())),
  SHARDED_COUNTER(app -> call(app, own -> own.shardedCounter(app.name, 4).increment())),
  BARRIER(app -> call(app, own -> own.barrier(app.name).await(timeout()))),
  DOUBLE_BARRIER(app -> call(app, own -> own.doubleBarrier(app.name, 1).run(timeout(), () -> {})));

  private static final Duration LONG = Duration.ofHours(1);

  @SuppressWarnings("ImmutableEnumChecker") // None has a state.
  private final Consumer<Application> use;

  Feature(Consumer<Application> use) {
    this.use = use;
  }

  void start(Application app) {
    use.accept(app);
  }

  private static Duration second() {
    return Duration.ofSeconds(1);
  }

  private static Duration timeout() {
    return Duration.ofSeconds(2);
  }

  private static Schedule due() {
    return Schedule.at(Instant.EPOCH.plusSeconds(1));
  }

  private static void put(Client client, String key) throws InterruptedException {
    join(client, client.kv().put(key, "new"));
  }

  private static <T> T join(Client client, CompletableFuture<T> call) throws InterruptedException {
    Deadline.never(client).await(call);
    return call.join();
  }

  private static void call(Application app, Application.PeerStep call) {
    Coordinator own = app.coordinator();
    app.call(() -> call.run(own));
  }

  private static void watch(Application app) {
    var _ = app.client.watch().key(app.name).from(1).listen(event -> app.worked());
    app.byPeer(peer -> put(peer.client(), app.name));
  }

  private static void cache(Application app) {
    Cache<String> cache = Cache.open(app.client, app.name + "/", UTF8);
    app.byPeer(peer -> put(peer.client(), app.name + "/a"));
    app.byPeerUntilItWorks(peer -> {
      if (cache.ready().isDone() && cache.get(app.name + "/a").isPresent()) {
        app.worked();
      }
    });
  }

  private static void acquire(
      Application app, BiFunction<Coordinator, String, CoordinatedAccess> access) {
    call(app, own -> access.apply(own, app.name).run(timeout(), hold -> {}));
  }

  /** The holder has another session, and releases the lock after the outage if it still has it. */
  private static void waitForLock(Application app) {
    Coordinator holder = Coordinator.of(app.client);
    Coordinator waiter = app.coordinator();
    CompletableFuture<CoordinatedHold> held = new CompletableFuture<>();
    app.start(() -> held.complete(holder.lock(app.name).acquire(LONG)));
    app.start(() -> {
      join(app.client, held);
      waiter.lock(app.name).run(LONG, hold -> app.worked());
      if (!app.hasWorked()) {
        throw new IllegalStateException("the lock was free too early");
      }
    });
    app.byPeer(peer -> join(peer.client(), held).release());
  }

  private static void once(Application app) {
    AtomicInteger calls = new AtomicInteger();
    call(app, own -> own.once(app.name + "-" + calls.incrementAndGet(), timeout(), hold -> {}));
  }

  /** A hold can outlast a short outage, so it counts only if the cluster accepts its guard. */
  private static void work(Application app, CoordinatedHold hold) throws InterruptedException {
    while (true) {
      var write = app.client.txn().when(hold.compares()).commit();
      if (join(app.client, write.handle((answer, none) -> answer != null && answer.succeeded()))) {
        app.worked();
      }
      Application.pause(app.client);
    }
  }

  private static void followLeader(Application app) {
    Coordinator own = app.coordinator();
    app.start(() -> own.onLeaderChange(app.name, leader -> leader.ifPresent(one -> app.worked())));
    app.byPeer(
        peer -> peer.lead(app.name, hold -> join(peer.client(), new CompletableFuture<Void>())));
  }

  private static void handleItems(Application app) {
    app.coordinator().queue(app.name, UTF8).onItem(1, item -> app.worked());
    app.byPeer(peer -> peer.queue(app.name, UTF8).put("item"));
  }

  private static void handleTimers(Application app) {
    app.coordinator().timers(app.name, UTF8).onDue(1, timer -> app.worked());
    app.byPeer(peer -> peer.timers(app.name, UTF8).set("a", due(), ""));
  }

  /** The key must have the lease of the instance's present session. */
  private static void keepKey(Application app, Application.PeerStep create) {
    Coordinator own = app.coordinator();
    app.start(() -> create.run(own));
    app.byPeerUntilItWorks(peer -> {
      List<KeyValue> keys =
          join(peer.client(), peer.client().kv().get(KeyRange.prefix(app.name))).kvs();
      own.sessions()
          .current()
          .filter(session -> keys.stream().anyMatch(kv -> kv.lease().equals(session.leaseId())))
          .ifPresent(session -> app.worked());
    });
  }

  private static void followService(Application app) {
    Coordinator own = app.coordinator();
    app.start(() -> own.service(app.name, UTF8).follow(all -> all.forEach(one -> app.worked())));
    app.byPeer(peer -> peer.service(app.name, UTF8).register("b"));
  }

  /** A listener for changes is not told of a member that was there before it. */
  private static void followGroup(Application app) {
    Coordinator own = app.coordinator();
    app.start(() -> own.group(app.name).onChange(all -> all.forEach(one -> app.worked())));
    app.byPeerUntilItWorks(peer -> peer.group(app.name).join(Bytes.of("b")));
  }

  private static void followConfiguration(Application app) {
    Coordinator own = app.coordinator();
    Consumer<String> listener =
        value -> {
          if (value.equals("new")) {
            app.worked();
          }
        };
    app.start(() -> own.config(app.name, UTF8, "old").follow(listener));
    app.byPeer(peer -> put(peer.client(), app.name));
  }

  /** A subscriber that has started in the outage gets only the messages after its first read. */
  private static void subscribe(Application app) {
    Coordinator own = app.coordinator();
    app.start(() -> own.topic(app.name, UTF8).onMessage(message -> app.worked()));
    app.byPeerUntilItWorks(peer -> peer.topic(app.name, UTF8).publish("message"));
  }
}
