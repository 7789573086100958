package io.cornerstone.recipes.queue;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.take.ClaimChain;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the queue promises, on any cluster. */
abstract class WorkQueueContract {
  private static final Duration TTL = Duration.ofSeconds(60);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(200);

  private Client client;
  private SessionKeeper here;
  private SessionKeeper there;
  private final List<WorkQueue<String>> queues = new ArrayList<>();

  /** Where the cluster under test serves. */
  protected abstract List<String> endpoints();

  /** Stops the whole cluster and starts it again with its data. */
  protected abstract void restart();

  @BeforeEach
  void open() {
    client =
        Client.connect(ClientConfig.DEFAULT.withEndpoints(endpoints()).withCallTimeout(PATIENCE));
    here = SessionKeeper.start(client, TTL);
    there = SessionKeeper.start(client, TTL);
  }

  /** Each test ends with an empty queue and nothing left behind: no key, watcher or listener. */
  @AfterEach
  void close() throws Exception {
    get(client.kv().delete(KeyRange.prefix("results/")));
    queues.forEach(WorkQueue::close);
    await(() ->
        client.kv().get(KeyRange.prefix("jobs/")).join().kvs().stream()
            .allMatch(kv -> kv.key().utf8().matches("jobs/(gate|floor)")));
    await(() -> client.diagnose().join().watchers().running() == 0);
    get(client.kv().delete(KeyRange.prefix("jobs/")));
    here.close();
    there.close();
    client.close();
  }

  private static void await(BooleanSupplier condition) {
    Eventually.holds("the condition", PATIENCE, condition);
  }

  private static <T> T get(CompletableFuture<T> future) throws Exception {
    return future.get(PATIENCE.toSeconds(), SECONDS);
  }

  private WorkQueue<String> queue(SessionKeeper sessions, QueueOptions options) {
    WorkQueue<String> queue = new WorkQueue<>(sessions, "jobs", Codec.UTF8, options);
    queues.add(queue);
    return queue;
  }

  private WorkQueue<String> queue(SessionKeeper sessions) {
    return queue(sessions, QueueOptions.DEFAULT);
  }

  private QueueCounts counts() {
    return queues.get(0).counts().join();
  }

  private void awaitTakersInLine(int count) {
    await(() -> client.kv().get(KeyRange.prefix("jobs/waiting/takers/")).join().count() == count);
  }

  @Test
  void batchesAreTakenInOrderAndEachOfTheirItemsIsAcknowledgedAlone() throws Exception {
    WorkQueue<String> queue = queue(here);
    List<String> payloads = IntStream.range(0, 40).mapToObj(i -> "item " + i).toList();
    get(
        CompletableFuture.allOf(
            payloads.stream().map(queue::put).toArray(CompletableFuture<?>[]::new)));
    List<Delivery<String>> items = new ArrayList<>(get(queue.takeBatch(100)));
    assertThat(items).hasSize(32);
    items.addAll(get(queue.takeBatch(100)));
    assertThat(items).extracting(Delivery::payload).isEqualTo(payloads);
    get(client.kv().delete(items.get(3).key()));

    assertThatThrownBy(() -> get(queue.ackAll(items))).hasCauseInstanceOf(HoldLostException.class);

    assertThat(counts()).isEqualTo(new QueueCounts(1, 0, 0, 0));
    get(items.get(4).ack());
    Delivery<String> again = get(queue.take());
    assertThat(again.payload()).isEqualTo("item 3");
    get(again.ack());
  }

  @Test
  void theClusterAcceptsTheLongestChainsOfClaims() throws Exception {
    QueueKeys layout = new QueueKeys("jobs");
    KeyValue gone =
        get(client.txn().then(Op.put("results/a", "0"), Op.get("results/a")).commit())
            .get(1)
            .kvs()
            .get(0);
    for (int size : new int[] {1, 3, 4, 16, QueueSpec.BATCH_MAX}) {
      List<Bytes> slots =
          IntStream.range(0, size).mapToObj(i -> Bytes.of("jobs/taken/" + i)).toList();
      List<KeyValue> candidates =
          IntStream.range(0, ClaimChain.candidatesMax(size))
              .mapToObj(
                  i -> new KeyValue(layout.ready("id" + i), gone.value(), 1, 1, 1, gone.lease()))
              .toList();
      ClaimChain chain = new ClaimChain(layout, candidates, slots, PutOptions.DEFAULT);

      TxnResult answer =
          get(
              client
                  .txn()
                  .then(chain.op())
                  .otherwise(Op.get("jobs/gate"))
                  .otherwise(slots.stream().map(Op::get).toList())
                  .commit());

      assertThat(chain.won(answer.nested(0), answer.revision())).isEmpty();
    }
  }

  @Test
  @Tag("smoke")
  void deliversInOrderAndWritesTheResultWithTheAck() throws Exception {
    WorkQueue<String> queue = queue(here);
    List<CompletableFuture<Void>> puts = Stream.of("a", "b", "c").map(queue::put).toList();
    for (CompletableFuture<Void> put : puts) {
      get(put);
    }
    for (String expected : List.of("a", "b", "c")) {
      Delivery<String> item = get(queue.take());
      assertThat(item.payload()).isEqualTo(expected);
      assertThat(item.deliveries()).isEqualTo(1);
      assertThat(item.isHeld()).isTrue();
      get(item.ack(Op.put("results/" + expected, "done")));
      assertThat(item.isHeld()).isFalse();
    }
    assertThat(get(client.kv().get(KeyRange.prefix("results/"))).count()).isEqualTo(3);
    assertThat(get(queue.tryTake())).isEmpty();
    assertThat(counts()).isEqualTo(new QueueCounts(0, 0, 0, 0));
  }

  @Test
  void oneItemWakesOneOfTheConsumersThatWait() throws Exception {
    WorkQueue<String> first = queue(here);
    WorkQueue<String> second = queue(there);
    CompletableFuture<Delivery<String>> early = first.take();
    awaitTakersInLine(1);
    CompletableFuture<Delivery<String>> late = second.take();
    awaitTakersInLine(2);

    get(second.put("a"));
    Delivery<String> a = get(early);
    assertThat(late).isNotDone();
    get(first.put("b"));
    Delivery<String> b = get(late);

    assertThat(List.of(a.payload(), b.payload())).containsExactly("a", "b");
    assertThat(counts()).isEqualTo(new QueueCounts(0, 2, 0, 0));
    get(a.ack());
    get(b.ack());
  }

  @Test
  void aTakerThatGivesUpLosesNoItem() throws Exception {
    WorkQueue<String> queue = queue(here);
    CompletableFuture<Delivery<String>> cancelled = queue.take();
    assertThatThrownBy(() -> get(queue.take(SHORT))).hasCauseInstanceOf(TimeoutException.class);
    cancelled.cancel(true);
    awaitTakersInLine(0);

    get(queue.put("a"));

    Delivery<String> item = get(queue(there).take());
    assertThat(item.deliveries()).isEqualTo(1);
    get(item.ack());
  }

  @Test
  void theItemOfADeadWorkerIsDeliveredAgain() throws Exception {
    WorkQueue<String> dying = queue(here);
    get(dying.put("a"));
    get(dying.put("b"));
    Delivery<String> lost = get(dying.take());
    CompletableFuture<LossCause> cause = lost.lost();
    CompletableFuture<Delivery<String>> next = queue(there).take();
    assertThat(get(next).payload()).isEqualTo("b");
    CompletableFuture<Delivery<String>> again = queue(there).take();
    awaitTakersInLine(1);

    get(client.leases().revoke(here.current().orElseThrow().leaseId()));

    Delivery<String> redelivered = get(again);
    assertThat(redelivered.payload()).isEqualTo("a");
    assertThat(redelivered.itemId()).isEqualTo(lost.itemId());
    assertThat(redelivered.deliveries()).isEqualTo(2);
    assertThat(redelivered.fencingToken()).isGreaterThan(lost.fencingToken());
    assertThat(get(cause)).isIn(LossCause.KEY_DELETED, LossCause.SESSION_ENDED);
    assertThatThrownBy(() -> get(lost.ack(Op.put("results/a", "late"))))
        .hasCauseInstanceOf(HoldLostException.class);
    assertThat(get(client.kv().get("results/a")).kvs()).isEmpty();
    get(lost.nack());
    assertThat(redelivered.isHeld()).isTrue();
    get(redelivered.ack());
    get(get(next).ack());
  }

  @Test
  void putsAndTakesContinueWithTheNextSession() throws Exception {
    WorkQueue<String> queue = queue(here);
    CompletableFuture<Delivery<String>> waiting = queue.take();
    get(queue.put("a"));
    get(get(waiting).ack());
    CompletableFuture<Delivery<String>> next = queue.take();
    awaitTakersInLine(1);

    get(client.leases().revoke(here.current().orElseThrow().leaseId()));
    get(queue.put("b"));

    Delivery<String> item = get(next);
    assertThat(item.payload()).isEqualTo("b");
    get(item.ack());
  }

  @Test
  void anItemGoesBackWhenItsTimeIsOver() throws Exception {
    WorkQueue<String> queue =
        queue(here, QueueOptions.DEFAULT.withVisibilityTimeout(Duration.ofMinutes(5)));
    get(queue.put("a"));
    Delivery<String> slow = get(queue.take());
    assertThat(slow.remaining()).isBetween(Duration.ofSeconds(1), TTL);
    CompletableFuture<LossCause> lost = slow.lost();

    slow.extend(SHORT);

    Delivery<String> again = get(queue.take());
    assertThat(again.deliveries()).isEqualTo(2);
    assertThat(get(lost)).isEqualTo(LossCause.KEY_DELETED);
    assertThat(slow.isHeld()).isFalse();
    assertThat(slow.remaining()).isZero();
    assertThatThrownBy(() -> get(slow.ack())).hasCauseInstanceOf(HoldLostException.class);
    get(again.ack());
  }

  @Test
  void anItemThatIsNotAcknowledgedBecomesADeadLetter() throws Exception {
    WorkQueue<String> queue = queue(here, QueueOptions.DEFAULT.withDeliveriesMax(2));
    get(queue.put("bad"));
    get(queue.put("good"));
    get(queue.take()).close();
    get(get(queue.take()).nack());

    Delivery<String> good = get(queue.take());
    assertThat(good.payload()).isEqualTo("good");
    get(good.ack());
    DeadLetter<String> letter = get(queue.deadLetters().first(10)).get(0);
    assertThat(letter.payload()).isEqualTo("bad");
    assertThat(letter.deliveries()).isEqualTo(2);
    assertThat(counts()).isEqualTo(new QueueCounts(0, 0, 0, 1));

    get(queue.deadLetters().replay(letter));
    Delivery<String> replayed = get(queue.take());
    assertThat(replayed.payload()).isEqualTo("bad");
    assertThat(replayed.deliveries()).isEqualTo(1);
    get(replayed.nack());
    get(get(queue.take()).nack());
    get(queue.deadLetters().replayFirst(Long.MAX_VALUE));
    get(get(queue.take()).nack());
    get(get(queue.take()).nack());
    get(queue.deadLetters().delete(get(queue.deadLetters().first(1)).get(0)));
    assertThat(get(queue.deadLetters().first(1))).isEmpty();
  }

  @Test
  void anItemWhoseWorkersDieBecomesADeadLetter() throws Exception {
    WorkQueue<String> queue = queue(here, QueueOptions.DEFAULT.withDeliveriesMax(1));
    get(queue.put("deadly"));
    get(queue.take());
    get(client.leases().revoke(here.current().orElseThrow().leaseId()));

    await(() -> queue.tryTake().join().isEmpty() && counts().dead() == 1);

    get(queue.deadLetters().delete(get(queue.deadLetters().first(1)).get(0)));
  }

  @Test
  void aFullQueueRefusesOffersAndLetsPutsWait() throws Exception {
    QueueOptions small = QueueOptions.DEFAULT.withCapacity(2);
    WorkQueue<String> first = queue(here, small);
    WorkQueue<String> second = queue(there, small);
    assertThat(get(first.offer("a", ItemOptions.DEFAULT))).isTrue();
    get(second.put("b"));

    assertThat(get(second.offer("x", ItemOptions.DEFAULT))).isFalse();
    CompletableFuture<Void> c = first.put("c");
    await(() -> client.kv().get(KeyRange.prefix("jobs/waiting/writers/")).join().count() == 1);
    CompletableFuture<Void> cancelled = first.put("x");
    assertThat(get(first.offer("x", ItemOptions.DEFAULT))).isFalse();
    cancelled.cancel(true);
    assertThat(c).isNotDone();

    for (String expected : List.of("a", "b", "c")) {
      Delivery<String> item = get(second.take());
      assertThat(item.payload()).isEqualTo(expected);
      get(item.ack());
    }
    get(c);
    assertThat(get(first.tryTake())).isEmpty();
  }

  @Test
  void offersAreAcceptedAgainWhenThereIsRoom() throws Exception {
    WorkQueue<String> queue = queue(here, QueueOptions.DEFAULT.withCapacity(1));
    get(queue.put("a"));
    assertThat(get(queue.offer("x", ItemOptions.DEFAULT))).isFalse();
    get(get(queue.take()).ack());
    assertThat(get(queue.offer("b", ItemOptions.DEFAULT))).isTrue();

    CompletableFuture<Void> cancelled = queue.put("x");
    await(() -> client.kv().get(KeyRange.prefix("jobs/waiting/writers/")).join().count() == 1);
    cancelled.cancel(true);
    get(get(queue.take()).ack());
    await(() -> queue.offer("c", ItemOptions.DEFAULT).join());
    get(get(queue.take()).ack());
  }

  @Test
  void manyProducersNeverExceedTheCapacity() throws Exception {
    QueueOptions small = QueueOptions.DEFAULT.withCapacity(3);
    List<CompletableFuture<Boolean>> offers = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      offers.add(queue(i % 2 == 0 ? here : there, small).offer("x" + i, ItemOptions.DEFAULT));
    }
    int accepted = 0;
    for (CompletableFuture<Boolean> offer : offers) {
      accepted += get(offer) ? 1 : 0;
    }
    assertThat(accepted).isEqualTo(3);
    assertThat(counts().waiting()).isEqualTo(3);
    for (int i = 0; i < 3; i++) {
      get(get(queues.get(0).take()).ack());
    }
  }

  @Test
  void aGreaterPriorityComesFirstAndADelayHidesAnItem() throws Exception {
    WorkQueue<String> queue = queue(here);
    get(queue.put("low", ItemOptions.DEFAULT.withPriority(-1)));
    get(queue.put("first"));
    get(queue.put("delayed", ItemOptions.DEFAULT.withPriority(9).withDelay(Duration.ofHours(1))));
    get(queue.put("second"));
    get(queue.put("high", ItemOptions.DEFAULT.withPriority(7)));
    for (String expected : List.of("high", "first", "second", "low")) {
      Delivery<String> item = get(queue.take());
      assertThat(item.payload()).isEqualTo(expected);
      get(item.ack());
    }
    get(queue.put("soon", ItemOptions.DEFAULT.withDelay(SHORT)));
    Delivery<String> soon = get(queue.take());
    assertThat(soon.payload()).isEqualTo("soon");
    get(soon.ack());
    assertThat(counts()).isEqualTo(new QueueCounts(0, 0, 1, 0));
    get(client.kv().delete(KeyRange.prefix("jobs/later/")));
    get(client.kv().delete(KeyRange.prefix("jobs/body/")));
  }

  @Test
  void anItemThatIsGivenBackKeepsItsPlace() throws Exception {
    WorkQueue<String> queue = queue(here);
    get(queue.put("a"));
    get(queue.put("b"));
    get(get(queue.take()).nack());
    Delivery<String> again = get(queue.take());
    assertThat(again.payload()).isEqualTo("a");
    get(get(queue.take()).ack());

    long start = System.nanoTime();
    get(again.nack(SHORT));
    Delivery<String> last = get(queue.take());
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(SHORT.toNanos());
    assertThat(last.deliveries()).isEqualTo(3);
    get(last.ack());
  }

  @Test
  void survivesARestartAndACompaction() throws Exception {
    WorkQueue<String> queue = queue(here);
    get(queue.put("a"));
    Delivery<String> a = get(queue.take());
    CompletableFuture<Delivery<String>> next = queue(there).take();
    awaitTakersInLine(1);

    restart();
    // A read first, because a write on the lost connection could be indeterminate.
    get(client.kv().get("any"));
    get(client.kv().compact(get(client.kv().put("results/x", "x")).revision()));

    assertThat(a.isHeld()).isTrue();
    get(a.ack());
    get(queue.put("b"));
    assertThat(get(next).payload()).isEqualTo("b");
    get(get(next).ack());
  }

  @Test
  void aClosedQueueCancelsWhatWaits() throws Exception {
    WorkQueue<String> queue = queue(here, QueueOptions.DEFAULT.withCapacity(1));
    CompletableFuture<Delivery<String>> waiting = queue.take();
    awaitTakersInLine(1);
    get(queue.put("a"));
    Delivery<String> a = get(waiting);
    CompletableFuture<Delivery<String>> taker = queue.take();
    CompletableFuture<Void> put = queue.put("b");

    get(queue.closeAsync());

    assertThatThrownBy(() -> get(taker)).isInstanceOf(CancellationException.class);
    assertThatThrownBy(() -> get(put)).isInstanceOf(CancellationException.class);
    assertThatThrownBy(queue::take).isInstanceOf(IllegalStateException.class);
    get(a.ack());
  }

  @Test
  @Tag("smoke")
  void aWorkerRetriesWhatItsHandlerRefuses() throws Exception {
    WorkQueue<String> queue = queue(here);
    List<String> handled = new ArrayList<>();
    Worker<String> worker =
        Worker.start(
            queue,
            2,
            job -> {
              if (job.deliveries() == 1 && job.payload().equals("b")) {
                throw new IllegalStateException("a handler of the test that throws");
              }
              synchronized (handled) {
                handled.add(job.payload());
              }
              return List.of(Op.put("results/" + job.payload(), "" + job.deliveries()));
            });
    for (String payload : List.of("a", "b", "c")) {
      get(queue.put(payload));
    }

    await(() -> client.kv().get(KeyRange.prefix("results/")).join().count() == 3);
    get(worker.closeAsync());

    assertThat(handled).containsExactlyInAnyOrder("a", "c", "b");
    assertThat(get(client.kv().get("results/b")).first().map(kv -> kv.value().utf8()))
        .isEqualTo(Optional.of("2"));
  }
}
