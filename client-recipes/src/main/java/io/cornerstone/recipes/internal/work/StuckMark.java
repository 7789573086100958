package io.cornerstone.recipes.internal.work;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.recipes.internal.layout.StuckRun;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The key that shows operators a handler which still runs after its timeout. Thread-safe.
 *
 * <p>The key is attached to the session, so it goes when the instance is restarted. A stuck handler
 * can outlast its delivery and its session, and still blocks its worker then. So the key does not
 * depend on the delivery, and each new session writes it again. The handler works the same without
 * the key, so a refusal of the cluster is ignored.
 */
final class StuckMark implements Registration {
  private final Bytes key;
  private final Function<String, StuckRun> valueForWorker;
  private final Slot listener = new Slot();

  @GuardedBy("this")
  private Runnable deleteAfterWrite = () -> {};

  @GuardedBy("this")
  private boolean isClosed;

  private StuckMark(Bytes key, Function<String, StuckRun> valueForWorker) {
    this.key = key;
    this.valueForWorker = valueForWorker;
  }

  /**
   * Keeps the key in the cluster until the result is closed.
   *
   * @param valueForWorker gets the name of this instance
   */
  static StuckMark keep(
      SessionKeeper sessions, Bytes key, Function<String, StuckRun> valueForWorker) {
    StuckMark mark = new StuckMark(key, valueForWorker);
    mark.listener.put(sessions.onSession(mark::write));
    return mark;
  }

  private synchronized void write(Session session) {
    if (isClosed) {
      return;
    }
    Bytes value = valueForWorker.apply(Describer.of(session).instanceName()).encode();
    CompletableFuture<?> written =
        send(session, Op.put(key, value, PutOptions.DEFAULT.withLease(session.leaseId())));
    deleteAfterWrite =
        () -> {
          var _ = written.handle((answer, refusal) -> send(session, Op.delete(key)));
        };
  }

  private static CompletableFuture<?> send(Session session, Op write) {
    Txn txn = session.client().txn().then(write);
    return Retry.untilAnswered(session.client(), txn::commit, failure -> session.state().isFinal());
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      listener.close();
      deleteAfterWrite.run();
    }
  }
}
