package io.cornerstone.testkit.history.client;

import static io.cornerstone.testkit.history.Verdicts.assertExplained;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.fake.Tap;
import io.cornerstone.client.fake.TestSeeds;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.cluster.WatchedEvents;
import io.cornerstone.testkit.history.Call;
import io.cornerstone.testkit.history.History;
import io.cornerstone.testkit.history.Invocation;
import io.cornerstone.testkit.history.Outcome;
import io.cornerstone.testkit.history.Registers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Histories of three members, and of layers above them that break a guarantee on purpose. */
@Timeout(180)
class ClientHistoryIT {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final Duration LOST_AFTER = Duration.ofSeconds(3); // A leader may lose a call.
  private static final int CLIENTS = 4;
  private static final int OPERATIONS = 120;

  private static TestCluster cluster;
  private static Client client;

  private final ClientHistory history = new ClientHistory();

  @Test
  void theTimelineShowsTheFaultsOfTheCluster() {
    history.record("anna", client);
    history.record("bert", client);
    cluster.faults().begin("the lights are out", () -> {}, () -> {}).close();

    assertThat(history.calls().surroundings())
        .filteredOn(bar -> bar.text().equals("the lights are out"))
        .singleElement()
        .satisfies(bar -> assertThat(bar.lane()).isEqualTo("faults"));
  }

  @Test
  void aClientThatIsRecordedAgainGetsAnotherName() {
    Client anna = history.record("anna", history.record("client", client));
    anna.kv().withTimeout(PATIENCE).put("named", "once").join();

    assertThat(history.calls().calls())
        .singleElement()
        .satisfies(call -> assertThat(call.process()).isEqualTo("anna"));
  }

  @BeforeAll
  static void start() {
    cluster = TestCluster.start(3);
    client = cluster.newClient();
  }

  @AfterAll
  static void stop() {
    client.close();
    cluster.close();
  }

  @Test
  void threeMembersKeepTheirGuaranteesWhileTheLeaderRestarts() {
    List<Client> clients = new ArrayList<>();
    List<CompletableFuture<Void>> workers = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      Client recorded = history.record("client " + i, cluster.newClient());
      clients.add(recorded);
      recorded.watch().prefix("real/").listen(event -> {});
      recorded.watch().prefix("real/").withProgressNotify().listen(new Silent());
      int seed = i;
      workers.add(
          CompletableFuture.runAsync(
              () -> work(recorded, new SplittableRandom(TestSeeds.vary(seed))),
              task -> new Thread(task, "worker-" + seed).start()));
    }
    TestMember leader = cluster.awaitLeader();
    leader.stop();
    cluster.awaitLeader();
    leader.restart();
    workers.forEach(CompletableFuture::join);

    assertExplained(history.verdict(Duration.ofSeconds(60)));
    clients.forEach(Client::close);
    List<Call<Op>> calls = history.calls().calls();
    assertThat(calls).hasSize(CLIENTS * OPERATIONS);
    assertThat(calls.stream().filter(call -> call.outcome().kind() == Outcome.Kind.RETURNED))
        .hasSizeGreaterThan(CLIENTS * OPERATIONS / 2);
  }

  private static void work(Keyspace keyspace, SplittableRandom random) {
    Kv kv = keyspace.kv().withTimeout(LOST_AFTER);
    for (int i = 0; i < OPERATIONS; i++) {
      String key = "real/" + random.nextInt(5);
      String value = "v" + random.nextInt(1000);
      CompletableFuture<?> call =
          switch (random.nextInt(6)) {
            case 0, 1 -> kv.get(key);
            case 2 -> kv.get(KeyRange.prefix("real/"));
            case 3 -> kv.put(key, value);
            case 4 -> kv.delete(key);
            default ->
                keyspace
                    .txn()
                    .withTimeout(LOST_AFTER)
                    .when(Compare.version(key, Relation.LESS, 3))
                    .then(Op.put(key, value), Op.put("real/both", value))
                    .otherwise(Op.get(key), Op.delete("real/both"))
                    .commit();
          };
      call.handle((result, failure) -> true).join(); // Some calls may have no leader.
    }
  }

  /** The same for the operations of an application, here a register on top of two requests. */
  @Test
  void aRegisterThatReadsBeforeItWritesIsNotAtomic() {
    History<Invocation> registers = new History<>(Registers.MODEL);
    Kv kv = client.kv().withTimeout(PATIENCE);
    registers.run("anna", Registers.write("x", "0"), () -> kv.put("x", "0").join());
    String annasView = kv.get("x").join().first().orElseThrow().value().utf8();
    registers.call(
        "bert",
        Registers.compareAndSet("x", "0", "1"),
        () ->
            client
                .txn()
                .when(Compare.value("x", Relation.EQUAL, "0"))
                .then(Op.put("x", "1"))
                .commit()
                .join()
                .succeeded());
    registers.check();
    registers.call(
        "anna",
        Registers.compareAndSet("x", "0", "2"),
        () -> annasView.equals("0") && kv.put("x", "2").join().revision() > 0);
    assertThatThrownBy(registers::check).hasMessageContaining("it should return false");
  }

  @Test
  void aStaleReadIsFound() {
    List<Object> answers = new ArrayList<>();
    Keyspace stale =
        new Tap(
            client,
            call -> {
              if (!call.is("get")) {
                return call.proceed();
              }
              answers.add(call.proceed());
              return answers.get(0);
            });
    Kv anna = history.record("anna", client).kv().withTimeout(PATIENCE);
    Kv bert = history.record("bert", stale).kv();
    anna.put("stale", "1").join();
    bert.get("stale").join();
    anna.put("stale", "2").join();
    bert.get("stale").join();
    assertThatThrownBy(history::check)
        .hasMessageStartingWith("bert: get stale → 1 (revision ")
        .hasMessageContaining("it is older than \"put stale = 2 → revision ");
  }

  @Test
  void aLostWriteIsFound() {
    Keyspace forgetful =
        new Tap(
            client,
            call ->
                call.is("put") && call.arguments()[1].equals(Bytes.of("2"))
                    ? client.kv().get("lost").thenApply(read -> acknowledged(read.header()))
                    : call.proceed());
    Kv anna = history.record("anna", forgetful).kv();
    anna.put("lost", "1").join();
    anna.put("lost", "2").join();
    client.kv().put("unrelated", "3").join();
    client.kv().put("unrelated", "4").join();
    anna.get("lost").join();
    assertThatThrownBy(history::check)
        .hasMessageStartingWith("anna: get lost → 1 (revision ")
        .hasMessageContaining("This cannot be explained: lost is 2 (revision ");
  }

  private static PutResult acknowledged(Header header) {
    Header next = new Header(1, 1, header.revision() + 1, header.raftTerm());
    return new PutResult(next, Optional.empty());
  }

  @Test
  void aRepeatedEventIsFound() {
    receiveTwoEvents("twice", 2);
    assertThatThrownBy(history::check)
        .hasMessageStartingWith("bert received twice = 1 (revision ")
        .hasMessageContaining(" again.");
  }

  @Test
  void aMissingEventIsFound() {
    receiveTwoEvents("never", 0);
    assertThatThrownBy(history::check)
        .hasMessageStartingWith("bert did not receive never = 1 (revision ");
  }

  /** Delivers the first event several times, or never. */
  private void receiveTwoEvents(String key, int times) {
    WatchedEvents handled = new WatchedEvents();
    Keyspace broken =
        new Tap(
            client,
            call -> {
              if (call.is("listen") && call.arguments()[0] instanceof WatchListener listener) {
                call.arguments()[0] = new FirstRepeated(listener, times, handled);
              }
              return call.proceed();
            });
    history.record("bert", broken).watch().key(key).listen(new Silent()).created().join();
    Kv anna = history.record("anna", client).kv().withTimeout(PATIENCE);
    handled.await(anna.put(key, "1").join().revision());
    anna.put(key, "2").join();
  }

  private record FirstRepeated(WatchListener listener, int times, WatchedEvents handled)
      implements WatchListener {
    @Override
    public void onEvents(WatchBatch batch) {
      boolean isFirst = ((WatchEvent.Put) batch.events().get(0)).kv().value().utf8().equals("1");
      for (int i = 0; i < (isFirst ? times : 1); i++) {
        listener.onEvents(batch);
      }
      handled.onEvents(batch);
    }

    @Override
    public void onClosed(WatchEnd end) {
      listener.onClosed(end);
    }
  }

  private record Silent() implements WatchListener {
    @Override
    public void onEvents(WatchBatch batch) {}

    @Override
    public void onClosed(WatchEnd end) {}
  }
}
