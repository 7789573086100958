package io.cornerstone.client.internal.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.fake.FakeKv;
import io.cornerstone.client.kv.PutAllException;
import io.cornerstone.client.kv.PutAllResult;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BulkPutTest {
  private final List<Integer> sizes = new ArrayList<>();
  private final List<CompletableFuture<Header>> calls = new ArrayList<>();
  private int read;

  @Test
  void readsOneBatchAtATime() {
    CompletableFuture<PutAllResult> result = start(entries(300, 1));
    assertThat(read).isEqualTo(128);
    assertThat(sizes).containsExactly(128);
    confirmAll();
    assertThat(sizes).containsExactly(128, 128, 44);
    assertThat(result).isCompletedWithValue(new PutAllResult(Header.NONE, 300));
  }

  @Test
  void sendsNothingWithoutEntries() {
    assertThat(start(List.of())).isCompletedWithValue(new PutAllResult(Header.NONE, 0));
    assertThat(sizes).isEmpty();
  }

  @Test
  void limitsTheBytesOfABatch() {
    CompletableFuture<PutAllResult> result = start(entries(7, 300_000));
    assertThat(read).isEqualTo(4);
    confirmAll();
    assertThat(sizes).containsExactly(3, 3, 1);
    assertThat(result).isCompleted();
  }

  @Test
  void keepsTheHalvedLimits() {
    CompletableFuture<PutAllResult> result = start(entries(130, 1));
    refuse(EtcdError.TOO_MANY_OPS);
    refuse(EtcdError.REQUEST_TOO_LARGE);
    confirmAll();
    assertThat(sizes).containsExactly(128, 64, 32, 32, 32, 32, 2);
    assertThat(result).isCompletedWithValue(new PutAllResult(Header.NONE, 130));
  }

  /** The history checks send their batches through any implementation of a client. */
  @Test
  void halvesABatchThatAnotherClientRefusesInTheWordsOfGrpc() {
    CompletableFuture<PutAllResult> result = start(entries(4, 1));
    String words = "grpc: received message larger than max (90 vs. 50)";
    last().completeExceptionally(new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, words));
    confirmAll();
    assertThat(sizes).containsExactly(4, 2, 2);
    assertThat(result).isCompletedWithValue(new PutAllResult(Header.NONE, 4));
  }

  @Test
  void stopsAtAnyOtherRefusal() {
    CompletableFuture<PutAllResult> result = start(entries(300, 1));
    last().complete(Header.NONE);
    refuse(EtcdError.LEASE_NOT_FOUND);
    assertStopped(result, 128, false, "128 entries from the key 'k00128' was not written");
    assertThat(sizes).hasSize(2);
  }

  @Test
  void neverRepeatsABatchOfUnknownOutcome() {
    CompletableFuture<PutAllResult> result = start(entries(300, 1));
    last()
        .completeExceptionally(
            new IndeterminateException(StatusCode.RESOURCE_EXHAUSTED, null, "response exceeds"));
    assertStopped(result, 0, true, "may have been written");
    assertThat(sizes).hasSize(1);
  }

  @Test
  void anExceptionOfTheSourceIsNoUnknownOutcome() {
    CompletableFuture<PutAllResult> result =
        start(
            withAction(
                200,
                () -> {
                  throw new IndeterminateException(StatusCode.UNAVAILABLE, null, "of another call");
                }));
    confirmAll();
    assertStopped(result, 128, false, "of another call");
  }

  @Test
  void namesTheKeyOfANullValue() {
    assertStopped(
        new FakeKv(Runnable::run).putAll(Collections.singletonMap("a", null)),
        0,
        false,
        "the value of a is null");
  }

  @Test
  void cancellingEndsTheOpenBatchAndReadsNoMore() {
    start(entries(300, 1)).cancel(false);
    assertThat(last()).isCancelled();
    assertThat(read).isEqualTo(128);
    assertThat(sizes).hasSize(1);
  }

  @Test
  void cancellingDuringAReadStartsNoFurtherBatch() {
    List<CompletableFuture<PutAllResult>> results = new ArrayList<>();
    results.add(start(withAction(200, () -> results.get(0).cancel(false))));
    confirmAll();
    assertThat(read).isEqualTo(200);
    assertThat(sizes).hasSize(1);
  }

  @Test
  void theDefaultNeedsOnlyPutAndDoesNotRecurse() {
    FakeKv kv = new FakeKv(Runnable::run);
    PutAllResult result =
        kv.putAll(Collections.nCopies(20_000, Map.entry(Bytes.of("a"), Bytes.EMPTY))).join();
    assertThat(result.count()).isEqualTo(20_000);
    assertThat(result.revision()).isEqualTo(kv.revision()).isEqualTo(20_001);
  }

  private Iterable<Map.Entry<Bytes, Bytes>> entries(int count, int valueBytes) {
    Bytes value = Bytes.of(new byte[valueBytes]);
    return () ->
        IntStream.range(0, count)
            .mapToObj(i -> Map.entry(Bytes.of("k%05d".formatted(read++)), value))
            .iterator();
  }

  private Iterable<Map.Entry<Bytes, Bytes>> withAction(int atEntry, Runnable action) {
    return BulkPut.mapped(
        entries(300, 1),
        key -> key,
        value -> {
          if (read == atEntry) {
            action.run();
          }
          return value;
        });
  }

  private CompletableFuture<PutAllResult> start(Iterable<Map.Entry<Bytes, Bytes>> entries) {
    return BulkPut.inBatches(
        batch -> {
          sizes.add(batch.size());
          calls.add(new CompletableFuture<>());
          return last();
        },
        entries,
        Runnable::run);
  }

  private CompletableFuture<Header> last() {
    return calls.getLast();
  }

  private void confirmAll() {
    while (!last().isDone()) {
      last().complete(Header.NONE);
    }
  }

  private void refuse(EtcdError error) {
    last().completeExceptionally(new EtcdException(error.wireCode(), error, "refused"));
  }

  private static void assertStopped(
      CompletableFuture<PutAllResult> result,
      long confirmed,
      boolean isIndeterminate,
      String text) {
    assertThat(result).isDone();
    assertThatThrownBy(result::join)
        .cause()
        .hasMessageContaining(text)
        .isInstanceOfSatisfying(
            PutAllException.class,
            e -> {
              assertThat(e.confirmed()).isEqualTo(confirmed);
              assertThat(e.isIndeterminate()).isEqualTo(isIndeterminate);
            });
  }
}
