package io.cornerstone.recipes.released;

import static io.cornerstone.recipes.released.RecipesPeer.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.fake.Eventually;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.WorkInterceptor;
import io.cornerstone.recipes.internal.work.PutTracer;
import io.cornerstone.recipes.lock.Semaphore;
import io.cornerstone.recipes.queue.PermanentFailureException;
import io.cornerstone.recipes.released.Peer.Held;
import io.cornerstone.recipes.released.Peer.Item;
import io.cornerstone.recipes.released.Peer.Kind;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.junit.WithCluster;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The recipes of a release share their names with those of this tree. Runs with {@code
 * -Dcornerstone.released=DIR}, a built source tree of the release whose name is the version.
 */
@WithCluster
@EnabledIfSystemProperty(named = "cornerstone.released", matches = ".+")
class ReleasedRecipesIT {
  private static final String SPAN = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private static Class<? extends Peer> releasedType;

  private Client client;
  private Peer released;
  private RecipesPeer current;

  @BeforeAll
  static void load() throws Exception {
    // Stays open: the threads of a closed client can still load classes.
    URLClassLoader loader = RecipesPeer.loaderOf(tree());
    releasedType = loader.loadClass(RecipesPeer.class.getName()).asSubclass(Peer.class);
    assertThat(loader.loadClass(Semaphore.class.getName())).isNotSameAs(Semaphore.class);
  }

  @BeforeEach
  void start(TestCluster cluster, Client client) throws Exception {
    this.client = client;
    released = releasedType.getConstructor(List.class).newInstance(cluster.endpoints());
    current = new RecipesPeer(cluster.endpoints());
  }

  @AfterEach
  void stop() {
    released.close();
    current.close();
  }

  @ParameterizedTest
  @CsvSource({
    "MUTEX, 1, MUTEX",
    "WRITER, 1, WRITER",
    "WRITER, 1, READER",
    "READER, 2, WRITER",
    "PERMIT, 3, PERMIT",
    "LEADER, 1, LEADER"
  })
  void holdersExcludeTheOtherVersion(Kind holding, int holders, Kind waiting) {
    for (Peer first : List.of(released, current)) {
      Peer second = first == released ? current : released;
      String name = holding + "-" + waiting + "-" + (first == released);
      List<Held> holds = new ArrayList<>();
      for (int i = 0; i < holders; i++) { // Shared holds are shared between the versions.
        holds.add(get((i == 1 ? second : first).acquire(holding, name)));
      }
      assertThat(second.tryAcquire(waiting, name)).isEmpty();
      awaitKeys(name, holders);
      CompletableFuture<Held> waiter = second.acquire(waiting, name);
      awaitKeys(name, holders + 1);
      if (holding == Kind.LEADER) {
        assertThat(second.leaderToken(name)).isEqualTo(holds.get(0).token());
      }
      assertThat(waiter).isNotDone();

      holds.forEach(hold -> hold.release().run());

      assertThat(get(waiter).token()).isGreaterThan(holds.get(holders - 1).token());
    }
  }

  @Test
  void severalPermitsCountForTheRelease() {
    try (Session session = get(Session.open(client))) {
      Semaphore semaphore = new Semaphore(session, "several", 3);
      Hold two = get(semaphore.acquire(2));
      Held third = get(released.acquire(Kind.PERMIT, "several"));
      assertThat(released.tryAcquire(Kind.PERMIT, "several")).isEmpty();
      awaitKeys("several", 3);
      CompletableFuture<Hold> all = semaphore.acquire(3);
      awaitKeys("several", 6);
      CompletableFuture<Held> last = released.acquire(Kind.PERMIT, "several");
      two.close();
      awaitKeys("several", 5);
      assertThat(all).isNotDone();

      third.release().run();
      Hold three = get(all);
      awaitKeys("several", 4);
      assertThat(last).isNotDone();
      three.close();

      assertThat(get(last).token()).isGreaterThan(three.fencingToken());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void itemsInEveryStateAreReadWhole(boolean isWrittenByRelease) {
    Peer writer = isWrittenByRelease ? released : current;
    Peer reader = isWrittenByRelease ? current : released;
    String queue = "states-" + isWrittenByRelease;
    writer.put(queue, "dead", 0, Duration.ZERO);
    get(writer.take(queue)).nack().run();
    get(writer.take(queue)).nack().run();
    writer.put(queue, "in flight", 0, Duration.ZERO);
    get(writer.take(queue));
    writer.put(queue, "ready", 0, Duration.ZERO);
    writer.put(queue, "urgent", 5, Duration.ZERO);
    writer.put(queue, "tomorrow", 0, Duration.ofDays(1));
    assertThat(reader.counts(queue)).containsExactly(2L, 1L, 1L, 1L);

    assertThat(handle(reader, queue)).isEqualTo("urgent 1");
    assertThat(handle(reader, queue)).isEqualTo("ready 1");
    writer.put(queue, "soon", 0, Duration.ofMillis(100));
    assertThat(handle(reader, queue)).isEqualTo("soon 1");
    writer.expire();
    assertThat(handle(reader, queue)).isEqualTo("in flight 2");
    assertThat(reader.replayDead(queue)).containsExactly("dead");
    assertThat(handle(reader, queue)).isEqualTo("dead 1");

    assertThat(reader.counts(queue)).containsExactly(0L, 0L, 1L, 0L);
  }

  @Test
  void theReleaseReadsItemsThatHaveFailed() {
    String queue = "failed";
    released.put(queue, "invalid", 0, Duration.ZERO);
    released.put(queue, "unlucky", 0, Duration.ZERO);
    current.failNext(queue, new PermanentFailureException("no such order"));
    current.failNext(queue, new IllegalStateException("the bank is down"));
    assertThat(get(client.kv().get(KeyRange.prefix(queue + "/last-error/"))).count()).isEqualTo(2);

    assertThat(handle(released, queue)).isEqualTo("unlucky 2");
    assertThat(released.counts(queue)).containsExactly(0L, 0L, 0L, 1L);
    assertThat(released.replayDead(queue)).containsExactly("invalid");
    assertThat(handle(released, queue)).isEqualTo("invalid 1");

    assertThat(released.counts(queue)).containsOnly(0L);
    assertThat(current.counts(queue)).containsOnly(0L);
    assertThat(current.replayDead(queue)).isEmpty();
  }

  @Test
  void theReleaseReadsTheCountOfAnItemWhoseWorkerHasDied() {
    String queue = "died";
    current.put(queue, "first", 0, Duration.ZERO);
    current.put(queue, "second", 0, Duration.ZERO);
    get(current.take(queue));
    get(current.take(queue)).nack().run();
    get(current.take(queue));
    current.expire();
    current.put(queue, "third", 0, Duration.ZERO);

    assertThat(handle(released, queue)).isEqualTo("first 2");
    assertThat(handle(released, queue)).isEqualTo("third 1");
    assertThat(released.replayDead(queue)).containsExactly("second");
    assertThat(handle(current, queue)).isEqualTo("second 1");
  }

  private static final class Tracing implements WorkInterceptor {
    @Override
    public void intercept(Invocation work) throws Exception {
      work.proceed();
    }

    @Override
    public Optional<String> onPut(String queue, CompletionStage<Void> ended) {
      return Optional.of(SPAN);
    }
  }

  @Test
  void theReleaseFinishesTracedItemsAndLeavesNoKey() {
    String queue = "traced";
    PutTracer.attach(current.sessions(), new Tracing());
    current.put(queue, "dead", 0, Duration.ZERO);
    get(released.take(queue)).nack().run();
    get(released.take(queue)).nack().run();
    current.put(queue, "soon", 0, Duration.ofMillis(100));
    assertThat(handle(released, queue)).isEqualTo("soon 1");
    current.put(queue, "ready", 0, Duration.ZERO);
    assertThat(released.counts(queue)).containsExactly(1L, 0L, 0L, 1L);
    assertThat(released.replayDead(queue)).containsExactly("dead");
    assertThat(keysOf(queue)).filteredOn(key -> key.contains(SPAN)).hasSize(4);

    assertThat(handle(released, queue)).isEqualTo("dead 1");
    assertThat(handle(released, queue)).isEqualTo("ready 1");
    String id = current.putOnce(queue, "original", "key");
    assertThat(released.putOnce(queue, "duplicate", "key")).isEqualTo(id).contains(SPAN);
    assertThat(released.cancel(queue, id)).isTrue();

    assertThat(released.counts(queue)).containsOnly(0L);
    assertThat(keysOf(queue))
        .allMatch(key -> key.matches("traced/(floor|writers|consumers|waiting).*"));
  }

  private List<String> keysOf(String name) {
    return get(client.kv().get(KeyRange.prefix(name + "/"))).kvs().stream()
        .map(kv -> kv.key().utf8())
        .toList();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHolderGetsTheRequestToRelease(boolean isHeldByRelease) {
    String name = "asked-" + isHeldByRelease;
    CompletableFuture<String> reason = (isHeldByRelease ? released : current).holdUntilAsked(name);

    assertThat((isHeldByRelease ? current : released).requestRelease(name, "repair")).isTrue();
    assertThat(get(reason)).isEqualTo("repair");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deduplicationKeysAndIdsAreShared(boolean isWrittenByRelease) {
    Peer first = isWrittenByRelease ? released : current;
    Peer second = isWrittenByRelease ? current : released;
    String queue = "once-" + isWrittenByRelease;
    String id = first.putOnce(queue, "original", "key");

    assertThat(second.putOnce(queue, "duplicate", "key")).isEqualTo(id);
    assertThat(second.cancel(queue, id)).isTrue();
    assertThat(first.putOnce(queue, "successor", "key")).isNotEqualTo(id);
    assertThat(handle(second, queue)).isEqualTo("successor 1");
  }

  @Test
  void theReleaseSeesOnlyTheItemThatHasReplacedADeadLetter() {
    String letter = released.putOnce("replaced", "bad", "key");
    for (int i = 0; i < 2; i++) {
      get(released.take("replaced")).nack().run();
    }
    assertThat(released.counts("replaced")).containsExactly(0L, 0L, 0L, 1L);

    String id = current.putOnce("replaced", "corrected", "key");

    assertThat(released.replayDead("replaced")).isEmpty();
    assertThat(released.putOnce("replaced", "duplicate", "key")).isEqualTo(id).isNotEqualTo(letter);
    assertThat(handle(released, "replaced")).isEqualTo("corrected 1");
    assertThat(released.counts("replaced")).containsOnly(0L);
    assertThat(keysOf("replaced/unique")).isEmpty();
  }

  @Test
  void shardsOfBothVersionsAddUp() {
    for (int i = 1; i <= 10; i++) {
      assertThat((i % 2 == 0 ? released : current).addSharded("sharded", 3)).isEqualTo(3L * i);
    }
  }

  @Test
  void bothVersionsWorkOnOneQueue() {
    int each = 20;
    List<String> handled = new CopyOnWriteArrayList<>();
    List<CompletableFuture<Void>> threads = new ArrayList<>();
    for (int t = 0; t < 4; t++) {
      Peer peer = t % 2 == 0 ? released : current;
      int first = t * each;
      threads.add(repeat(each, i -> peer.put("mixed", "" + (first + i), 0, Duration.ZERO)));
      threads.add(repeat(each, i -> handled.add(handle(peer, "mixed"))));
    }
    threads.forEach(RecipesPeer::get);

    assertThat(handled)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(0, 4 * each).mapToObj(i -> i + " 1").toList());
    assertThat(released.counts("mixed")).containsOnly(0L);
    assertThat(current.counts("mixed")).containsOnly(0L);
  }

  @Test
  void incrementsOfBothVersionsAddUp() {
    get(released.add("counter", 1_000));
    assertThat(current.count("counter")).isEqualTo(1_000);
    List<Long> results = new CopyOnWriteArrayList<>();

    List.of(released, current, released, current).stream()
        .map(peer -> repeat(15, i -> results.add(get(peer.add("counter", 1)))))
        .toList()
        .forEach(RecipesPeer::get);

    assertThat(results)
        .containsExactlyInAnyOrderElementsOf(LongStream.rangeClosed(1_001, 1_060).boxed().toList());
    assertThat(released.count("counter")).isEqualTo(1_060);
    assertThat(current.count("counter")).isEqualTo(1_060);
  }

  @Test
  void bothVersionsSeeAllRegistrations() {
    released.register("service", "old:1");
    current.register("service", "new:1");

    assertThat(current.instances("service")).containsExactlyInAnyOrder("old:1", "new:1");
    assertThat(released.instances("service")).containsExactlyInAnyOrder("old:1", "new:1");
  }

  private static Path tree() {
    return Path.of(System.getProperty("cornerstone.released"));
  }

  /** Takes and acknowledges an item. Returns its payload and its number of deliveries. */
  private static String handle(Peer peer, String queue) {
    Item item = get(peer.take(queue));
    item.ack().run();
    return item.payload() + " " + item.deliveries();
  }

  private static CompletableFuture<Void> repeat(int times, IntConsumer action) {
    return CompletableFuture.runAsync(
        () -> IntStream.range(0, times).forEach(action), task -> new Thread(task).start());
  }

  private void awaitKeys(String name, int count) {
    Eventually.holds(
        count + " keys under " + name,
        Duration.ofSeconds(30),
        () -> get(client.kv().get(KeyRange.prefix(name + "/"))).count() == count);
  }
}
