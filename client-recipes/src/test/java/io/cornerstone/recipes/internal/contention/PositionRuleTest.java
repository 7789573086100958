package io.cornerstone.recipes.internal.contention;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.recipes.internal.contention.KeptWatches.Update;
import io.cornerstone.recipes.internal.contention.PositionRule.Next;
import io.cornerstone.recipes.internal.contention.PositionRule.Watch;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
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

  private QueueRule queue = new Permits(Bytes.of("lock/"), 1);
  private PositionRule rule = new PositionRule(queue, key(OWN).key(), OWN);

  private static KeyValue key(int number) {
    Bytes name = Bytes.of("lock/" + Integer.toHexString(number));
    return new KeyValue(name, Bytes.EMPTY, number, number, 1, new LeaseId(number));
  }

  private Next start(int permits, int rivals) {
    queue = new Permits(Bytes.of("lock/"), permits);
    rule = new PositionRule(queue, key(OWN).key(), OWN);
    List<KeyValue> page =
        IntStream.range(0, Math.min(8, rivals)).mapToObj(i -> key(rivals - i)).toList();
    return rule.start(new GetResult(READ, page, rivals > 8, rivals), OWN);
  }

  private Next count(boolean areAllRivals, int rivals) {
    return rule.onCount(
        new TxnResult(
            READ,
            areAllRivals,
            Stream.of(1, rivals + 1, 1)
                .<OpResult>map(
                    keys -> new OpResult.Get(new GetResult(READ, List.of(key(OWN)), false, keys)))
                .toList()));
  }

  private Watch watch(boolean isLongWait) {
    return rule.watch(isLongWait, kv -> false);
  }

  private Next update(long missed, @Nullable Integer deleted, boolean isSessionAlive) {
    List<WatchEvent> events =
        Optional.ofNullable(deleted).stream()
            .map(PositionRuleTest::key)
            .<WatchEvent>map(kv -> new WatchEvent.Delete(kv.key(), 200, Optional.of(kv), false))
            .toList();
    Update update = new Update(OWN + missed, events, null);
    return rule.onUpdate(watch(false).ranges().get(0), update, isSessionAlive);
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0, ADMIT",
    "1, 1, WAIT",
    "1, 30, WAIT",
    "3, 2, ADMIT",
    "3, 3, WAIT",
    "20, 19, ADMIT",
    "20, 20, READ_COUNT",
    "20, 50, READ_NEXT_PAGE"
  })
  void afterTheFirstPage(int permits, int rivals, Next expected) {
    assertThat(start(permits, rivals)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    // rivals, missed revisions, deleted key, session alive
    "1, 0, , true, STAY",
    "1, 0, 1, true, ADMIT",
    "1, 0, 1, false, READ_FIRST_PAGE",
    "1, 1, 1, true, READ_FIRST_PAGE",
    "2, 0, 1, true, STAY",
    "2, 0, 100, true, READ_FIRST_PAGE",
    "30, 0, , true, STAY",
    "30, 1, , true, START_OVER_SOON",
    "30, 50, , true, READ_FIRST_PAGE",
    "30, 0, 29, true, MOVE_UP"
  })
  void aWaiterForALock(int rivals, int missed, Integer deleted, boolean isAlive, Next expected) {
    start(1, rivals);
    assertThat(update(missed, deleted, isAlive)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"0, 1, ADMIT", "0, 101, STAY", "0, 100, READ_COUNT", "1, 1, READ_COUNT"})
  void aWaiterThatCounts(int missed, int deleted, Next expected) {
    start(20, 20);
    assertThat(count(true, 20)).isEqualTo(Next.WAIT);
    assertThat(watch(false)).isEqualTo(new Watch(List.of(queue.rivals()), false, true));
    assertThat(update(missed, deleted, true)).isEqualTo(expected);
  }

  @Test
  void aCountThatMeetsOtherDataGivesWayToPages() {
    start(20, 20);
    assertThat(count(false, 20)).isEqualTo(Next.READ_NEXT_PAGE);

    start(20, 20);
    count(true, 20);
    assertThat(count(false, 20)).isEqualTo(Next.READ_FIRST_PAGE);
  }

  @Test
  void aLongWaitForALockWatchesThePutsOfOneKey() {
    start(1, 3);
    assertThat(watch(false)).isEqualTo(new Watch(List.of(queue.rivals()), false, false));
    assertThat(watch(true))
        .isEqualTo(new Watch(List.of(KeyRange.single(key(2).key())), true, false));
  }
}
