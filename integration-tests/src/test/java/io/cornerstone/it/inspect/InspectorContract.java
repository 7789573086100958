package io.cornerstone.it.inspect;

import static io.cornerstone.recipes.internal.layout.RecipeKind.ELECTION;
import static io.cornerstone.recipes.internal.layout.RecipeKind.GROUP;
import static io.cornerstone.recipes.internal.layout.RecipeKind.LOCK;
import static io.cornerstone.recipes.internal.layout.RecipeKind.QUEUE;
import static io.cornerstone.recipes.internal.layout.RecipeKind.SEMAPHORE;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.cli.ctl.recipes.RecipeText;
import io.cornerstone.cli.inspect.DeadItem;
import io.cornerstone.cli.inspect.DeadItems;
import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.Participant;
import io.cornerstone.cli.inspect.QueueRates;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.cli.inspect.RecipeKeys;
import io.cornerstone.cli.inspect.Search;
import io.cornerstone.cli.inspect.SessionView;
import io.cornerstone.cli.inspect.Timeline;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.CoordinatorOptions;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.Schedule;
import io.cornerstone.recipes.internal.contention.WaitNotes;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.recipes.lock.Mutex;
import io.cornerstone.recipes.lock.ReadWriteLock;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.lock.WriteHold;
import io.cornerstone.recipes.queue.ItemOptions;
import io.cornerstone.recipes.queue.QueueCounts;
import io.cornerstone.recipes.queue.QueueOptions;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The inspector agrees with the recipes that wrote the keys. */
@Timeout(60)
abstract class InspectorContract {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private Client client;
  private Inspector inspector;
  private Session session;

  @BeforeEach
  void open(Client client) {
    this.client = client;
    inspector = new Inspector(client);
    session = Session.open(client).join();
  }

  @AfterEach
  void close() {
    session.close();
  }

  private Recipe awaitRecipe(String name, Predicate<Recipe> condition) {
    Optional<Recipe> found = Optional.empty();
    while (found.isEmpty()) { // Each turn waits for the cluster, and the test has a timeout.
      found = inspector.show(name).stream().filter(condition).findFirst();
    }
    return found.get();
  }

  private Recipe awaitParticipants(String name, int count) {
    return awaitRecipe(name, recipe -> recipe.participants().size() == count);
  }

  private static List<String> values(List<Participant> participants) {
    return participants.stream().map(one -> one.key().value().utf8()).toList();
  }

  private void putLeased(String key, String value) {
    client.kv().put(key, value, PutOptions.DEFAULT.withLease(session.leaseId())).join();
  }

  @Test
  void followsALockThroughARequestAndAHandOver() throws Exception {
    String name = "locks/report";
    Hold first = new Mutex(session, name, "process 1").acquire().join();
    var _ = new Mutex(session, name, "second").acquire();
    awaitParticipants(name, 2);
    var _ = new Mutex(session, name, "third").acquire();
    Recipe lock = awaitParticipants(name, 3);
    assertThat(lock.kinds()).containsExactly(LOCK, ELECTION);
    assertThat(values(lock.holders())).containsExactly("process 1");
    assertThat(values(lock.waiters())).containsExactly("second", "third");

    Timeline timeline = inspector.timeline(lock.id());
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    try (Watcher _ =
        client.watch().range(lock.id().range()).from(timeline.revision() + 1).listen(events::add)) {
      CompletableFuture<Boolean> released =
          inspector.askToRelease(lock.holders().get(0), "deploy", MINUTE);
      Recipe asked = awaitRecipe(name, now -> now.holders().get(0).releaseRequest().isPresent());
      assertThat(asked.holders().get(0).releaseRequest().get().reason()).isEqualTo("deploy");
      first.close();
      assertThat(released.get(30, SECONDS)).isTrue();
      while (timeline.handOvers().isEmpty()) {
        timeline.apply(List.of(events.take()), Instant.EPOCH);
      }
    }
    assertThat(values(timeline.handOvers().get(0).ended())).containsExactly("process 1");
    assertThat(values(timeline.handOvers().get(0).began())).containsExactly("second");
    assertThat(timeline.current().get().holders().get(0).heldSince()).contains(Instant.EPOCH);
  }

  @Test
  void aSemaphoreAdmitsWholeRequestsInOrder() {
    Semaphore semaphore = new Semaphore(session, "pool", 3);
    semaphore.acquire(2).join();
    var _ = semaphore.acquire(2);

    Recipe pool = awaitParticipants("pool", 2);

    assertThat(pool.kinds()).containsExactly(SEMAPHORE);
    assertThat(((Recipe.Line) pool).permits()).isEqualTo(3);
    assertThat(pool.holders()).extracting(Participant::permits).containsExactly(2);
    assertThat(pool.waiters()).hasSize(1);
  }

  @Test
  void eachContenderOfASemaphoreIsJudgedByItsOwnNumber() {
    new Semaphore(session, "resized", 1).acquire().join();
    var _ = new Semaphore(session, "resized", 1).acquire();
    awaitParticipants("resized", 2);
    Hold raised = new Semaphore(session, "resized", 3).acquire().join();

    Recipe pool = awaitParticipants("resized", 3);

    assertThat(((Recipe.Line) pool).permits()).isEqualTo(3);
    assertThat(pool.holders()).hasSize(2).last().returns(raised.key(), last -> last.key().key());
  }

  @Test
  void theNoteOfANestedWaiterIsNoRecipeAndNoParticipant() {
    new Mutex(session, "inner").acquire().join();
    var _ = WaitNotes.write(session, List.of("inner"), new WaitNote(List.of("outer"), 0));
    KeyRange notes = KeyRange.prefix(WaitNote.prefix("inner"));
    while (client.kv().get(notes).join().count() == 0) {
      Thread.onSpinWait(); // Each turn waits for the cluster, and the test has a timeout.
    }

    assertThat(awaitParticipants("inner", 1).waiters()).isEmpty();
    assertThat(RecipeKeys.of(client.kv().get(notes).join().kvs().get(0).key())).isEmpty();
  }

  @Test
  void readersHoldBesideAWriterThatHasBecomeOne() {
    ReadWriteLock lock = new ReadWriteLock(session, "rw");
    WriteHold writer = lock.acquireWrite().join();
    var _ = lock.acquireRead();
    assertThat(awaitParticipants("rw", 2).holders())
        .extracting(Participant::mode)
        .containsExactly("write");

    writer.downgrade().join();

    assertThat(awaitParticipants("rw", 2).holders())
        .extracting(Participant::mode)
        .containsExactly("read", "read");
  }

  @Test
  void tellsEtcdsOwnRecipesFromDataAndSaysWhatItCannotTell() {
    String lease = session.leaseId().hex();
    putLeased("a-lock/" + lease, "");
    putLeased("b-election/" + lease, "host-1");
    putLeased("kafka/consumers/" + lease + "-0", "10.0.0.1");
    putLeased("users/42", "leased data");
    client.kv().put("users/" + lease, "data").join();

    List<Recipe> found = inspector.list("", "", 10).items();

    assertThat(found)
        .extracting(recipe -> recipe.id().name() + " " + recipe.kinds().get(0))
        .containsExactly("a-lock " + LOCK, "b-election " + ELECTION, "kafka/consumers " + GROUP);
    assertThat(found.get(2).kinds()).hasSizeGreaterThan(1);
    SessionView view = inspector.session("", session.leaseId()).orElseThrow();
    assertThat(view.places()).hasSize(3);
    assertThat(inspector.sessions("kafka/", "", 10).items())
        .singleElement()
        .satisfies(one -> assertThat(one.places()).hasSize(1));
  }

  @Test
  void namesBelowANameAreRecipesOfTheirOwn() throws InterruptedException {
    try (SessionKeeper sessions = SessionKeeper.start(client, MINUTE);
        Coordinator coordinator = Coordinator.of(client)) {
      new WorkQueue<>(sessions, "x/ready", Codec.UTF8).put("older").join();
      new WorkQueue<>(sessions, "x/dead", Codec.UTF8).put("other").join();
      String id =
          new WorkQueue<>(sessions, "x", Codec.UTF8).submit("own", ItemOptions.DEFAULT).join();
      coordinator.service("api", Codec.UTF8).register("a:1");
      new WorkQueue<>(sessions, "api/mail", Codec.UTF8).put("letter").join();
      client.kv().put("api/c", "8080").join();
      client.kv().put("api/static", "b:1").join();

      Recipe.Queue seen = (Recipe.Queue) inspector.show("x").get(0);
      assertThat(new QueueCounts(seen.waiting(), seen.inFlight(), seen.delayed(), seen.dead()))
          .isEqualTo(new QueueCounts(1, 0, 0, 0));
      assertThat(seen.oldest().orElseThrow().id()).isEqualTo(id);
      assertThat(values(inspector.show("api").get(0).participants()))
          .containsExactly("a:1", "8080", "b:1");
    }
  }

  @Test
  void countsAQueueAndChangesItsDeadLetters() {
    try (SessionKeeper sessions = SessionKeeper.start(client, MINUTE);
        WorkQueue<Bytes> queue =
            new WorkQueue<>(
                sessions, "jobs", Codec.BYTES, QueueOptions.DEFAULT.withDeliveriesMax(1))) {
      for (String payload : List.of("a", "b", "c")) {
        queue.put(Bytes.of(payload)).join();
        queue.take().join().nack().join();
      }
      String oldest = queue.submit(Bytes.of("old"), ItemOptions.DEFAULT).join();
      queue.put(Bytes.of("urgent"), ItemOptions.DEFAULT.withPriority(5)).join();
      queue.put(Bytes.of("later"), ItemOptions.DEFAULT.withDelay(MINUTE)).join();
      queue.take().join();

      assertThat(inspector.list("", "", 10).items()).hasSize(1);
      Recipe.Queue seen = (Recipe.Queue) inspector.show("jobs").get(0);
      assertThat(seen.kinds()).containsExactly(QUEUE);
      assertThat(new QueueCounts(seen.waiting(), seen.inFlight(), seen.delayed(), seen.dead()))
          .isEqualTo(new QueueCounts(1, 1, 1, 3));
      assertThat(seen.oldest().orElseThrow().id()).isEqualTo(oldest);

      DeadItems dead = inspector.deadLetters("jobs");
      Page<DeadItem> page = dead.list("", 2);
      assertThat(page.items()).extracting(one -> one.payload().utf8()).containsExactly("a", "b");
      assertThat(dead.list(page.next().orElseThrow(), 2).items()).hasSize(1);
      assertThat(dead.retry(page.items().get(1).item().id())).isTrue();
      assertThat(dead.drop(page.items().get(1).item().id())).isFalse();
      assertThat(dead.drop(page.items().get(0).item().id())).isTrue();
      assertThat(dead.retryAll()).isEqualTo(1);
      assertThat(queue.counts().join()).isEqualTo(new QueueCounts(3, 1, 1, 0));
    }
  }

  @Test
  void pagesListEachRecipeOnce() {
    String lease = session.leaseId().hex();
    for (String folder : List.of("a", "b/read", "b/s", "b/write", "c")) {
      putLeased(folder + "/" + lease + "-0", "");
    }
    List<String> names = new ArrayList<>();

    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      Page<Recipe> page = inspector.list("", next.get(), 1);
      page.items().forEach(recipe -> names.add(recipe.id().name()));
      next = page.next();
    }

    assertThat(names).containsExactly("a", "b", "b/s", "c");
    assertThatThrownBy(() -> inspector.list("", "nonsense", 1)).hasMessageContaining("cursor");
  }

  @Test
  void stepsOverOtherDataAndFindsALockInsideThroughItsLease() {
    IntStream.range(0, 90)
        .mapToObj(batch ->
            IntStream.range(128 * batch, 128 * (batch + 1))
                .mapToObj(i -> Op.put("data/%06d".formatted(i), ""))
                .toList())
        .map(puts -> client.txn().then(puts).commit())
        .toList()
        .forEach(CompletableFuture::join);
    new Mutex(session, "data/009000/lock").acquire().join();
    new Mutex(session, "data/locks/a").acquire().join();

    Page<Recipe> page = inspector.list("", "", 10);

    assertThat(page.items())
        .extracting(Recipe::id)
        .extracting(RecipeId::name)
        .containsExactly("data/009000/lock", "data/locks/a");
    assertThat(page.skipped()).hasSize(1);
    assertThat(page.next()).isEmpty();
  }

  @Test
  void listsEachJobOnceBehindLongHistories() {
    IntStream.range(0, 25)
        .mapToObj(batch ->
            IntStream.range(0, 100)
                .mapToObj(
                    i -> Op.put("cornerstone/jobs/history/old-%d-%d!00".formatted(batch, i), ""))
                .toList())
        .forEach(puts -> client.txn().then(puts).commit().join());
    try (Coordinator coordinator = Coordinator.of(client)) {
      for (String name : List.of("a", "a/b", "b")) {
        coordinator.schedule(name, Schedule.every(Duration.ofDays(365)), run -> {});
        awaitParticipants(name, 1);
      }
    }

    List<String> names = new ArrayList<>();
    for (Optional<String> next = Optional.of(""); next.isPresent(); ) {
      Page<Recipe> page = inspector.list("", next.get(), 1);
      page.items().forEach(recipe -> names.add(recipe.id().name()));
      next = page.next();
    }
    assertThat(names).containsExactly("a", "a/b", "b");
  }

  @Test
  void listsPartitionsLimitersAndOnceAsWhatTheyAre() throws InterruptedException {
    CoordinatorOptions anna = CoordinatorOptions.DEFAULT.withInstanceName("anna");
    try (Coordinator coordinator = Coordinator.of(client, anna)) {
      coordinator.partitions("w", 4, (partition, hold) -> new CountDownLatch(1).await());
      coordinator.rateLimiter("w", 10, Duration.ofDays(1)).acquire(3);
      awaitRecipe(
          "w", recipe -> recipe instanceof Recipe.Partitions all && all.unowned().isEmpty());
      RecipeText text = new RecipeText(Instant.EPOCH, false);

      coordinator.once(
          "w",
          hold ->
              assertThat(text.list(inspector.list("", "", 10).items()).lines().skip(1))
                  .satisfiesExactly(
                      row ->
                          assertThat(row)
                              .containsPattern("w +rate-limiter +10 per 1d0h, burst 10; 7 free"),
                      row ->
                          assertThat(row).containsPattern("w +once +running on .*anna.*0 waiting"),
                      row ->
                          assertThat(row)
                              .containsPattern("w +partitions +4 of 4 owned, 1 instance")));

      assertThat(inspector.show("w").stream().map(text::details).collect(Collectors.joining()))
          .contains("completed by anna")
          .containsPattern("anna +[0-9a-f]+ +4 +0-3");
    }
  }

  @Test
  void countsTheRatesOfARealQueue() throws InterruptedException {
    QueueRates rates = new QueueRates(Instant.EPOCH);
    CountDownLatch seen = new CountDownLatch(1);
    WatchListener counter =
        new WatchListener() {
          @Override
          public void onEvents(WatchBatch batch) {
            rates.add(batch.events(), Instant.EPOCH);
            if (batch.events().stream().anyMatch(event -> event.key().utf8().equals("q/end"))) {
              seen.countDown();
            }
          }

          @Override
          public void onClosed(WatchEnd end) {
            seen.countDown();
          }
        };
    long start = client.kv().put("q/start", "").join().revision();
    QueueOptions once = QueueOptions.DEFAULT.withDeliveriesMax(1);
    try (SessionKeeper sessions = SessionKeeper.start(client, MINUTE);
        WorkQueue<String> queue = new WorkQueue<>(sessions, "q", Codec.UTF8, once);
        Watcher _ = client.watch().range(KeyRange.prefix("q/")).from(start).listen(counter)) {
      List.of("a", "b", "c").forEach(payload -> queue.put(payload).join());
      queue.take().join().ack().join();
      queue.take().join().nack().join();
      inspector.deadLetters("q").dropAll();
      client.kv().put("q/end", "").join();
      seen.await();
    }
    assertThat(rates.of("q", Instant.ofEpochSecond(1)))
        .contains(new QueueRates.Rates(3, 1, 1, Duration.ofSeconds(1)));
  }

  @Test
  void doesNotStepOverAJobWithoutAnInstance() {
    IntStream.range(0, 90)
        .mapToObj(batch ->
            IntStream.range(0, 128)
                .mapToObj(i -> Op.put("c" + (i < 8 ? "a" : "b") + "x" + batch + "x" + i, ""))
                .toList())
        .map(puts -> client.txn().then(puts).commit())
        .toList()
        .forEach(CompletableFuture::join);
    client.kv().put(JobKeys.named("a").state(), Bytes.of("damaged")).join();
    new Mutex(session, "z").acquire().join();

    Page<Recipe> page = inspector.list("", "", 10, new Search(false, true));

    assertThat(page.skipped()).isNotEmpty();
    assertThat(page.items()).singleElement().matches(job -> ((Recipe.Job) job).needsAttention());
  }
}
