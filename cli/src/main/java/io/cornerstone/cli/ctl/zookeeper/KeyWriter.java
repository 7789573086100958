package io.cornerstone.cli.ctl.zookeeper;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.txn.Op;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Writes many keys: in large transactions, several of which are in flight. Not thread-safe. */
final class KeyWriter {
  /** etcd's default for {@code --max-txn-ops}. */
  private static final int OPS_MAX = 128;

  /** Leaves room below etcd's default for {@code --max-request-bytes}, 1.5 MB. */
  private static final int BYTES_MAX = 1 << 20;

  private static final int IN_FLIGHT_MAX = 8;
  private static final int TRIES = 5;

  private final Client client;
  private final Semaphore room = new Semaphore(IN_FLIGHT_MAX);
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
  private final List<Op> ops = new ArrayList<>();
  private int bytes;

  KeyWriter(Client client) {
    this.client = client;
  }

  /**
   * Writes a key, soon.
   *
   * @throws CompletionException if an earlier write failed
   */
  void put(Bytes key, Bytes value) {
    add(Op.put(key, value), key.size() + value.size());
  }

  /** Deletes a key; see {@link #put}. */
  void delete(Bytes key) {
    add(Op.delete(key), key.size());
  }

  private void add(Op op, int size) {
    if (ops.size() == OPS_MAX || bytes + size > BYTES_MAX) {
      send();
    }
    ops.add(op);
    bytes += size;
  }

  private void send() {
    if (ops.isEmpty()) {
      return;
    }
    room.acquireUninterruptibly();
    throwFailure();
    send(List.copyOf(ops), TRIES);
    ops.clear();
    bytes = 0;
  }

  /** A write of unknown outcome is repeated, which does not change its result. */
  private void send(List<Op> batch, int tries) {
    var _ =
        client
            .txn()
            .then(batch)
            .commit()
            .whenComplete((done, failed) -> {
              if (failed instanceof IndeterminateException && tries > 1) {
                send(batch, tries - 1);
                return;
              }
              failure.compareAndSet(null, failed);
              room.release();
            });
  }

  /** Waits until everything is written. @throws CompletionException if a write failed */
  void finish() {
    send();
    room.acquireUninterruptibly(IN_FLIGHT_MAX);
    room.release(IN_FLIGHT_MAX);
    throwFailure();
  }

  private void throwFailure() {
    Throwable failed = failure.get();
    if (failed != null) {
      throw failed instanceof CompletionException wrapped
          ? wrapped
          : new CompletionException(failed);
    }
  }
}
