package io.cornerstone.internal.keys;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a copy of a range with the cluster's keys at the same revision. While a watcher is
 * disconnected, the cluster can lose its data and use the same revisions for other writes. No
 * header need show that, so every key is compared.
 *
 * <p>A comparison works on a snapshot, so the copy goes on applying events. It is a {@link
 * PacedRead}, and keeps no page. One comparison runs at a time, and all requests during it cause
 * one more. Thread-safe.
 */
public final class CopyCheck implements Registration {
  private static final Log LOG = Log.of(CopyCheck.class);

  private final Keyspace keyspace;
  private final KeyRange range;
  private final int pageSize;
  private final Listener listener;
  private volatile boolean isClosed;
  private volatile @Nullable PacedRead read;

  @GuardedBy("this")
  private boolean isComparing;

  @GuardedBy("this")
  private @Nullable Supplier<Snapshot<?>> requested;

  /**
   * The state of a copy, which does not change afterwards.
   *
   * @param revision at least the one that the watcher has resumed after. The revision of the last
   *     event would hide the changes that another history has between the two
   * @param keys in the order of keys
   * @param versionOf derives what {@code keys} must have for a key of the cluster
   * @param whenEqual runs if the cluster has exactly these keys
   */
  public record Snapshot<V>(
      long revision, List<Key<V>> keys, Function<KeyValue, V> versionOf, Runnable whenEqual) {
    boolean has(int index, KeyValue kv) {
      return index < keys.size()
          && keys.get(index).name().equals(kv.key())
          && keys.get(index).version().equals(versionOf.apply(kv));
    }
  }

  /** A key of a copy. The size of its value decides how many keys fit into a page. */
  public record Key<V>(Bytes name, V version, int valueBytes) {}

  /** Learns that the copy must be read anew. The check is closed then. */
  public interface Listener {
    /**
     * @param isOtherHistory false if the cluster could not be compared, as after a compaction
     */
    void onOutdated(Throwable cause, boolean isOtherHistory);
  }

  /**
   * @param pageSize the most keys of a page
   */
  public CopyCheck(Keyspace keyspace, KeyRange range, int pageSize, Listener listener) {
    this.keyspace = keyspace;
    this.range = range;
    this.pageSize = pageSize;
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
    PacedRead running = read;
    if (running != null) {
      running.close();
    }
  }

  private void compareNext() {
    Supplier<Snapshot<?>> next;
    synchronized (this) {
      next = requested;
      requested = null;
      isComparing = next != null;
    }
    if (next != null) {
      compare(next.get());
    }
  }

  private void compare(Snapshot<?> copy) {
    GetOptions pages = GetOptions.DEFAULT.withRevision(copy.revision()).withLimit(pageSize);
    PacedRead next =
        PacedRead.comparing(
            keyspace.kv(), Environment.of(keyspace), range, pages, new Comparison(copy));
    read = next;
    if (!isClosed) {
      next.start();
    }
  }

  private void outdated(Throwable cause, boolean isOtherHistory) {
    close();
    listener.onOutdated(cause, isOtherHistory);
  }

  /** Its steps run one after the other. */
  private final class Comparison implements PacedRead.Reader {
    private final Snapshot<?> copy;
    private int equalKeys;

    Comparison(Snapshot<?> copy) {
      this.copy = copy;
    }

    @Override
    public Optional<LongStream> expectedSizes() {
      return Optional.of(
          copy.keys().subList(equalKeys, copy.keys().size()).stream()
              .mapToLong(key -> (long) key.name().size() + key.valueBytes()));
    }

    @Override
    public boolean onPage(List<KeyValue> kvs) {
      for (KeyValue kv : kvs) {
        if (!copy.has(equalKeys, kv)) {
          differs();
          return false;
        }
        equalKeys++;
      }
      return true;
    }

    @Override
    public void onEnd(long revision) {
      read = null; // It would keep the snapshot in the heap.
      if (equalKeys == copy.keys().size()) {
        copy.whenEqual().run();
        compareNext();
      } else {
        differs();
      }
    }

    @Override
    public void onFailed(Throwable cause) {
      if (cause instanceof EtcdException e && e.error().orElse(null) == EtcdError.FUTURE_REV) {
        otherHistory("it has not reached revision " + copy.revision() + " of a copy in memory");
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
