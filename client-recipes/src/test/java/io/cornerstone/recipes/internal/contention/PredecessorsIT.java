package io.cornerstone.recipes.internal.contention;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.testkit.junit.WithCluster;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The decision of a contender whose first page has no leases, as on etcd 3.7. */
@WithCluster
class PredecessorsIT {
  private record Rule(Bytes ownPrefix, int permits) implements QueueRule {}

  private Client client;
  private LeaseId lease;
  private int requests;
  private int firstPageKeys;
  private long valueBytes;

  @BeforeEach
  void grant(Client client) {
    this.client = client;
    lease = client.leases().grant(Duration.ofMinutes(5)).join().id();
  }

  @Test
  void aContenderIsReadInFullAndBlocks() {
    IntStream.range(0, 8).forEach(this::contend);
    Bytes second = contend(8);
    contend(9);

    Predecessors rivals = decide(firstPage(1));

    assertThat(rivals.areFewEnough()).isFalse();
    assertThat(watched(rivals)).containsExactly(KeyRange.single(second));
    assertThat(requests).isEqualTo(1);
  }

  @Test
  void aFewContendersAreAllReadAtOnce() {
    IntStream.range(0, 3).forEach(this::contend);

    Predecessors rivals = decide(firstPage(1));

    assertThat(rivals.areAllKnown()).isTrue();
    assertThat(watched(rivals)).containsExactly(rivals.request().queue().rivals());
    assertThat(requests).isEqualTo(1);
  }

  @Test
  void aKeyThatWasDeletedOrCreatedAgainIsNoRival() {
    Bytes gone = contend(0);
    Bytes again = contend(1);
    Predecessors rivals = firstPage(1);
    client.kv().delete(gone).join();
    client.kv().delete(again).join();
    contend(1);

    assertThat(decide(rivals).areFewEnough()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aCheckThatFindsMoreRivalsThanNeededForgetsNone(int permits) {
    List<Bytes> keys = IntStream.range(0, 7).mapToObj(this::contend).toList();
    Predecessors rivals = firstPage(permits);
    keys.subList(5, 7).forEach(key -> client.kv().delete(key).join());
    decide(rivals);

    keys.subList(permits, 5).forEach(rivals.list()::remove);

    assertThat(rivals.areFewEnough()).isFalse();
    assertThat(rivals.list().holder().map(KeyValue::key)).contains(keys.get(0));
  }

  @Test
  void keysInDoubtAreNotReadIfThereIsRoomForThem() {
    contend(0);
    contend(1);

    assertThat(decide(firstPage(3)).areFewEnough()).isTrue();
    assertThat(requests).isZero();
    assertThat(decide(firstPage(2)).areFewEnough()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1000})
  void dataWithNamesOfLeasesDoesNotBlockAndIsNotTransferred(int keys) {
    for (int from = 0; from < keys; from += 100) {
      List<Op> puts =
          IntStream.range(from, from + 100).mapToObj(i -> Op.put("a/" + i, "data")).toList();
      client.txn().then(puts).commit().join();
    }

    assertThat(decide(firstPage(1)).areFewEnough()).isTrue();
    assertThat(requests).isLessThanOrEqualTo(2);
    assertThat(valueBytes).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 100})
  void oneSmallPageAdmitsWhateverNumberOfPermitsIsInUse(int inUse) {
    PutOptions attached = PutOptions.DEFAULT.withLease(lease);
    List<Op> puts =
        IntStream.range(0, inUse)
            .mapToObj(i -> Op.put("a/" + lease.hex() + "-" + i, "", attached))
            .toList();
    puts.stream()
        .map(put -> client.txn().then(put).commit())
        .toList()
        .forEach(written -> written.join());

    assertThat(decide(firstPage(inUse + 1)).areFewEnough()).isTrue();
    assertThat(requests).isZero();
    assertThat(firstPageKeys).isEqualTo(8);
  }

  private static List<KeyRange> watched(Predecessors rivals) {
    return PositionRule.watch(rivals, false, _ -> false).ranges();
  }

  private Bytes contend(int number) {
    Bytes key = Bytes.of("a/" + lease.hex() + "-" + number);
    client.kv().put(key, Bytes.EMPTY, PutOptions.DEFAULT.withLease(lease)).join();
    return key;
  }

  private Predecessors firstPage(int permits) {
    Rule rule = new Rule(Bytes.of("a/"), permits);
    Predecessors rivals = new Predecessors(new Predecessors.Request(rule, Bytes.of("own"), 0));
    GetResult page = client.txn().then(PredecessorScan.newest(rule)).commit().join().get(0);
    firstPageKeys = page.kvs().size();
    rivals.start(withoutLeases(page), page.revision());
    return rivals;
  }

  private void countValues(TxnResult seen) {
    for (int i = 0; i < seen.results().size(); i++) {
      if (seen.results().get(i) instanceof OpResult.Get) {
        seen.get(i).kvs().forEach(kv -> valueBytes += kv.value().size());
      } else {
        countValues(seen.nested(i));
      }
    }
  }

  private Predecessors decide(Predecessors rivals) {
    while (!rivals.isDecided()) {
      Txn ownKey = client.txn().then(Op.get("own")).otherwise(Op.get("own"));
      Predecessors.Read read = rivals.nextRead();
      TxnResult seen = read.addTo().apply(ownKey).commit().join();
      requests++;
      countValues(seen);
      read.onAnswer().accept(seen);
    }
    return rivals;
  }

  /** The same page, as a keys-only read of etcd 3.7 returns it. */
  private static GetResult withoutLeases(GetResult page) {
    List<KeyValue> keys =
        page.kvs().stream()
            .map(kv ->
                new KeyValue(
                    kv.key(),
                    kv.value(),
                    kv.createRevision(),
                    kv.modRevision(),
                    kv.version(),
                    LeaseId.NONE))
            .toList();
    return new GetResult(page.header(), keys, page.more(), page.count());
  }
}
