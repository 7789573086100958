package io.cornerstone.recipes.job.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.JobRecord.Outcome;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.job.internal.layout.HistoryLine;
import io.cornerstone.recipes.job.internal.layout.Instances;
import io.cornerstone.recipes.job.internal.layout.JobView;
import io.cornerstone.recipes.job.internal.layout.LiveKeys;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Reads and controls a job without running it. A write of unknown outcome is not repeated. */
public final class JobStore {
  private final Client client;
  private final JobKeys keys;

  public JobStore(Client client, JobKeys keys) {
    this.client = client;
    this.keys = keys;
  }

  /** Reads the job. The result is empty if there is no such job. */
  public CompletableFuture<Optional<JobView>> view() {
    return client.kv().get(keys.live()).thenApply(found -> JobView.of(keys, found.kvs()));
  }

  /** Reads the history, with the newest line first. */
  public CompletableFuture<List<HistoryLine>> history() {
    return client.kv().get(keys.history()).thenApply(found -> HistoryLine.of(keys, found.kvs()));
  }

  /** Requests a run. The result is false if there is no such job. */
  public CompletableFuture<Boolean> runNow() {
    return ifExists(Op.put(keys.requested(), Bytes.EMPTY));
  }

  /** Pauses the job. The result is false if there is no such job. */
  public CompletableFuture<Boolean> pause() {
    return ifExists(Op.put(keys.paused(), Bytes.EMPTY));
  }

  /** Ends a pause. The result is false if there is no such job. */
  public CompletableFuture<Boolean> resume() {
    return ifExists(Op.delete(keys.paused()));
  }

  /**
   * Records a run as stopped, and tells its instance to interrupt it. One transaction does both, so
   * the run is not repeated even if that instance dies. The result is false if the run has ended.
   *
   * @param run is its {@link JobView#runToken}
   */
  public CompletableFuture<Boolean> stop(long run) {
    return live()
        .thenCompose(live -> {
          if (live.hold().isEmpty() || live.runToken() != run) {
            return ParkingFuture.completedFuture(false);
          }
          KeyValue hold = live.hold().get();
          List<Op> writes = new ArrayList<>();
          // A put that names the lease would need the rights to all keys of that session.
          writes.add(Op.put(hold.key(), hold.value(), PutOptions.DEFAULT.withIgnoreLease()));
          live.state()
              .map(state -> Change.from(state).stop(JobClock.now(client)))
              .ifPresent(change -> writes.addAll(change.writes(keys)));
          return client
              .txn()
              .when(
                  isUnchanged(hold),
                  Compare.modRevision(keys.state(), Relation.EQUAL, live.stateRevision()))
              .then(writes)
              .commit()
              .thenCompose( // A run changes its state at most twice, so this ends.
                  result -> result.succeeded() ? ParkingFuture.completedFuture(true) : stop(run));
        });
  }

  /**
   * Deletes the hold of a run that is stuck. The result is false if the run has ended, or is not
   * stuck. While no run has the job, this gives up the runs that have outlasted their sessions.
   *
   * @param run is its {@link JobView#runToken}
   */
  public CompletableFuture<Boolean> giveUp(long run) {
    return live()
        .thenCompose(live -> {
          if (live.hold().isEmpty() && run == 0) {
            return giveUpAwaited(live);
          } else if (!live.isStuck() || live.runToken() != run) {
            return ParkingFuture.completedFuture(false);
          }
          KeyValue hold = live.hold().orElseThrow();
          long line = live.state().map(state -> state.lines() - 1).orElse(0L);
          return giveUp(line, hold.key(), () -> List.of(isUnchanged(hold)));
        });
  }

  /** Deletes a hold, and notes that in the line of its run. */
  CompletableFuture<Boolean> giveUp(long line, Bytes hold, Guard run) {
    Instant now = JobClock.now(client);
    return rewrite(line, old -> old.givenUp(now))
        .thenCompose(put -> client.txn().guardedBy(run).then(put).then(Op.delete(hold)).commit())
        .thenApply(TxnResult::succeeded);
  }

  /** Such a run has no key left, so the declaration of its instance carries the request. */
  private CompletableFuture<Boolean> giveUpAwaited(LiveKeys live) {
    List<Compare> declared = new ArrayList<>();
    List<Op> writes = new ArrayList<>();
    for (Instances.Instance one : live.instances().stream().toList()) {
      if (one.declared().awaitedRun() != 0) {
        Bytes key = keys.instance(one.lease());
        declared.add(Compare.exists(key));
        writes.add(
            Op.put(key, one.declared().givenUp().encode(), PutOptions.DEFAULT.withIgnoreLease()));
      }
    }
    return writes.isEmpty()
        ? ParkingFuture.completedFuture(false)
        : client.txn().when(declared).then(writes).commit().thenApply(TxnResult::succeeded);
  }

  /** Sets the end of a line of the history to now, while its run still has the job. */
  CompletableFuture<Void> moveEnd(long number, Guard run) {
    Instant now = JobClock.now(client);
    return rewrite(number, line -> line.withEnd(now))
        .thenCompose(put -> client.txn().guardedBy(run).then(put).commit())
        .thenAccept(result -> {});
  }

  /** Returns the write that changes the line of a run, or no write if there is no such line. */
  private CompletableFuture<List<Op>> rewrite(long number, UnaryOperator<HistoryLine> change) {
    Bytes key = keys.line(number);
    return client
        .kv()
        .get(key)
        .thenApply(found ->
            found.first().flatMap(kv -> HistoryLine.decode(kv.value())).stream()
                .filter(line -> line.number() == number && line.outcome() != Outcome.MISSED)
                .<Op>map(line -> Op.put(key, change.apply(line).encode()))
                .toList());
  }

  private CompletableFuture<LiveKeys> live() {
    return client.kv().get(keys.live()).thenApply(found -> LiveKeys.among(keys, found.kvs()));
  }

  private static Compare isUnchanged(KeyValue hold) {
    return Compare.createRevision(hold.key(), Relation.EQUAL, hold.createRevision());
  }

  /**
   * Deletes all keys of the job. The result is false while an instance declares or runs the job.
   */
  public CompletableFuture<Boolean> delete() {
    return client
        .txn()
        .when(noKeyUnder(keys.instances()), noKeyUnder(keys.running()))
        .then(Op.delete(keys.state()), Op.delete(keys.paused()), Op.delete(keys.requested()))
        .then(
            IntStream.range(0, JobKeys.HISTORY_LINES)
                .mapToObj(number -> Op.delete(keys.line(number)))
                .toList())
        .commit()
        .thenApply(TxnResult::succeeded);
  }

  private static Compare noKeyUnder(Bytes prefix) {
    return new Compare.CreateRevision(KeyRange.prefix(prefix), Relation.EQUAL, 0);
  }

  private CompletableFuture<Boolean> ifExists(Op op) {
    return client
        .txn()
        .when(Compare.exists(keys.state()))
        .then(op)
        .commit()
        .thenApply(TxnResult::succeeded);
  }
}
