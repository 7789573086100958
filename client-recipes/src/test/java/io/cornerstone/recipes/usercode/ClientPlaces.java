package io.cornerstone.recipes.usercode;

import static io.cornerstone.recipes.usercode.Trial.PATIENCE;
import static io.cornerstone.recipes.usercode.Trial.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.cache.Cache;
import io.cornerstone.client.cache.CacheChange;
import io.cornerstone.client.cache.CacheListener;
import io.cornerstone.client.cache.CacheState;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.election.ElectionService;
import io.cornerstone.client.election.LeaderResult;
import io.cornerstone.client.kv.ScanOptions;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.ClientObserver;
import io.cornerstone.client.stm.Stm;
import io.cornerstone.client.stm.StmKey;
import io.cornerstone.client.view.Namespace;
import io.cornerstone.client.watch.Watch;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

/** Where the client calls the user's code. */
final class ClientPlaces {
  static final List<Place> ALL =
      List.of(
          new Place("stage of a future", ClientPlaces::stageOfAFuture),
          new Place("watch consumer", ClientPlaces::watchConsumer),
          new Place("watch listener", ClientPlaces::watchListener),
          new Place("resyncing listener", ClientPlaces::resyncingListener),
          new Place("end of a watcher", ClientPlaces::endOfAWatcher),
          new Place("watch subscriber", ClientPlaces::watchSubscriber),
          new Place("scan subscriber", ClientPlaces::scanSubscriber),
          new Place("source of putAll", ClientPlaces::sourceOfPutAll),
          new Place("cache listener", ClientPlaces::cacheListener),
          new Place("cache codec", ClientPlaces::cacheCodec),
          new Place("keep alive listener", ClientPlaces::keepAliveListener),
          new Place("election service listener", ClientPlaces::electionServiceListener),
          new Place("observer", ClientPlaces::observer),
          new Place("start of a call", ClientPlaces::startOfACall),
          new Place("end of a call", ClientPlaces::endOfACall),
          new Place("token supplier", ClientPlaces::tokenSupplier),
          new Place("stm body", ClientPlaces::stmBody),
          new Place("stm stage", ClientPlaces::stmStage),
          new Place("blocking stm body", ClientPlaces::blockingStmBody),
          new Place("stm codec", ClientPlaces::stmCodec));

  private ClientPlaces() {}

  private static void stageOfAFuture(Trial trial) throws Exception {
    trial.checkOutcome(trial.client.kv().get(trial.key).thenApplyAsync(trial::pass));
  }

  private static void watchConsumer(Trial trial) throws Exception {
    await(
        trial
            .own(trial.client.watch().key(trial.key).listen(event -> trial.listen(text(event))))
            .created());
    trial.checkNextValueArrives(trial::put);
  }

  private static void watchListener(Trial trial) throws Exception {
    startListener(trial.client.watch(), trial);
    trial.checkNextValueArrives(trial::put);
  }

  private static void resyncingListener(Trial trial) throws Exception {
    startListener(trial.client.watch().resyncAfterCompaction(), trial);
    trial.checkNextValueArrives(trial::put);
  }

  private static void endOfAWatcher(Trial trial) throws Exception {
    Watcher watcher = startListener(trial.client.watch(), trial);
    watcher.close();
    trial.checkOthersAndRelease();
    await(watcher.ended());
  }

  private static void watchSubscriber(Trial trial) throws Exception {
    long revision = await(trial.client.kv().put(trial.key, "x")).revision();
    trial.checkOutcome(
        takeOne(trial.client.watch().key(trial.key).from(revision).publish(), trial));
  }

  private static void scanSubscriber(Trial trial) throws Exception {
    trial.put("x");
    trial.checkOutcome(
        takeOne(trial.client.kv().scan(KeyRange.prefix(trial.key), ScanOptions.DEFAULT), trial));
  }

  private static void sourceOfPutAll(Trial trial) throws Exception {
    trial.checkOutcome(
        trial
            .client
            .kv()
            .putAll(
                () -> List.of(trial.pass(Map.entry(Bytes.of(trial.key), Bytes.EMPTY))).iterator()));
  }

  private static void cacheListener(Trial trial) throws Exception {
    Cache<String> cache = trial.own(await(Cache.open(trial.client, trial.key, Codec.UTF8).ready()));
    cache.listen(changes -> trial.listen(text(changes)));
    cache.listen(changes -> trial.note("other " + text(changes)));
    trial.put("first");
    trial.checkOthers();
    trial.put("second");
    trial.awaitReceived("other second");
    trial.release();
    trial.awaitReceived("second");
  }

  private static void cacheCodec(Trial trial) throws Exception {
    Cache<String> cache = openCache(trial);
    await(cache.ready());
    trial.put("first");
    trial.checkOthers();
    await(trial.onOwnThread(() -> cache.get(trial.key)));
    trial.release();
    trial.put("second");
    trial.awaitReceived("second");
    assertThat(cache.state()).isEqualTo(new CacheState.Current());
  }

  private static void keepAliveListener(Trial trial) throws Exception {
    KeepAlive lease =
        await(trial.client.leases().grantAndKeepAlive(Duration.ofMinutes(1), trial::listen));
    lease.close();
    trial.checkOthersAndRelease();
    await(lease.ended());
  }

  private static void electionServiceListener(Trial trial) throws Exception {
    Session session = trial.own(await(Session.open(trial.client)));
    ElectionService elections = trial.client.electionService();
    await(elections.campaign(Bytes.of(trial.key), session.leaseId(), Bytes.EMPTY));
    CompletableFuture<LeaderResult> seen = new CompletableFuture<>();
    CompletableFuture<Void> observing =
        elections.observe(trial.key, leader -> seen.complete(trial.pass(leader)));
    trial.checkOutcome(CompletableFuture.anyOf(seen, observing));
    observing.cancel(false);
  }

  private static void observer(Trial trial) throws Exception {
    for (Runnable code : List.<Runnable>of(() -> trial.listen("own"), () -> trial.note("other"))) {
      trial.own(
          trial.client.observe(
              new ClientObserver() {
                @Override
                public void watcherStarted() {
                  code.run();
                }
              }));
    }
    trial.own(trial.client.watch().key(trial.key).listen(event -> {}));
    trial.checkOthers();
    trial.awaitReceived("other");
    trial.release();
    trial.awaitReceived("own");
  }

  private static void startOfACall(Trial trial) throws Exception {
    observePut(() -> trial.pass(CallObserver.NONE), trial);
  }

  private static void endOfACall(Trial trial) throws Exception {
    observePut(() -> trial::listen, trial);
  }

  private static void tokenSupplier(Trial trial) throws Exception {
    ClientConfig config =
        trial
            .client
            .config()
            .withCallTimeout(PATIENCE)
            .withTokenSupplier(() -> trial.pass("token"));
    Client client = trial.own(Client.connect(config));
    // Without access control, etcd 3.4 refuses a call on keys that has a token.
    var read = client.cluster().memberList(false);
    trial.checkOthers();
    await(client.diagnose());
    trial.release();
    await(read);
  }

  private static void stmBody(Trial trial) throws Exception {
    trial.checkOutcome(Stm.of(trial.client).run(tx -> tx.get(trial.pass(trial.key))));
  }

  private static void stmStage(Trial trial) throws Exception {
    trial.checkOutcome(Stm.of(trial.client).run(tx -> tx.get(trial.key).thenApply(trial::pass)));
  }

  private static void blockingStmBody(Trial trial) throws Exception {
    Stm stm = Stm.of(trial.client);
    trial.checkOutcome(trial.onOwnThread(() -> stm.call(tx -> trial.pass(tx.get(trial.key)))));
  }

  private static void stmCodec(Trial trial) throws Exception {
    trial.put("x");
    trial.checkOutcome(Stm.of(trial.client).run(tx -> tx.get(StmKey.of(trial.key, trial.codec()))));
  }

  private static Watcher startListener(Watch watch, Trial trial) {
    WatchListener listener =
        new WatchListener() {
          @Override
          public void onEvents(WatchBatch batch) {
            batch.events().forEach(event -> trial.listen(text(event)));
          }

          @Override
          public void onClosed(WatchEnd end) {
            trial.listen(end);
          }
        };
    Watcher watcher = trial.own(watch.key(trial.key).listen(listener));
    await(watcher.created());
    return watcher;
  }

  private static Cache<String> openCache(Trial trial) {
    Cache<String> cache = trial.own(Cache.open(trial.client, trial.key, trial.codec()));
    cache.listen(
        new CacheListener<>() {
          @Override
          public void onChanges(List<CacheChange<String>> changes) {
            trial.note(text(changes));
          }

          @Override
          public void onUndecodable(Bytes key, long modRevision, RuntimeException cause) {
            trial.report(cause);
          }
        });
    return cache;
  }

  private static CompletableFuture<?> takeOne(Flow.Publisher<?> publisher, Trial trial) {
    CompletableFuture<Object> taken = new CompletableFuture<>();
    publisher.subscribe(
        new Flow.Subscriber<Object>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            var _ = taken.thenRun(subscription::cancel);
            subscription.request(1);
          }

          @Override
          public void onNext(Object item) {
            taken.complete(trial.pass(item));
          }

          @Override
          public void onError(Throwable failure) {
            taken.completeExceptionally(failure);
          }

          @Override
          public void onComplete() {}
        });
    return taken;
  }

  private static void observePut(Supplier<CallObserver> onStart, Trial trial) throws Exception {
    trial.own(
        trial.client.observe(
            new ClientObserver() {
              @Override
              public CallObserver callStarted(String method) {
                return method.endsWith("/Put") ? onStart.get() : CallObserver.NONE;
              }
            }));
    Keyspace view = Namespace.of(trial.client, "view/"); // A view replaces the future of the call.
    var put = trial.onOwnThread(() -> await(view.kv().put(trial.key, "x")));
    trial.checkOthersAndRelease();
    await(put);
  }

  private static String text(WatchEvent event) {
    return ((WatchEvent.Put) event).kv().value().utf8();
  }

  private static String text(List<CacheChange<String>> changes) {
    return changes.getLast().after().orElseThrow().value();
  }
}
