package io.cornerstone.it.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Participant;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.SessionView;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.auth.Permission;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.discovery.Service;
import io.cornerstone.recipes.discovery.ServiceView;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.group.Group;
import io.cornerstone.recipes.group.Membership;
import io.cornerstone.recipes.internal.layout.Identity;
import io.cornerstone.recipes.lock.MultiLock;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What others see of the process behind a coordinator. */
@WithCluster
@Timeout(60)
class SelfDescriptionIT {
  private static final CoordinatorOptions SHOP =
      CoordinatorOptions.DEFAULT.withApplicationName("shop").withInstanceName("shop-1");

  private static Session session(Coordinator coordinator) {
    CompletableFuture<Session> first = new CompletableFuture<>();
    var _ = coordinator.sessions().onSession(first::complete);
    return first.join();
  }

  private static AtomicInteger countWrites(Client client) {
    AtomicInteger count = new AtomicInteger();
    var _ =
        client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                if (method.endsWith("/Txn")
                    || method.endsWith("/Put")
                    || method.contains("Delete")) {
                  count.incrementAndGet();
                }
                return CallObserver.NONE;
              }
            });
    return count;
  }

  @Test
  void eachRecipeTellsItsKindAndItsProcessAndKeepsItsValue(Client client) {
    try (Coordinator coordinator = Coordinator.of(client, SHOP)) {
      Session session = session(coordinator);
      new Mutex(session, "a", "mine").acquire().join();
      new Election(client, "b").campaign(session, "mine").join();
      new Group(client, "c").join(coordinator.sessions(), Bytes.of("mine")).joined().join();
      new Service<>(client, "d", Codec.BYTES)
          .register(coordinator.sessions(), Bytes.of("mine"))
          .registered()
          .join();
      new Semaphore(session, "e", 3).acquire(2).join();
      new ReadWriteLock(session, "f").acquireRead().join();
      Inspector inspector = new Inspector(client);

      List<Recipe> found = inspector.list("", "", 10).items();

      assertThat(found)
          .extracting(one -> one.kinds() + " " + one.participants().get(0).key().value().utf8())
          .containsExactly(
              "[LOCK] mine",
              "[ELECTION] mine",
              "[GROUP] mine",
              "[SERVICE] mine",
              "[SEMAPHORE] permits=3 e",
              "[READ_WRITE_LOCK] ");
      SessionView view = inspector.session("", session.leaseId()).orElseThrow();
      Identity identity = view.identity().orElseThrow();
      assertThat(identity.application()).isEqualTo("shop");
      assertThat(identity.process()).isEqualTo(ProcessHandle.current().pid());
      assertThat(view.places())
          .hasSize(6)
          .allMatch(place -> place.participant().identity().orElseThrow().equals(identity));
    }
  }

  @Test
  void onlyAHolderThatDidNotWaitHoldsSinceItsRequest(Client client) {
    try (Coordinator coordinator = Coordinator.of(client, SHOP)) {
      Mutex mutex = new Mutex(session(coordinator), "a");
      Inspector inspector = new Inspector(client);
      Hold first = mutex.acquire().join();
      Participant holder = inspector.show("a").get(0).holders().get(0);
      assertThat(holder.heldSince()).isPresent().isEqualTo(holder.requestedAt());

      CompletableFuture<Hold> second = mutex.acquire();
      while (inspector.show("a").get(0).waiters().isEmpty()) {
        assertThat(second).isNotDone();
      }
      first.close();

      holder = inspector.show("a").get(0).holders().get(0);
      assertThat(holder.requestedAt()).isPresent();
      assertThat(holder.heldSince()).isEmpty();
    }
  }

  @Test
  void aNoteCostsNoRequestAndEndsWithItsKey(Client client) {
    try (Coordinator coordinator = Coordinator.of(client, SHOP)) {
      Session session = session(coordinator);
      AtomicInteger writes = countWrites(client);

      new Mutex(session, "a").acquire().join().close();
      assertThat(writes).hasValue(2);

      List<String> names = IntStream.range(0, MultiLock.NAMES_MAX).mapToObj(i -> "m" + i).toList();
      new MultiLock(session, names).acquire().join().close();
      Membership member = new Group(client, "g").join(coordinator.sessions(), Bytes.EMPTY);
      member.joined().join();
      member.close();
      assertThat(client.kv().get(KeyRange.all()).join().kvs()).isEmpty();
    }
  }

  @Test
  void aNoteIsNoInstanceOfAnEnclosingService(Client client) {
    try (Coordinator coordinator = Coordinator.of(client, SHOP)) {
      new Service<>(client, "orders/v2", Codec.UTF8)
          .register(coordinator.sessions(), "10.0.0.7:8080")
          .registered()
          .join();

      try (ServiceView<String> all = new Service<>(client, "orders", Codec.UTF8).discover()) {
        assertThat(all.ready().join().instances()).isEmpty();
      }
    }
  }

  @Test
  void locksNamedReadAndWriteAreNoReadWriteLock(Client client) {
    try (Coordinator coordinator = Coordinator.of(client, SHOP)) {
      Session session = session(coordinator);
      new Mutex(session, "db/write").acquire().join();
      new Mutex(session, "db/read").acquire().join();
      new ReadWriteLock(session, "rw").acquireRead().join();
      Inspector inspector = new Inspector(client);

      assertThat(inspector.list("", "", 10).items())
          .extracting(one -> one.id().name() + " " + one.kinds() + " " + one.holders().size())
          .containsExactly("db/read [LOCK] 1", "db/write [LOCK] 1", "rw [READ_WRITE_LOCK] 1");
      assertThat(inspector.show("db")).isEmpty();
      assertThat(inspector.show("rw/read")).isEmpty();
    }
  }

  @Test
  void itCanBeTurnedOff(Client client) {
    try (Coordinator coordinator = Coordinator.of(client, SHOP.withSelfDescription(false))) {
      new Mutex(session(coordinator), "a").acquire().join();

      assertThat(client.kv().get(KeyRange.all()).join().kvs()).hasSize(1);
    }
  }

  @Test
  void timeoutsNameTheInstanceThatHolds(Client client) {
    try (Coordinator holder = Coordinator.of(client, SHOP);
        Coordinator waiter = Coordinator.of(client)) {
      new Semaphore(session(holder), "pool", 1).acquire().join();
      new ReadWriteLock(session(holder), "rw").acquireWrite().join();
      session(waiter);
      Duration soon = Duration.ofMillis(50);

      awaitHolderInTimeout(() -> waiter.semaphore("pool", 1).run(soon, hold -> {}));
      awaitHolderInTimeout(() -> waiter.readWriteLock("rw").read().run(soon, hold -> {}));
    }
  }

  /**
   * A timeout names the holder only if it can read it within a second. The test's time limit ends
   * the wait.
   */
  private static void awaitHolderInTimeout(ThrowingCallable waiting) {
    Throwable thrown;
    do {
      thrown = catchThrowable(waiting);
      assertThat(thrown).isInstanceOf(TimeoutException.class);
    } while (!thrown.toString().contains("held by shop-1 (session"));
  }

  @Test
  @WithCluster(accessControl = true)
  void aUserWithOnePrefixDescribesItselfThereAndSeesNothingElse(TestCluster cluster, Client root) {
    try (Client user = cluster.newClient("shop", Permission.readWrite(KeyRange.prefix("shop/")));
        Coordinator coordinator = Coordinator.of(user, SHOP);
        Coordinator other = Coordinator.of(root)) {
      Session session = session(coordinator);
      new Mutex(session, "shop/a").acquire().join();
      new Mutex(session(other), "secret").acquire().join();
      new Mutex(session(other), "shop/b").acquire().join();
      Mutex whole = new Mutex(session, "shop"); // Its note would be outside the prefix.
      whole.acquire().join().close();
      AtomicInteger writes = countWrites(user);
      Hold hold = whole.acquire().join();
      assertThat(writes).hasValue(1);
      Inspector inspector = new Inspector(user);

      assertThat(inspector.list("shop/", "", 10).items())
          .extracting(one -> one.id().name() + " " + one.holders().get(0).identity().isPresent())
          .containsExactlyInAnyOrder("shop false", "shop/a true", "shop/b true");
      assertThat(inspector.sessions("shop/", "", 10).items())
          .flatExtracting(SessionView::places)
          .extracting(place -> place.recipe().name())
          .containsExactlyInAnyOrder("shop", "shop/a", "shop/b");
      hold.close();
    }
    try (Client user = cluster.newClient("member", Permission.readWrite(KeyRange.prefix("g/")));
        Coordinator coordinator = Coordinator.of(user, SHOP)) {
      Session session = session(coordinator);
      Hold noted = new Mutex(session, "g/a").acquire().join();
      // The refusal of the note for "g" does not tell which name it is about.
      assertThat(new MultiLock(session, List.of("g", "g/a")).tryAcquire().join()).isEmpty();
      noted.close();
      assertThat(user.kv().get(KeyRange.prefix("g/")).join().kvs()).isEmpty();

      Group group = new Group(user, "g");
      try (Membership member = group.join(coordinator.sessions(), Bytes.EMPTY)) {
        member.joined().join();
      }
      assertThat(group.members().join()).isEmpty();
    }
  }
}
