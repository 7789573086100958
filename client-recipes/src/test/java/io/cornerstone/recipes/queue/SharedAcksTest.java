package io.cornerstone.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.HoldLostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** With a prefetch, acknowledgements that come while another is on its way share a request. */
class SharedAcksTest {
  private static final int ITEMS = 5;

  private static void run(int count, BiConsumer<QueueRig, List<Delivery<String>>> test) {
    QueueRig.run(
        QueueOptions.DEFAULT.withPrefetch(10),
        rig -> {
          IntStream.range(0, count).forEach(i -> rig.await(rig.queue.put("item " + i)));
          List<Delivery<String>> items =
              IntStream.range(0, count).mapToObj(i -> rig.await(rig.queue.take())).toList();
          rig.settle();
          rig.tapped.calls.clear();
          test.accept(rig, items);
        });
  }

  private static List<CompletableFuture<Void>> ackAll(QueueRig rig, List<Delivery<String>> items) {
    List<CompletableFuture<Void>> acks = items.stream().map(Delivery::ack).toList();
    rig.settle();
    return acks;
  }

  /** The first acknowledgement goes by itself, so a fault is meant for the request after it. */
  private static void spareFirstRequest(QueueRig rig) {
    rig.tapped.beforeNext("commit", () -> {});
  }

  private static void assertAllDone(QueueRig rig, List<CompletableFuture<Void>> acks) {
    assertThat(acks).allSatisfy(ack -> assertThat(ack).isCompleted());
    assertThat(rig.itemKeys()).isEmpty();
  }

  @Test
  void theyShareRequestsOfAtMost32() {
    run(
        40,
        (rig, items) -> {
          assertAllDone(rig, ackAll(rig, items));
          assertThat(rig.commits()).isEqualTo(3);
        });
  }

  @Test
  void eachKeepsItsOwnGuard() {
    run(
        ITEMS,
        (rig, items) -> {
          rig.await(rig.client.kv().delete(items.get(2).key()));
          List<CompletableFuture<Void>> acks = ackAll(rig, items);
          assertThat(rig.commits()).isEqualTo(2);
          assertThat(rig.failureOf(acks.get(2))).isInstanceOf(HoldLostException.class);
          assertThat(acks).filteredOn(CompletableFuture::isCompletedExceptionally).hasSize(1);
          assertThat(rig.drain()).containsExactly("item 2");
        });
  }

  @Test
  void afterARefusalEachIsSentAlone() {
    run(
        ITEMS,
        (rig, items) -> {
          spareFirstRequest(rig);
          rig.tapped.failNext(
              "commit",
              new EtcdException(StatusCode.INVALID_ARGUMENT, EtcdError.TOO_MANY_OPS, "too many"));
          assertAllDone(rig, ackAll(rig, items));
          assertThat(rig.commits()).isEqualTo(2 + ITEMS - 1);
        });
  }

  @Test
  void aLostAnswerFailsNone() {
    run(
        ITEMS,
        (rig, items) -> {
          spareFirstRequest(rig);
          rig.tapped.loseNextAnswer("commit", QueueRig.lost());
          assertAllDone(rig, ackAll(rig, items));
        });
  }

  @Test
  void aLateCopyRemovesNoLaterItem() {
    run(
        ITEMS,
        (rig, items) -> {
          spareFirstRequest(rig);
          CompletableFuture<Void> copy = rig.tapped.delayNext("commit", QueueRig.lost());
          assertAllDone(rig, ackAll(rig, items));
          rig.await(rig.queue.put("later"));
          Delivery<String> later = rig.await(rig.queue.take());
          copy.complete(null);
          rig.settle();
          assertThat(later.isHeld()).isTrue();
        });
  }

  @Test
  void theResultsOfAHandlerKeepATransactionOfTheirOwn() {
    run(
        ITEMS,
        (rig, items) -> {
          List<CompletableFuture<Void>> acks =
              items.stream().map(item -> item.ack(Op.put("done/" + item.payload(), ""))).toList();
          rig.settle();
          assertAllDone(rig, acks);
          assertThat(rig.await(rig.client.kv().get(KeyRange.prefix("done/"))).kvs())
              .extracting(KeyValue::modRevision)
              .hasSize(ITEMS)
              .doesNotHaveDuplicates();
        });
  }
}
