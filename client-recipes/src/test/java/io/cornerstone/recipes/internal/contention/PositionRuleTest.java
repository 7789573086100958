package io.cornerstone.recipes.internal.contention;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.contention.PositionRule.Next;
import io.cornerstone.recipes.internal.contention.PositionRule.Watch;
import io.cornerstone.recipes.internal.contention.Predecessors.Read;
import io.cornerstone.recipes.internal.contention.Predecessors.Request;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contender with the number n was created at revision n. The own number is 100. */
class PositionRuleTest {
  private static final int OWN = 100;
  private static final Header READ = new Header(1, 1, OWN, 1);

  private record Permits(Bytes ownPrefix, int permits) implements QueueRule {
    @Override
    public boolean isIdentifiedByValue() {
      return permits > 1;
    }
  }

  private enum Sent {
    FIRST_PAGE,
    NEXT_PAGE,
    COUNT
  }

  private QueueRule queue = new Permits(Bytes.of("lock/"), 1);
  private Predecessors known = new Predecessors(new Request(queue, key(OWN).key(), OWN));

  private static KeyValue key(int number) {
    Bytes name = Bytes.of("lock/" + Integer.toHexString(number));
    return new KeyValue(name, Bytes.EMPTY, number, number, 1, new LeaseId(number));
  }

  private Next start(int permits, int rivals) {
    queue = new Permits(Bytes.of("lock/"), permits);
    known = new Predecessors(new Request(queue, key(OWN).key(), OWN));
    List<KeyValue> page =
        IntStream.range(0, Math.min(8, rivals)).mapToObj(i -> key(rivals - i)).toList();
    known.start(new GetResult(READ, page, rivals > 8, rivals), OWN);
    return PositionRule.afterRead(known);
  }

  /** Tells the kind of a read by the first operation that it adds. */
  private static Sent sent(Read read) {
    List<Op> ops = new ArrayList<>();
    InvocationHandler recorder =
        (txn, method, arguments) -> {
          if (method.isDefault()) {
            return InvocationHandler.invokeDefault(txn, method, arguments);
          }
          if (method.getName().equals("then")) {
            List<?> added =
                arguments[0] instanceof Op[] array ? List.of(array) : (List<?>) arguments[0];
            added.forEach(op -> ops.add((Op) op));
          }
          return txn;
        };
    var _ =
        read.addTo()
            .apply(
                (Txn)
                    Proxy.newProxyInstance(
                        Txn.class.getClassLoader(), new Class<?>[] {Txn.class}, recorder));
    GetOptions options = ((Op.Get) ops.getFirst()).options();
    if (options.countOnly()) {
      return Sent.COUNT;
    }
    return options.maxCreateRevision() == OWN - 1 ? Sent.FIRST_PAGE : Sent.NEXT_PAGE;
  }

  private Next count(Read read, boolean areAllRivals, int rivals) {
    assertThat(sent(read)).isEqualTo(Sent.COUNT);
    read.onAnswer()
        .accept(
            new TxnResult(
                READ,
                areAllRivals,
                Stream.of(1, rivals + 1, 1)
                    .<OpResult>map(keys ->
                        new OpResult.Get(new GetResult(READ, List.of(key(OWN)), false, keys)))
                    .toList()));
    return PositionRule.afterRead(known);
  }

  private Watch watch(boolean isLongWait) {
    return PositionRule.watch(known, isLongWait, kv -> false);
  }

  private Next update(long missed, @Nullable Integer deleted, boolean isSessionAlive) {
    List<WatchEvent> events =
        Optional.ofNullable(deleted).stream()
            .map(PositionRuleTest::key)
            .<WatchEvent>map(kv -> new WatchEvent.Delete(kv.key(), 200, Optional.of(kv), false))
            .toList();
    Update update = new Update(OWN + missed, events, null);
    return watch(false).ranges().contains(queue.rivals())
        ? PositionRule.whenNear(known, known.follow(update), isSessionAlive)
        : PositionRule.whenFar(known, update);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, ADMIT",
    "1, 1, WAIT",
    "1, 30, WAIT",
    "3, 2, ADMIT",
    "3, 3, WAIT",
    "20, 19, ADMIT",
    "20, 20, READ_ON",
    "20, 50, READ_ON"
  })
  void afterTheFirstPage(int permits, int rivals, Next expected) {
    assertThat(start(permits, rivals)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"20, COUNT", "50, NEXT_PAGE"})
  void aSemaphoreCountsUnlessItHasManyWaiters(int rivals, Sent expected) {
    start(20, rivals);
    assertThat(sent(known.nextRead())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // rivals, missed revisions, deleted key, session alive
    "1, 0, , true, STAY",
    "1, 0, 1, true, ADMIT",
    "1, 0, 1, false, START_OVER",
    "1, 1, 1, true, START_OVER",
    "2, 0, 1, true, STAY",
    "2, 0, 100, true, START_OVER",
    "30, 0, , true, STAY",
    "30, 1, , true, START_OVER_SOON",
    "30, 50, , true, START_OVER",
    "30, 0, 29, true, MOVE_UP"
  })
  void aWaiterForALock(int rivals, int missed, Integer deleted, boolean isAlive, Next expected) {
    start(1, rivals);
    assertThat(update(missed, deleted, isAlive)).isEqualTo(expected);
    assertThat(sent(known.startOver())).isEqualTo(Sent.FIRST_PAGE);
  }

  @ParameterizedTest
  @CsvSource({"0, 1, ADMIT", "0, 101, STAY", "0, 100, START_OVER", "1, 1, START_OVER"})
  void aWaiterThatCounts(int missed, int deleted, Next expected) {
    start(20, 20);
    assertThat(count(known.nextRead(), true, 20)).isEqualTo(Next.WAIT);
    assertThat(watch(false)).isEqualTo(new Watch(List.of(queue.rivals()), false, true));
    assertThat(update(missed, deleted, true)).isEqualTo(expected);
    assertThat(sent(known.startOver())).isEqualTo(Sent.COUNT);
  }

  @Test
  void aCountThatMeetsOtherDataGivesWayToPages() {
    start(20, 20);
    assertThat(count(known.nextRead(), false, 20)).isEqualTo(Next.READ_ON);
    assertThat(sent(known.nextRead())).isEqualTo(Sent.NEXT_PAGE);

    start(20, 20);
    count(known.nextRead(), true, 20);
    assertThat(count(known.startOver(), false, 20)).isEqualTo(Next.READ_ON);
    assertThat(sent(known.nextRead())).isEqualTo(Sent.FIRST_PAGE);
  }

  @Test
  void aLongWaitForALockWatchesThePutsOfOneKey() {
    start(1, 3);
    assertThat(watch(false)).isEqualTo(new Watch(List.of(queue.rivals()), false, false));
    assertThat(watch(true))
        .isEqualTo(new Watch(List.of(KeyRange.single(key(2).key())), true, false));
  }
}
