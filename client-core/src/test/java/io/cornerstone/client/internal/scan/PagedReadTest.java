package io.cornerstone.client.internal.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.FakeKv;
import io.cornerstone.client.fake.Steps;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What happens between two pages. Integration tests compare the results with a server's. */
class PagedReadTest implements PagedRead.Source {
  private static final int KEYS = 40;
  private static final long BUDGET_BYTES = 6000; // For one result, but not for two.
  private static final long REVISION = KEYS + 1;
  private static final EtcdException COMPACTED =
      new CompactedException(StatusCode.OUT_OF_RANGE, REVISION, "compacted");

  private final Steps steps = new Steps();
  private final FakeKv kv = new FakeKv(steps);
  private final ClientFuture<GetResult> result = new ClientFuture<>(steps);
  private final List<GetOptions> pages = new ArrayList<>();
  private final JoinBudget budget = new JoinBudget(BUDGET_BYTES);
  private final List<Runnable> paused = new ArrayList<>();
  private Object history = "first";

  @BeforeEach
  void fill() {
    for (int i = 0; i < KEYS; i++) {
      kv.write("k" + (10 + i), "v");
    }
  }

  @Test
  void laterWritesAreNotSeen() {
    start(GetOptions.DEFAULT);
    kv.remove("k49");
    GetResult found = finish();
    assertThat(found.kvs()).hasSize(KEYS);
    assertThat(found.revision()).isEqualTo(REVISION);
  }

  @Test
  void startsAgainAfterACompaction() {
    start(GetOptions.DEFAULT);
    kv.remove("k10");
    kv.failNext(COMPACTED);
    GetResult found = finish();
    assertThat(found.kvs()).hasSize(KEYS - 1);
    assertThat(found.revision()).isEqualTo(REVISION + 1);
  }

  @Test
  void aTimeoutNamesThePagesAndTheRestarts() {
    start(GetOptions.DEFAULT);
    kv.failNext(COMPACTED);
    kv.failNext(new EtcdException(StatusCode.DEADLINE_EXCEEDED, null, "no answer within 4 ms"));
    assertThatThrownBy(this::finish)
        .cause()
        .hasMessageContainingAll("too large for one response", "restore: 1", "within 4 ms");
  }

  @Test
  void failsIfTheRevisionOfTheCallerIsCompacted() {
    start(GetOptions.DEFAULT.withRevision(REVISION));
    kv.failNext(COMPACTED);
    assertThatThrownBy(this::finish).cause().isSameAs(COMPACTED);
  }

  @Test
  void doesNotMixTwoHistories() {
    start(GetOptions.DEFAULT);
    kv.wipe();
    for (int i = 0; i < KEYS; i++) {
      kv.write("k" + (10 + i), "restored");
    }
    history = "second";
    assertThat(finish().kvs()).hasSize(KEYS).allMatch(one -> one.value().size() > 1);
  }

  @Test
  void waitsForAMemberThatLags() {
    start(GetOptions.DEFAULT.withSerializable());
    kv.failNext(new EtcdException(StatusCode.OUT_OF_RANGE, EtcdError.FUTURE_REV, "future"));
    assertThat(finish().kvs()).hasSize(KEYS);
    assertThat(pages).extracting(GetOptions::serializable).containsExactly(true, true, false);
  }

  @Test
  void theResultOfAWriteIsNotReadFromAnotherHistory() {
    CompletableFuture<List<GetResult>> found = startAfterAWrite(GetOptions.DEFAULT);
    history = "second";
    steps.run();
    assertThatThrownBy(() -> found.getNow(null)).hasMessageContaining("another history");
  }

  @Test
  void theResultOfAWriteIsNotReadFromAMemberThatLags() {
    CompletableFuture<List<GetResult>> found =
        startAfterAWrite(GetOptions.DEFAULT.withSerializable());
    steps.run();
    assertThat(found.join().get(0).kvs()).hasSize(KEYS);
    assertThat(pages).noneMatch(GetOptions::serializable);
  }

  private CompletableFuture<List<GetResult>> startAfterAWrite(GetOptions options) {
    ClientFuture<List<GetResult>> found = new ClientFuture<>(steps);
    Op.Get get = new Op.Get(KeyRange.all(), options.withRevision(REVISION));
    PagedRead.gets(this, List.of(get), history, budget, found);
    return found;
  }

  @Test
  void givesUpIfOneKeyIsTooLarge() {
    for (int i = 0; i < 3; i++) {
      kv.failNext(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, "the read exceeds"));
    }
    start(GetOptions.DEFAULT);
    assertThatThrownBy(this::finish).hasMessageContaining("the read exceeds");
    assertThat(pages).extracting(GetOptions::limit).containsExactly(16L, 4L, 1L);
  }

  @Test
  void refusesAResultThatWouldFillTheHeap() {
    PagedRead.get(
        this, new Op.Get(KeyRange.all(), GetOptions.DEFAULT), new JoinBudget(1000), result);
    assertThatThrownBy(this::finish)
        .cause()
        .hasMessageContaining("use scan")
        .matches(failure -> !((EtcdException) failure).isTransient());
    assertThat(pages).hasSize(1);
  }

  @Test
  void readsAtTheSameTimeShareTheLimit() {
    ClientFuture<GetResult> other = new ClientFuture<>(steps);
    start(GetOptions.DEFAULT);
    PagedRead.get(this, new Op.Get(KeyRange.all(), GetOptions.DEFAULT), budget, other);

    steps.run();
    assertThat(result).isNotDone();
    assertThat(paused).hasSize(1);
    paused.get(0).run();

    assertThat(finish().kvs()).hasSize(KEYS);
    assertThat(other.join().kvs()).hasSize(KEYS);
  }

  @AfterEach
  void theWholeBudgetIsFreeAgain() {
    assertThat(budget.claim().resize(BUDGET_BYTES)).isTrue();
  }

  @Test
  void stopsWhenCancelled() {
    start(GetOptions.DEFAULT);
    result.cancel(false);
    steps.run();
    assertThat(pages).hasSize(1);
  }

  private void start(GetOptions options) {
    PagedRead.get(this, new Op.Get(KeyRange.all(), options), budget, result);
  }

  private GetResult finish() {
    steps.run();
    assertThat(result).isDone();
    return result.join();
  }

  @Override
  public CompletableFuture<GetResult> get(KeyRange range, GetOptions options) {
    pages.add(options);
    return kv.get(range, options);
  }

  @Override
  public CompletableFuture<TxnResult> txn(Op.Nested txn) {
    throw new UnsupportedOperationException("not needed");
  }

  @Override
  public void afterPause(int attempts, Runnable task) {
    paused.add(task);
  }

  @Override
  public Object history() {
    return history;
  }
}
