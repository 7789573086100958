package io.cornerstone.cli.ctl.command;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.keys.KeyOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** Copies the keys under a prefix at one revision, then every later change. */
final class MirrorRun implements WatchListener {
  private static final long PAGE = 1000;

  private final Client from;
  private final Client to;
  private final Bytes prefix;
  private final Bytes target;
  private final int opsMax;
  private final AtomicLong total = new AtomicLong();
  private final CompletableFuture<WatchEnd> ended = new CompletableFuture<>();

  /**
   * @param target prefix that replaces {@code prefix} at the destination
   * @param opsMax maximum number of operations in a transaction
   */
  MirrorRun(Client from, Client to, Bytes prefix, Bytes target, int opsMax) {
    this.from = from;
    this.to = to;
    this.prefix = prefix;
    this.target = target;
    this.opsMax = opsMax;
  }

  /**
   * Copies the keys and starts to follow changes. The future completes when the watch ends, and
   * fails with the first write that fails.
   *
   * @param revision revision from which to follow changes, without copying the keys; 0 to copy them
   */
  CompletableFuture<WatchEnd> start(long revision) {
    long next = revision > 0 ? revision : copy() + 1;
    Watcher watcher = from.watch().range(KeyRange.prefix(prefix)).from(next).listen(this);
    return ended.whenComplete((end, failure) -> watcher.close());
  }

  /** Returns the number of written and deleted keys. */
  long total() {
    return total.get();
  }

  /** Copies all keys and returns the revision at which they were read. */
  private long copy() {
    KeyRange range = KeyRange.prefix(prefix);
    GetOptions options = GetOptions.DEFAULT.withLimit(PAGE);
    while (true) {
      GetResult page = from.kv().get(range, options).join();
      if (options.revision() == 0) {
        options = options.withRevision(page.header().revision());
      }
      page.kvs().forEach(this::copy);
      if (!page.more()) {
        return options.revision();
      }
      Bytes last = page.kvs().getLast().key();
      range = KeyRange.between(KeyOrder.successor(last), range.rangeEnd());
    }
  }

  private void copy(KeyValue kv) {
    to.kv().put(moved(kv.key()), kv.value()).join();
    total.incrementAndGet();
  }

  private Bytes moved(Bytes key) {
    return target.concat(key.substring(prefix.size()));
  }

  @Override
  public void onEvents(WatchBatch batch) {
    if (ended.isDone()) {
      return;
    }
    try {
      apply(batch.events());
    } catch (RuntimeException e) {
      ended.completeExceptionally(e);
    }
  }

  /** Applies the changes of a revision in one transaction, or in several if there are too many. */
  private void apply(List<WatchEvent> events) {
    List<Op> ops = new ArrayList<>();
    long revision = 0;
    for (WatchEvent event : events) {
      if (!ops.isEmpty() && (event.modRevision() != revision || ops.size() == opsMax)) {
        commit(ops);
      }
      revision = event.modRevision();
      ops.add(op(event));
    }
    commit(ops);
  }

  private Op op(WatchEvent event) {
    Bytes key = moved(event.key());
    return switch (event) {
      case WatchEvent.Put put -> Op.put(key, put.kv().value());
      case WatchEvent.Delete _ -> Op.delete(key);
    };
  }

  private void commit(List<Op> ops) {
    to.txn().then(ops).commit().join();
    total.addAndGet(ops.size());
    ops.clear();
  }

  @Override
  public void onClosed(WatchEnd end) {
    ended.complete(end);
  }
}
