package io.cornerstone.testkit.history.client;

import static io.cornerstone.testkit.history.Verdicts.assertExplained;
import static io.cornerstone.testkit.history.Verdicts.assertUnexplained;
import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Header;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.testkit.history.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three writes, and watchers that receive them correctly or not. */
class WatchCheckTest {
  private final ClientHistory history = new ClientHistory();
  private final WatchLog log = history.watcher("watcher", KeyRange.prefix("k"), 2);

  @BeforeEach
  void write() {
    history.calls().call("anna", Op.put("k1", "a"), () -> new PutResult(at(2), Optional.empty()));
    history.calls().call("anna", Op.put("x", "b"), () -> new PutResult(at(3), Optional.empty()));
    history.calls().call("anna", Op.put("k1", "c"), () -> new PutResult(at(4), Optional.empty()));
    history.calls().call("anna", Op.delete("k1"), () -> new DeleteResult(at(5), 1, List.of()));
  }

  private static Header at(long revision) {
    return new Header(1, 1, revision, 1);
  }

  private static WatchEvent put(long revision, String value) {
    Bytes key = Bytes.of("k1");
    return new WatchEvent.Put(
        new KeyValue(key, Bytes.of(value), 2, revision, 1, LeaseId.NONE), Optional.empty());
  }

  private static WatchEvent deletion(long revision) {
    return new WatchEvent.Delete(Bytes.of("k1"), revision, Optional.empty());
  }

  private void receive(WatchEvent... events) {
    Stream.of(events).forEach(log::received);
  }

  private Verdict verdict() {
    return history.verdict(Duration.ofSeconds(60));
  }

  @Test
  void allInOrder() {
    receive(put(2, "a"), put(4, "c"), deletion(5));
    assertExplained(verdict());
  }

  @Test
  void theStoreNeedNotBeEmptyAtFirst() {
    receive(put(1, "old"), put(2, "a"), put(4, "c"), deletion(5));
    assertExplained(verdict());
  }

  @Test
  void waitsForLateEvents() {
    receive(put(2, "a"));
    CompletableFuture<Void> late =
        CompletableFuture.runAsync(
            () -> receive(put(4, "c"), deletion(5)),
            CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS));
    assertExplained(verdict());
    late.join();
  }

  @Test
  void anInterruptedCheckBlamesNoWatcher() {
    receive(put(2, "a"));
    Thread.currentThread().interrupt();
    Verdict verdict = verdict();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(verdict).isInstanceOf(Verdict.Undecided.class);
  }

  @Test
  void clientsMayWriteDuringTheCheck() {
    receive(put(2, "a"));
    CompletableFuture<Void> late =
        CompletableFuture.runAsync(
            () -> {
              PutResult result = new PutResult(at(6), Optional.empty());
              history.calls().call("anna", Op.put("k1", "d"), () -> result);
              List<WatchEvent> events = List.of(put(4, "c"), deletion(5), put(6, "d"));
              log.received(new WatchBatch(at(6), events));
            },
            CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS));
    assertExplained(verdict());
    late.join();
  }

  @Test
  void onlyChangesBeforeTheCheckMustArrive() {
    receive(put(2, "a"), put(4, "c"));
    WatchCheck check = new WatchCheck(history.calls().calls());
    assertThat(check.first(List.of(log.view()), 4)).isEmpty();
    assertThat(check.first(List.of(log.view()), 5)).isPresent();
  }

  @Test
  void aClosedWatcherNeedNotReceiveTheRest() {
    receive(put(2, "a"));
    log.close();
    assertExplained(verdict());
  }

  /** A key that was created and deleted before the compaction is not reported. */
  @Test
  void aResyncMayHaveNoEvents() {
    log.close();
    WatchLog.Scope scope = new WatchLog.Scope(KeyRange.prefix("k"), 2, true, true, true);
    WatchLog resyncing = history.watcher("resyncing", scope);
    resyncing.progress(5);
    assertExplained(verdict());
  }

  /** Servers report progress of watchers that start in the future, too. */
  @Test
  void progressBeforeTheFirstRevisionChangesNothing() {
    log.close();
    WatchLog.Scope scope = new WatchLog.Scope(KeyRange.prefix("k"), 5, true, true, true);
    WatchLog resyncing = history.watcher("resyncing", scope);
    resyncing.progress(2);
    resyncing.received(deletion(5));
    assertExplained(verdict());
  }

  @Test
  void aMissingEvent() {
    receive(put(2, "a"), deletion(5));
    assertUnexplained(
        verdict(),
        "watcher did not receive k1 = c (revision 4).",
        "put k1 = c → revision 4",
        "received k1 = a (revision 2)",
        "received the deletion of k1 (revision 5)");
  }

  @Test
  void anEventTwice() {
    receive(put(2, "a"), put(4, "c"), put(4, "c"), deletion(5));
    assertUnexplained(
        verdict(),
        "watcher received k1 = c (revision 4) again.",
        "put k1 = c → revision 4",
        "received k1 = c (revision 4)",
        "received k1 = c (revision 4)");
  }

  @Test
  void eventsInTheWrongOrder() {
    receive(put(4, "c"), put(2, "a"), deletion(5));
    assertUnexplained(
        verdict(),
        "watcher received k1 = a (revision 2) after k1 = c (revision 4).",
        "put k1 = a → revision 2",
        "received k1 = c (revision 4)",
        "received k1 = a (revision 2)");
  }

  @Test
  void anotherValueThanWritten() {
    receive(put(2, "b"));
    assertUnexplained(
        verdict(),
        "received k1 = b (revision 2), but the recorded write is k1 = a (revision 2).",
        "put k1 = a → revision 2",
        "received k1 = b (revision 2)");
  }

  @Test
  void anEventWithoutAWrite() {
    receive(put(2, "a"), put(3, "a"));
    assertUnexplained(
        verdict(),
        "received k1 = a (revision 3), which no recorded call has written.",
        "put x = b → revision 3",
        "received k1 = a (revision 2)",
        "received k1 = a (revision 3)");
  }

  @Test
  void anEventAfterTheReportOfItsRevision() {
    receive(put(2, "a"));
    log.progress(4);
    receive(put(4, "c"));
    assertUnexplained(
        verdict(),
        "after the report that all changes up to revision 4 had been delivered",
        "put k1 = c → revision 4",
        "received k1 = a (revision 2)",
        "received k1 = c (revision 4)");
  }

  @Test
  void aRevisionInTwoBatches() {
    Bytes other = Bytes.of("k2");
    WatchEvent second = new WatchEvent.Delete(other, 2, Optional.empty());
    log.received(new WatchBatch(at(2), List.of(put(2, "a"))));
    log.received(new WatchBatch(at(2), List.of(second)));
    assertUnexplained(
        verdict(),
        "the deletion of k2 (revision 2) separately from k1 = a (revision 2)",
        "put k1 = a → revision 2",
        "received k1 = a (revision 2)",
        "received the deletion of k2 (revision 2)");
  }

  @Test
  void watchersAreComparedWithEachOther() {
    receive(put(2, "a"), put(4, "c"), deletion(5));
    WatchLog second = history.watcher("second", KeyRange.all(), 5);
    log.received(7, Bytes.of("k3"), Optional.of(Bytes.of("d")));
    second.received(deletion(5));
    second.received(8, Bytes.of("y"), Optional.empty());
    assertUnexplained(
        verdict(),
        "second did not receive k3 = d (revision 7).",
        "received k3 = d (revision 7)",
        "received the deletion of k1 (revision 5)",
        "received the deletion of y (revision 8)");
  }
}
