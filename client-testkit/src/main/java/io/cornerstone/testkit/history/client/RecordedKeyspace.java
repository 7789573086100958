package io.cornerstone.testkit.history.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.client.lease.Leases;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.watch.Watch;
import java.util.List;
import java.util.concurrent.Executor;

/** A key space whose calls are recorded. */
record RecordedKeyspace(Keyspace keyspace, ClientHistory history, String process)
    implements Keyspace {
  RecordedKeyspace {
    requireNonNull(keyspace, "keyspace");
    requireNonNull(process, "process");
  }

  @Override
  public Kv kv() {
    return new RecordedKv(keyspace.kv(), this::txn, this, history.calls(), process);
  }

  @Override
  public Txn txn() {
    Op.Nested empty = new Op.Nested(List.of(), List.of(), List.of());
    return new RecordedTxn(keyspace.txn(), empty, history.calls(), process);
  }

  @Override
  public Watch watch() {
    WatchLog.Scope all = new WatchLog.Scope(KeyRange.all(), 0, true, true, false);
    return new RecordedWatch(keyspace.watch(), all, history, process);
  }

  @Override
  public Leases leases() {
    return keyspace.leases();
  }

  @Override
  public Executor callbackExecutor() {
    return keyspace.callbackExecutor();
  }
}
