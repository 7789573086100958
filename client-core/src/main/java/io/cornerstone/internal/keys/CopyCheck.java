package io.cornerstone.internal.keys;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares a copy of a range with the cluster's keys at the same revision. While a watcher is
 * disconnected, the cluster can lose its data and use the same revisions for other writes. No
 * header need show that, so every key is compared.
 *
 * <p>A comparison works on a snapshot, so the copy goes on applying events. It reads in pages, and
 * keeps none of them. One comparison runs at a time, and all requests during it cause one more.
 * Thread-safe.
 */
public final class CopyCheck implements Registration {
  private static final Log LOG = Log.of(CopyCheck.class);

  private final Keyspace keyspace;
  private final KeyRange range;
  private final int pageSize;
  private final Executor retries;
  private final Listener listener;
  private volatile boolean isClosed;

  @GuardedBy("this")
  private boolean isComparing;

  @GuardedBy("this")
  private @Nullable Supplier<Snapshot<?>> requested;

  /**
   * The state of a copy, which does not change afterwards.
   *
   * @param revision at least the one that the watcher has resumed after. The revision of the last
   *     event would hide the changes that another history has between the two
   * @param versionOf derives what {@code versions} must have for a key of the cluster
   * @param whenEqual runs if the cluster has exactly these keys
   */
  public record Snapshot<V>(
      long revision, Map<Bytes, V> versions, Function<KeyValue, V> versionOf, Runnable whenEqual) {
    boolean has(KeyValue kv) {
      return versionOf.apply(kv).equals(versions.get(kv.key()));
    }
  }

  /** Learns that the copy must be read anew. The check is closed then. */
  public interface Listener {
    /**
     * @param isOtherHistory false if the cluster could not be compared, as after a compaction
     */
    void onOutdated(Throwable cause, boolean isOtherHistory);
  }

  /**
   * @param retries runs a task after a pause; a read is repeated on it after a transient failure
   */
  public CopyCheck(
      Keyspace keyspace, KeyRange range, int pageSize, Executor retries, Listener listener) {
    this.keyspace = keyspace;
    this.range = range;
    this.pageSize = pageSize;
    this.retries = retries;
    this.listener = listener;
  }

  /**
   * Starts a comparison, after the running one if there is one. Replaces a request that waits.
   *
   * @param snapshot is called when the comparison starts, on any thread
   */
  public void request(Supplier<Snapshot<?>> snapshot) {
    synchronized (this) {
      requested = snapshot;
      if (isComparing) {
        return;
      }
      isComparing = true;
    }
    compareNext();
  }

  /** Sends no further request. */
  @Override
  public void close() {
    isClosed = true;
  }

  private void compareNext() {
    Supplier<Snapshot<?>> next;
    synchronized (this) {
      next = requested;
      requested = null;
      isComparing = next != null;
    }
    if (next != null) {
      new Comparison(next.get()).read(range);
    }
  }

  private void outdated(Throwable cause, boolean isOtherHistory) {
    close();
    listener.onOutdated(cause, isOtherHistory);
  }

  /** Its steps run one after the other. */
  private final class Comparison {
    private final Snapshot<?> copy;
    private int equalKeys;

    Comparison(Snapshot<?> copy) {
      this.copy = copy;
    }

    void read(KeyRange rest) {
      if (isClosed) {
        return;
      }
      GetOptions options = GetOptions.DEFAULT.withRevision(copy.revision()).withLimit(pageSize);
      try {
        var unused =
            keyspace
                .kv()
                .get(rest, options)
                .whenComplete((page, failure) -> answered(rest, page, failure));
      } catch (Throwable e) {
        outdated(e, false);
      }
    }

    private void answered(KeyRange rest, GetResult page, @Nullable Throwable failure) {
      if (isClosed) {
        return;
      }
      if (failure != null) {
        failed(rest, Completions.unwrap(failure));
      } else if (page.kvs().stream().allMatch(copy::has)) {
        matched(page);
      } else {
        differs();
      }
    }

    private void matched(GetResult page) {
      equalKeys += page.kvs().size();
      if (page.more() && !page.kvs().isEmpty()) {
        read(new KeyRange(KeyOrder.afterLast(page.kvs()), range.rangeEnd()));
      } else if (equalKeys == copy.versions().size()) {
        copy.whenEqual().run();
        compareNext();
      } else {
        differs();
      }
    }

    private void failed(KeyRange rest, Throwable cause) {
      if (cause instanceof EtcdException e && e.error().orElse(null) == EtcdError.FUTURE_REV) {
        otherHistory("it has not reached revision " + copy.revision() + " of a copy in memory");
      } else if (cause instanceof EtcdException e && e.isTransient()) {
        retries.execute(() -> read(rest));
      } else {
        outdated(cause, false);
      }
    }

    private void differs() {
      otherHistory("its keys at revision " + copy.revision() + " differ from a copy in memory");
    }

    private void otherHistory(String proof) {
      String reason = "the cluster has another history: " + proof;
      LOG.warn("{}; the copy is read again", reason);
      outdated(new EtcdException(StatusCode.DATA_LOSS, null, reason), true);
    }
  }
}
