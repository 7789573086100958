package io.cornerstone.recipes.faults;

import static io.cornerstone.testkit.cluster.TestCluster.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.CoordinatedHold;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.faults.Holder.Kind;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.fault.Fault;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The faults that end a hold by its name, on any backend. */
abstract class ExpiryContract {
  @ParameterizedTest
  @EnumSource
  void theHolderIsToldAndItsRivalTakesOver(Kind kind, TestCluster cluster) {
    String name = "told/" + kind;
    try (Holder first = Holder.of(cluster, "shop/", Holder.LONG_TTL);
        Holder second = Holder.of(cluster, "shop/", Holder.LONG_TTL)) {
      CoordinatedHold old = first.wants(kind, name).awaitHold();
      second.wants(kind, name);

      cluster.faults().expire(name);

      assertThat(old.isHeld()).isFalse();
      assertThat(first.interrupted).succeedsWithin(PATIENCE);
      first.close(); // It could win the name again.
      assertThat(second.awaitHold().fencingToken()).isGreaterThan(old.fencingToken());
      assertThat(second.awaitHold().isHeld()).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void anUnawareHolderLearnsAtTheEnd(Kind kind, TestCluster cluster) throws Exception {
    String name = "unaware/" + kind;
    try (Holder first = Holder.of(cluster, "shop-", Holder.LONG_TTL);
        Holder second = Holder.of(cluster, "shop-", Holder.LONG_TTL)) {
      CoordinatedHold old = first.wants(kind, name).awaitHold();
      AtomicInteger told = new AtomicInteger();
      var _ = old.onLost(cause -> told.incrementAndGet());

      try (Fault paused = cluster.faults().expireUnnoticed(name)) {
        second.wants(kind, name).awaitHold().write(Op.put("by", "second"));
        assertThat(old.isHeld()).isTrue();
        assertThat(first.interrupted).isNotDone();
        assertThat(told).hasValue(0);
      }

      assertThat(old.isHeld()).isFalse();
      assertThat(first.interrupted).succeedsWithin(PATIENCE);
      assertThatThrownBy(() -> old.write(Op.put("by", "first")))
          .isInstanceOf(HoldLostException.class);
      first.close();
      assertThat(told).hasValueLessThanOrEqualTo(1); // The release may remove the listener first.
      second.awaitHold().write(Op.put("by", "second again"));
    }
  }

  @Test
  void aNameWithoutAHolderFailsWithTheNamesThatAreHeld(TestCluster cluster) {
    try (Holder lock = Holder.of(cluster, "shop/", Holder.LONG_TTL);
        Holder job = Holder.of(cluster)) {
      lock.wants(Kind.LOCK, "locks/report").awaitHold();
      job.wants(Kind.JOB, "invoices").awaitHold();

      assertThatIllegalStateException()
          .isThrownBy(() -> cluster.faults().expire("report"))
          .withMessage("report has no holder; these names are held: invoices, locks/report");
      assertThat(lock.awaitHold().isHeld()).isTrue();
    }
  }

  @Test
  void aLeaderGetsTimeToStopAndNoMoreThanItNeeds(TestCluster cluster) throws Exception {
    List<String> calls = new CopyOnWriteArrayList<>();
    LeaderTask.Listener consumer =
        new LeaderTask.Listener() {
          @Override
          public void onElected(CoordinatedHold hold) {
            calls.add("started");
          }

          @Override
          public void onRevoked(CoordinatedHold hold) throws InterruptedException {
            Thread.sleep(100); // The time that a consumer needs to stop.
            calls.add("stopped");
          }
        };
    CoordinatorOptions options =
        CoordinatorOptions.DEFAULT
            .withSessionTtl(Holder.LONG_TTL)
            .withStopMargin(PATIENCE.multipliedBy(4));
    try (Coordinator anna = Coordinator.of(cluster.newClient(), options);
        Coordinator bert = Coordinator.of(cluster.newClient())) {
      anna.lead("slow", consumer).awaitLeadership(PATIENCE);
      LeaderTask next = bert.lead("slow", consumer);
      cluster.awaitCandidates("slow", 2);

      assertThat(CompletableFuture.runAsync(() -> cluster.faults().expire("slow")))
          .succeedsWithin(PATIENCE);

      next.awaitLeadership(PATIENCE);
      assertThat(calls).containsExactly("started", "stopped", "started");
    }
  }
}
