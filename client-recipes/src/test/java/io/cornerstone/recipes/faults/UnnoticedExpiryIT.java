package io.cornerstone.recipes.faults;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.faults.Holder.Kind;
import io.cornerstone.recipes.recovery.CapturedLog;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.Capability;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.cluster.WatchedEvents;
import io.cornerstone.testkit.fault.Fault;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What can happen while a holder is kept unaware of its loss. */
@WithCluster(members = 3)
class UnnoticedExpiryIT {
  /** Four renewals are more than a TTL. */
  @Test
  void theHolderStaysUnawareBeyondItsTtl(TestCluster cluster) {
    try (Holder holder = Holder.of(cluster, "", Duration.ofSeconds(9))) {
      CoordinatedHold hold = holder.wants(Kind.LOCK, "long").awaitHold();
      try (Fault paused = cluster.faults().expireUnnoticed("long")) {
        for (int i = 0; i < 4; i++) {
          awaitRenewal(cluster, hold);
        }

        assertThat(hold.isHeld()).isTrue();
        assertThat(holder.interrupted).isNotDone();
      }
      assertThat(holder.interrupted).succeedsWithin(PATIENCE);
    }
  }

  /**
   * Only a renewal raises the remaining time. Behind a proxy, renewals bypass the counted stream.
   */
  private static void awaitRenewal(TestCluster cluster, CoordinatedHold hold) {
    AtomicLong last = new AtomicLong(Long.MAX_VALUE);
    cluster.await(
        "a renewal",
        () -> {
          long remaining = hold.remaining().toNanos();
          return remaining > last.getAndSet(remaining) || !hold.isHeld();
        });
  }

  @Test
  void theHolderMayCauseTheFaultInItsOwnWork(TestCluster cluster) {
    try (Holder holder = Holder.of(cluster);
        Holder rival = Holder.of(cluster)) {
      CoordinatedHold.Work<Exception> work =
          old -> {
            try (Fault paused = cluster.faults().expireUnnoticed("nested")) {
              rival.coordinator.lock("nested").run(PATIENCE, hold -> {});
              assertThat(old.isHeld()).isTrue();
            }
          };

      assertThatThrownBy(() -> holder.coordinator.lock("nested").run(PATIENCE, work))
          .isInstanceOf(HoldLostException.class);
      assertThat(Thread.interrupted()).isFalse();
    }
  }

  @Test
  void newConnectionsTellNothingEither(TestCluster cluster) {
    try (Holder holder = Holder.of(cluster);
        Holder rival = Holder.of(cluster)) {
      CoordinatedHold hold = holder.wants(Kind.LOCK, "moved").awaitHold();
      CompletableFuture<?> read;
      try (Fault paused = cluster.faults().expireUnnoticed("moved")) {
        for (TestMember member : cluster.members()) {
          cluster.faults().stop(member).close();
          cluster.awaitReady();
        }
        read = holder.client().kv().withTimeout(PATIENCE).get(KeyRange.single(hold.key()));
        rival.wants(Kind.LOCK, "moved").awaitHold();

        assertThat(read).isNotDone();
        assertThat(hold.isHeld()).isTrue();
      }
      assertThat(read).succeedsWithin(PATIENCE);
      assertThat(holder.interrupted).succeedsWithin(PATIENCE);
    }
  }

  /** The events are more than the window of a connection, which the renewals share. */
  @Test
  void allEventsArriveAfterwardsInOrder(TestCluster cluster, Client client) {
    try (Holder holder = Holder.of(cluster)) {
      holder.wants(Kind.LOCK, "busy").awaitHold();
      Session session = holder.coordinator.sessions().current().orElseThrow();
      WatchedEvents seen = new WatchedEvents();
      holder.client().watch().prefix("data/").listen(seen).created().join();
      List<Long> written = new ArrayList<>();
      String value = "v".repeat(500_000);
      try (Fault paused = cluster.faults().expireUnnoticed("busy")) {
        for (int i = 0; i < 40; i++) {
          written.add(client.kv().withTimeout(PATIENCE).put("data/a", value).join().revision());
        }
        for (TestMember unused : cluster.members()) { // The calls take turns.
          assertThat(holder.client().leases().keepAliveOnce(session.leaseId()).join().ttl())
              .contains(Holder.LONG_TTL);
        }
        assertThat(seen.events()).isEmpty();
      }
      seen.await(written.getLast());
      assertThat(seen.events()).map(event -> event.modRevision()).isEqualTo(written);
      client.kv().delete("data/a").join();
    }
  }

  @Test
  void aCallOfTheHolderTimesOutWithAnExplanation(TestCluster cluster) {
    try (Holder holder = Holder.of(cluster);
        CapturedLog log = new CapturedLog()) {
      holder.wants(Kind.LOCK, "late").awaitHold();
      try (Fault paused = cluster.faults().expireUnnoticed("late")) {
        assertThatThrownBy(holder.client().kv().withTimeout(Duration.ofMillis(200)).get("a")::join)
            .hasMessageContaining("no answer within");
      }
      assertThat(log.lines("holder of late, which expires unnoticed")).hasSize(1);
    }
  }

  @Test
  void closingTheClientEndsItsCalls(TestCluster cluster, Client client) {
    try (Holder holder = Holder.of(cluster)) {
      holder.wants(Kind.LOCK, "closed").awaitHold();
      try (Fault paused = cluster.faults().expireUnnoticed("closed")) {
        CompletableFuture<?> put =
            holder.client().kv().withTimeout(Holder.LONG_TTL).put("arrived", "");
        cluster.await("the put", () -> client.kv().get("arrived").join().first().isPresent());

        holder.client().close();

        assertThat(put.handle((done, failure) -> "over")).succeedsWithin(PATIENCE);
      }
    }
  }

  @Test
  void theClusterMayBeClosedFirst() {
    TestCluster cluster = TestCluster.start(1);
    try (Holder holder = Holder.of(cluster)) {
      CoordinatedHold hold = holder.wants(Kind.LOCK, "a").awaitHold();
      Fault paused = cluster.faults().expireUnnoticed("a");

      cluster.close();
      paused.close();

      assertThat(hold.isHeld()).isFalse();
      holder.client().close(); // Its coordinator would wait for the cluster.
    } finally {
      cluster.close();
    }
  }

  @Test
  void twoFaultsOfOneClientEndSeparately(TestCluster cluster, Client client) {
    try (Holder one = sharing(client);
        Holder other = sharing(client)) {
      CoordinatedHold first = one.wants(Kind.LOCK, "one").awaitHold();
      CoordinatedHold second = other.wants(Kind.LOCK, "other").awaitHold();
      Fault ofFirst = cluster.faults().expireUnnoticed("one");
      try (Fault ofSecond = cluster.faults().expireUnnoticed("other")) {
        ofFirst.close();
        ofFirst.close();

        assertThat(one.interrupted).succeedsWithin(PATIENCE);
        assertThat(first.isHeld()).isFalse();
        assertThat(second.isHeld()).isTrue();
      }
      assertThat(second.isHeld()).isFalse();
    }
  }

  @Test
  @WithCluster(needs = Capability.TIME)
  void movedTimeTellsNothing(TestCluster cluster) {
    try (Holder holder = Holder.of(cluster)) {
      CoordinatedHold hold = holder.wants(Kind.LOCK, "a").awaitHold();
      try (Fault paused = cluster.faults().expireUnnoticed("a")) {
        cluster.time().advance(Duration.ofDays(1));
        assertThat(hold.isHeld()).isTrue();
      }
    }
  }

  @Test
  void aWaitingRivalOnTheSameClientIsRefused(TestCluster cluster, Client client) {
    try (Holder holder = sharing(client);
        Holder rival = sharing(client)) {
      CoordinatedHold hold = holder.wants(Kind.LOCK, "shared").awaitHold();
      rival.wants(Kind.LOCK, "shared");
      cluster.await(
          "the rival", () -> client.kv().get(KeyRange.prefix("shared/")).join().count() == 2);

      assertThatIllegalStateException()
          .isThrownBy(() -> cluster.faults().expireUnnoticed("shared"))
          .withMessageContaining("give each instance a client of its own");
      assertThat(hold.isHeld()).isTrue();
    }
  }

  @Test
  void aLaterRivalOnTheSameClientIsRefused(TestCluster cluster, Client client) {
    try (Holder holder = sharing(client)) {
      holder.wants(Kind.LOCK, "later").awaitHold();
      try (Fault paused = cluster.faults().expireUnnoticed("later");
          Holder rival = sharing(client)) {
        assertThatThrownBy(rival.wants(Kind.LOCK, "later")::awaitHold)
            .hasMessageContaining("give each instance a client of its own");
        assertThatIllegalStateException().isThrownBy(paused::close);
      }
    }
  }

  /** A candidate and a job try again after a refusal, so no call of the test fails. */
  @ParameterizedTest
  @EnumSource(names = {"LEADERSHIP", "JOB"})
  void aRivalInTheBackgroundFailsTheFault(Kind kind, TestCluster cluster, Client client) {
    String name = "background/" + kind;
    try (Holder holder = sharing(client);
        Holder rival = sharing(client);
        CapturedLog log = new CapturedLog()) {
      holder.wants(kind, name).awaitHold();
      Fault paused = cluster.faults().expireUnnoticed(name);
      rival.wants(kind, name);
      try {
        cluster.await(
            Duration.ofSeconds(10),
            "a warning",
            () -> !log.lines("io.cornerstone.testkit - the holder of " + name).isEmpty());
      } finally {
        assertThatIllegalStateException()
            .isThrownBy(paused::close)
            .withMessageContaining("give each instance a client of its own");
      }
    }
  }

  @Test
  void anUnlockAndTheEndOfTheSessionAreAnswered(TestCluster cluster) throws Exception {
    try (Holder holder = Holder.of(cluster)) {
      CoordinatedHold hold = holder.coordinator.lock("ends").acquire(PATIENCE);
      Session session = holder.coordinator.sessions().current().orElseThrow();
      try (Fault paused = cluster.faults().expireUnnoticed("ends")) {
        assertThat(hold.release()).succeedsWithin(PATIENCE).isEqualTo(ReleaseOutcome.ALREADY_LOST);
        assertThat(session.closeAsync()).succeedsWithin(PATIENCE);
      }
    }
  }

  private static Holder sharing(Client client) {
    return new Holder(
        Coordinator.of(client, CoordinatorOptions.DEFAULT.withSessionTtl(Holder.LONG_TTL)));
  }
}
