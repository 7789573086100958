package io.cornerstone.recipes.sync;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.TappedClient;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestClusterConfig;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Barriers, latches and shared numbers on a real cluster. */
@WithCluster
class SyncIT {
  private static final Duration TTL = Duration.ofSeconds(60);

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(30, SECONDS);
  }

  private static long keys(Client client, String prefix) {
    return client.kv().get(KeyRange.prefix(prefix)).join().count();
  }

  @Test
  void aBarrierHoldsAllUntilItIsLowered(Client client) throws Exception {
    Barrier barrier = new Barrier(client, "gate");
    get(barrier.await());
    get(barrier.raise());
    get(client.kv().put("gate2", "a neighbour"));
    List<CompletableFuture<Void>> waiting = Stream.generate(barrier::await).limit(3).toList();
    assertThatThrownBy(() -> get(barrier.await().orTimeout(50, TimeUnit.MILLISECONDS)))
        .hasCauseInstanceOf(TimeoutException.class);
    assertThat(waiting).noneMatch(CompletableFuture::isDone);

    get(barrier.lower());

    for (CompletableFuture<Void> waiter : waiting) {
      get(waiter);
    }
  }

  @Test
  void aBarrierOfASessionEndsWithIt(Client client) throws Exception {
    Barrier barrier = new Barrier(client, "owned");
    Session session = Session.open(client, TTL).join();
    get(barrier.raise(session));
    CompletableFuture<Void> waiting = barrier.await();

    session.close();

    get(waiting);
  }

  @ParameterizedTest
  @ValueSource(ints = {128, 5})
  void rivalsOnOneCounterGetEachNumberOnce(int maxTxnOps) {
    try (TestCluster cluster =
        TestCluster.start(
            TestClusterConfig.DEFAULT.withMembers(1).withFlags("--max-txn-ops=" + maxTxnOps))) {
      Client client = cluster.newClient();
      List<Counter> rivals = Stream.generate(() -> new Counter(client, "busy")).limit(4).toList();
      List<Long> numbers = new ArrayList<>();

      for (int round = 0; round < 5; round++) {
        rivals.stream().map(Counter::increment).toList().forEach(call -> numbers.add(call.join()));
      }

      assertThat(numbers)
          .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 20).boxed().toList());
    }
  }

  @Test
  void aValueThatIsNoNumberIsReportedWithItsKey(Client client) throws Exception {
    get(client.kv().put("visits", "many"));
    Counter counter = new Counter(client, "visits");
    CountDown latch = new CountDown(client, "visits");

    for (CompletableFuture<Long> call :
        List.of(counter.get(), counter.increment(), latch.countDown())) {
      assertThatThrownBy(() -> get(call))
          .cause()
          .isInstanceOf(NumberFormatException.class)
          .hasMessage("the value of visits is not a number of 64 bits");
    }
  }

  @Test
  void aDoubleBarrierStartsAndEndsTogetherRoundAfterRound(Client client) throws Exception {
    try (Session session = Session.open(client, TTL).join()) {
      List<DoubleBarrier> members =
          Stream.generate(() -> new DoubleBarrier(session, "step", 3)).limit(3).toList();
      for (int round = 0; round < 3; round++) {
        CompletableFuture<Void> first = members.get(0).enter();
        await(() -> keys(client, "step/") == 1);
        assertThatThrownBy(members.get(0)::enter).isInstanceOf(IllegalStateException.class);
        CompletableFuture<Void> late = members.get(1).enter();
        await(() -> keys(client, "step/") == 2);
        assertThatThrownBy(() -> get(late.orTimeout(50, TimeUnit.MILLISECONDS)))
            .hasCauseInstanceOf(TimeoutException.class);
        await(() -> keys(client, "step/") == 1);
        CompletableFuture<Void> second = members.get(1).enter();
        await(() -> keys(client, "step/") == 2);
        assertThat(second).isNotDone();
        get(members.get(2).enter());
        get(first);
        get(second);

        CompletableFuture<Void> left = members.get(0).leave();
        CompletableFuture<Void> leftToo = members.get(1).leave();
        assertThat(left).isNotDone();
        get(members.get(2).leave());
        get(left);
        get(leftToo);
      }
      assertThat(keys(client, "step/")).isZero();
    }
  }

  @Test
  void aMemberThatDiesDoesNotHoldTheOthersBack(Client client) throws Exception {
    Session dying = Session.open(client, TTL).join();
    try (Session living = Session.open(client, TTL).join()) {
      DoubleBarrier survivor = new DoubleBarrier(living, "mortal", 2);
      CompletableFuture<Void> entered = survivor.enter();
      get(new DoubleBarrier(dying, "mortal", 2).enter());
      get(entered);
      CompletableFuture<Void> left = survivor.leave();
      assertThat(left).isNotDone();

      dying.close();

      get(left);
    }
  }

  @Test
  void aCounterLosesNothingUnderContention(Client client) throws Exception {
    List<CompletableFuture<Long>> changes = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      changes.add(new Counter(client, "counter").increment());
    }
    List<Long> seen = new ArrayList<>();
    for (CompletableFuture<Long> change : changes) {
      seen.add(get(change));
    }
    assertThat(seen)
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1, 50).boxed().toList());
    Counter counter = new Counter(client, "counter");
    get(counter.set(Long.MAX_VALUE));
    assertThatThrownBy(() -> get(counter.increment()))
        .hasCauseInstanceOf(ArithmeticException.class);
    assertThat(get(counter.get())).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aSharedValueIsChangedByAFunction(Client client) throws Exception {
    SharedValue<String> value = new SharedValue<>(client, "value", Codec.UTF8);
    assertThat(get(value.get())).isEmpty();
    assertThat(get(value.update(old -> old.orElse("a") + "b"))).isEqualTo("ab");
    get(value.set("x"));
    assertThat(get(value.update(old -> old.orElse("a") + "y"))).isEqualTo("xy");
    get(value.clear());
    assertThat(get(value.get())).isEmpty();
  }

  @Test
  void generatorsNeverHandOutANumberTwice(Client client) throws Exception {
    IdGenerator one = new IdGenerator(client, "ids", 7);
    IdGenerator two = new IdGenerator(client, "ids", 5);
    List<CompletableFuture<Long>> drawn = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      drawn.add(one.next());
      drawn.add(two.next());
    }
    List<Long> ids = new ArrayList<>();
    for (CompletableFuture<Long> id : drawn) {
      ids.add(get(id));
    }
    assertThat(ids).doesNotHaveDuplicates().allMatch(id -> id > 0);
    assertThat(get(new Counter(client, "ids").get())).isLessThanOrEqualTo(42 + 40);
  }

  @Test
  void aLatchWaitsForItsEvents(Client client) throws Exception {
    CountDown latch = new CountDown(client, "latch");
    CompletableFuture<Void> waiting = latch.await();
    assertThatThrownBy(() -> get(latch.countDown()))
        .hasCauseInstanceOf(IllegalStateException.class);
    assertThat(get(latch.start(2))).isEqualTo(2);
    assertThat(get(latch.countDown())).isEqualTo(1);
    assertThat(get(latch.start(5))).as("the first start counts").isEqualTo(1);
    assertThat(waiting).isNotDone();
    assertThat(get(latch.countDown())).isZero();
    assertThat(get(latch.countDown())).isZero();
    get(waiting);
    get(latch.remove());
    assertThat(keys(client, "latch")).isZero();
  }

  @Test
  void lowersTheBarrierForAllEvenIfItIsRaisedAgainAtOnce(Client client) throws Exception {
    TappedClient tapped = new TappedClient(client);
    Barrier barrier = new Barrier(client, "again");
    get(barrier.raise());
    tapped.beforeNextAnswer(
        "get",
        () -> {
          barrier.lower().join();
          barrier.raise().join();
        });

    get(new Barrier(tapped.client(), "again").await());
  }

  @Test
  void countsAMemberOnceThatGaveUpAnEarlierEntry(Client client) throws Exception {
    TappedClient tapped = new TappedClient(client);
    try (Session session = Session.open(tapped.client(), TTL).join()) {
      DoubleBarrier member = new DoubleBarrier(session, "retaken", 2);
      CompletableFuture<Void> answer = tapped.holdNextAnswer("commit");
      member.enter().cancel(true);
      await(() -> keys(client, "retaken/") == 1);
      CompletableFuture<Void> entered = member.enter();

      answer.complete(null);

      // The first entry, its deletion and the second entry.
      await(() -> Collections.frequency(tapped.calls, "commit") == 3);
      await(() -> keys(client, "retaken/") == 1);
      assertThat(entered).isNotDone();
      get(new DoubleBarrier(session, "retaken", 2).enter());
      get(entered);
    }
  }

  @Test
  void aMemberCanEnterAgainAsSoonAsItsEntryHasFailed(Client client) throws Exception {
    try (Session session = Session.open(client, TTL).join()) {
      DoubleBarrier member = new DoubleBarrier(session, "repeated", 2);
      CompletableFuture<Void> first = member.enter();
      CompletableFuture<Void> second = first.exceptionallyCompose(failure -> member.enter());

      first.cancel(true);

      get(new DoubleBarrier(session, "repeated", 2).enter());
      get(second);
    }
  }

  @Test
  void endsARoundForAMemberThatSeesOnlyTheNextOne(Client client) throws Exception {
    TappedClient tapped = new TappedClient(client);
    try (Session session = Session.open(tapped.client(), TTL).join();
        Session untapped = Session.open(client, TTL).join()) {
      DoubleBarrier slow = new DoubleBarrier(session, "rounds", 2);
      DoubleBarrier fast = new DoubleBarrier(untapped, "rounds", 2);
      CompletableFuture<Void> entered = slow.enter();
      get(fast.enter());
      get(entered);

      CompletableFuture<Void> look = tapped.holdNext("get");
      CompletableFuture<Void> left = slow.leave();
      await(() -> keys(client, "rounds/") == 2); // The other member and the mark.
      get(fast.leave());
      CompletableFuture<Void> next = fast.enter();
      await(() -> keys(client, "rounds/") == 1);
      look.complete(null);

      get(left);
      get(slow.enter());
      get(next);
    }
  }

  @Test
  void takesTheEntryBackIfAMemberLeavesEarly(Client client) throws Exception {
    try (Session session = Session.open(client, TTL).join()) {
      DoubleBarrier member = new DoubleBarrier(session, "early", 2);
      CompletableFuture<Void> entered = member.enter();

      get(member.leave());

      assertThatThrownBy(() -> get(entered)).isInstanceOf(CancellationException.class);
      await(() -> keys(client, "early/") == 0);
    }
  }

  @Test
  void numbersGrowInTheOrderOfTheCalls(Client client) throws Exception {
    IdGenerator generator = new IdGenerator(client, "ordered", 3);
    List<CompletableFuture<Long>> drawn = Stream.generate(generator::next).limit(8).toList();
    for (int i = 0; i < drawn.size(); i++) {
      assertThat(get(drawn.get(i))).isEqualTo(i + 1);
    }
  }

  @Test
  void stopsReservingNumbersInAFullStore(Client client) {
    TappedClient tapped = new TappedClient(client);
    EtcdException full =
        new IndeterminateException(
            StatusCode.RESOURCE_EXHAUSTED, EtcdError.NO_SPACE, EtcdError.NO_SPACE.message());
    tapped.failNext("commit", full);

    assertThatThrownBy(() -> get(new IdGenerator(tapped.client(), "full", 3).next()))
        .hasCause(full);
  }

  private static void await(BooleanSupplier condition) {
    Eventually.holds(condition);
  }
}
