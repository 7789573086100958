package io.cornerstone.testkit.history.client;

import static io.cornerstone.testkit.history.Verdicts.assertExplained;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteOptions;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.testkit.history.Call;
import io.cornerstone.testkit.history.Outcome;
import io.cornerstone.testkit.history.Verdict;
import io.cornerstone.testkit.history.Verdicts;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Random histories of a store in memory. */
class KvModelTest {
  private static final int HISTORIES = 3_000;
  private static final int OPERATIONS = 40;

  private static Verdict check(List<Call<Op>> calls) {
    return Verdicts.of(new KvModel(), calls);
  }

  private static Op operation(SplittableRandom random) {
    String key = "k" + random.nextInt(4);
    String value = "v" + random.nextInt(3);
    KeyRange range = random.nextInt(4) == 0 ? KeyRange.prefix("k") : KeyRange.single(key);
    boolean isShown = random.nextBoolean();
    PutOptions put = isShown ? PutOptions.DEFAULT.withPrevKv() : PutOptions.DEFAULT;
    DeleteOptions delete = isShown ? DeleteOptions.DEFAULT.withPrevKv() : DeleteOptions.DEFAULT;
    return switch (random.nextInt(9)) {
      case 0, 1, 2 -> Op.get(range);
      case 3, 4, 5 -> Op.put(key, value, put);
      case 6 -> Op.delete(range, delete);
      case 7 ->
          Op.when(Compare.value(key, Relation.EQUAL, value))
              .then(Op.put(key, "new"), Op.put("other", value, put), Op.get(range))
              .otherwise(Op.get(key));
      default ->
          Op.when(Compare.version(key, Relation.EQUAL, random.nextInt(3)))
              .then(Op.delete(range, delete))
              .otherwise(Op.get(range), Op.put(key, value));
    };
  }

  /** Operations overlap, and some have an unknown outcome and take effect late or never. */
  @Test
  void correctHistoriesAreExplained() {
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + HISTORIES; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      SmallStore store = new SmallStore();
      List<Call<Op>> calls = new ArrayList<>();
      List<Op> late = new ArrayList<>();
      for (int i = 0; i < OPERATIONS; i++) {
        Op operation = operation(random);
        long begin = 10L * i - random.nextInt(30);
        if (random.nextInt(8) == 0) {
          calls.add(new Call<>("p", operation, begin, Long.MAX_VALUE, Outcome.UNKNOWN));
          late.add(operation);
        } else {
          Outcome outcome = Outcome.returned(store.run(operation));
          calls.add(new Call<>("p", operation, begin, 10L * i + random.nextInt(30), outcome));
        }
        if (!late.isEmpty() && random.nextInt(5) == 0) {
          store.run(late.remove(random.nextInt(late.size())));
        }
      }
      assertExplained(check(calls));
    }
  }

  private static void addUnknown(List<Call<Op>> calls, Op operation) {
    long begin = 10L * calls.size();
    calls.add(new Call<>("p", operation, begin, Long.MAX_VALUE, Outcome.UNKNOWN));
  }

  /** The lease of a write expires before any call has seen the write. */
  @Test
  void aWriteOfUnknownOutcomeMayVanishWithItsLease() {
    SmallStore store = new SmallStore();
    List<Call<Op>> calls = new ArrayList<>();
    Op leased = Op.put("k", "2", PutOptions.DEFAULT.withLease(new LeaseId(7)));
    Op permanent = Op.put("k", "2");
    add(calls, Op.put("k", "1"), store);
    addUnknown(calls, leased);
    addUnknown(calls, permanent);
    store.run(permanent);
    add(calls, Op.get("k"), store);
    store.run(leased);
    store.run(Op.delete("k"));
    add(calls, Op.get("k"), store);
    assertExplained(check(calls));
  }

  @Test
  void aWriteOfUnknownOutcomeMayKeepALaterValue() {
    SmallStore store = new SmallStore();
    List<Call<Op>> calls = new ArrayList<>();
    add(calls, Op.put("k", "1"), store);
    addUnknown(calls, Op.put("k", "", PutOptions.DEFAULT.withIgnoreValue()));
    addUnknown(calls, Op.put("k", "2"));
    store.run(Op.put("k", "2"));
    add(calls, Op.get("k"), store);
    add(calls, Op.put("k", "3"), store);
    store.run(Op.put("k", "3")); // The put that keeps the value.
    add(calls, Op.get("k"), store);
    assertExplained(check(calls));
  }

  private enum Fault {
    /** A put is acknowledged and not applied. */
    LOST_WRITE,
    /** A get returns an old state with its revision. */
    STALE_READ,
    /** A get returns an old state with the present revision. */
    STALE_CONTENT,
    /** A put is applied twice. */
    DOUBLE_WRITE
  }

  @Test
  void aLostWriteIsFound() {
    assertFound(Fault.LOST_WRITE);
  }

  @Test
  void aStaleReadIsFound() {
    assertFound(Fault.STALE_READ);
  }

  @Test
  void staleContentIsFound() {
    assertFound(Fault.STALE_CONTENT);
  }

  @Test
  void aWriteThatIsAppliedTwiceIsFound() {
    assertFound(Fault.DOUBLE_WRITE);
  }

  private static void assertFound(Fault fault) {
    final long firstSeed = Long.getLong("cornerstone.seed", 0);
    for (long seed = firstSeed; seed < firstSeed + HISTORIES / 10; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      SmallStore store = new SmallStore();
      List<Call<Op>> calls = new ArrayList<>();
      int wrong = random.nextInt(OPERATIONS);
      for (int i = 0; i < OPERATIONS; i++) {
        if (i == wrong) {
          addFault(calls, store, fault);
        }
        add(calls, operation(random), store);
      }
      add(calls, Op.put("last", "v"), store);
      assertThat(check(calls)).as("seed %s", seed).isInstanceOf(Verdict.Unexplained.class);
    }
  }

  private static void addFault(List<Call<Op>> calls, SmallStore store, Fault fault) {
    add(calls, Op.put("wrong", "1"), store);
    SmallStore old = store.copy();
    Op put = Op.put("wrong", "2");
    switch (fault) {
      case LOST_WRITE -> add(calls, put, store.copy());
      case STALE_READ -> {
        add(calls, put, store);
        add(calls, Op.get("wrong"), old);
      }
      case STALE_CONTENT -> {
        add(calls, put, store);
        old.run(Op.put("unrelated", ""));
        add(calls, Op.get("wrong"), old);
      }
      case DOUBLE_WRITE -> {
        add(calls, put, store);
        store.run(put);
        add(calls, Op.get("wrong"), store);
      }
    }
  }

  /** One operation after the other. */
  private static void add(List<Call<Op>> calls, Op operation, SmallStore store) {
    long begin = 10L * calls.size();
    Outcome outcome = Outcome.returned(store.run(operation));
    calls.add(new Call<>("p", operation, begin, begin + 5, outcome));
  }
}
