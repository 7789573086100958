package io.cornerstone.client.internal.history;

import io.cornerstone.protocol.wire.ResponseHeader;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What a client has seen of one history of its cluster. A restore begins another one, which has
 * another instance. Thread-safe, without locks.
 */
public final class History {
  private final AtomicLong clusterId = new AtomicLong(); // 0 until the first response.
  private final AtomicLong revision = new AtomicLong();
  private final long abandonedRevision;
  private volatile @Nullable HistoryChange end;

  /** Creates the first history of a client. */
  public History() {
    this.abandonedRevision = 0;
  }

  private History(long abandonedRevision) {
    this.abandonedRevision = abandonedRevision;
  }

  /** The highest revision that was seen. A linearizable read that is sent later has no less. */
  public long revision() {
    return revision.get();
  }

  /** Why this history has ended; null while it is the current one. */
  public @Nullable HistoryChange end() {
    return end;
  }

  long clusterId() {
    return clusterId.get();
  }

  /** The highest revision that was seen in earlier histories. */
  long abandonedRevision() {
    return abandonedRevision;
  }

  void choose(long id) {
    clusterId.set(id);
  }

  /**
   * Whether a header has the id of this cluster. Unless one was chosen, the first header decides.
   */
  boolean isOfCluster(ResponseHeader header) {
    if (clusterId.get() == 0) {
      clusterId.compareAndSet(0, header.getClusterId());
    }
    return clusterId.get() == header.getClusterId();
  }

  void saw(long seen) {
    if (seen > revision.get()) {
      revision.accumulateAndGet(seen, Math::max);
    }
  }

  /** Creates the history that begins with this header. */
  History next(ResponseHeader first) {
    History next = new History(Math.max(abandonedRevision, revision()));
    next.clusterId.set(first.getClusterId());
    next.revision.set(first.getRevision());
    return next;
  }

  void endWith(HistoryChange change) {
    end = change;
  }
}
