package io.cornerstone.internal.keys;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.CompactedException;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the current keys of a range with a {@link PacedRead}. It begins again if the revision of
 * its first page is compacted or lost before the last page. Thread-safe.
 */
public final class CopyLoad implements Registration {
  private final Keyspace keyspace;
  private final KeyRange range;
  private final int pageKeysMax;
  private final long bytesMax;
  private final Listener listener;
  private volatile boolean isClosed;
  private volatile @Nullable PacedRead read;

  /** Receives one call at a time, on the callback executor. */
  public interface Listener {
    /**
     * The last call.
     *
     * @param spansFailure whether a request has failed between two pages. The cluster may have lost
     *     its data meanwhile, so the keys need a {@link CopyCheck}
     */
    void onLoaded(List<KeyValue> kvs, long revision, boolean spansFailure);

    /** The last call: the cluster refuses the read, or the client is closed. */
    void onFailed(Throwable cause);

    /** A request has failed, and the load will continue. */
    default void onInterrupted(Throwable cause) {}
  }

  /**
   * @param bytesMax the load fails if its keys and values have more
   */
  public CopyLoad(
      Keyspace keyspace, KeyRange range, int pageKeysMax, long bytesMax, Listener listener) {
    this.keyspace = keyspace;
    this.range = range;
    this.pageKeysMax = pageKeysMax;
    this.bytesMax = bytesMax;
    this.listener = listener;
  }

  /** Starts a load, after any earlier one has ended. Has no effect after {@link #close}. */
  public void start() {
    GetOptions pages = GetOptions.DEFAULT.withLimit(pageKeysMax);
    attempt(PacedRead.loading(keyspace.kv(), Environment.of(keyspace), range, pages, new Pages(0)));
  }

  @Override
  public void close() {
    isClosed = true;
    PacedRead running = read;
    if (running != null) {
      running.close();
    }
  }

  private void attempt(PacedRead next) {
    read = next;
    if (!isClosed) {
      next.start();
    }
  }

  private final class Pages implements PacedRead.Reader {
    private final List<KeyValue> found = new ArrayList<>();
    private final int restarts;
    private long bytes;
    private boolean spansFailure;

    Pages(int restarts) {
      this.restarts = restarts;
    }

    @Override
    public boolean onPage(List<KeyValue> kvs) {
      found.addAll(kvs);
      bytes += kvs.stream().mapToLong(PageSize::bytesOf).sum();
      if (bytes > bytesMax) {
        String text = "the read exceeds the %s bytes that a copy in memory may take";
        throw new EtcdException(StatusCode.RESOURCE_EXHAUSTED, null, text.formatted(bytesMax));
      }
      return true;
    }

    @Override
    public void onInterrupted(Throwable cause) {
      spansFailure |= !found.isEmpty();
      listener.onInterrupted(cause);
    }

    @Override
    public void onEnd(long revision) {
      read = null; // It would keep the keys in the heap.
      listener.onLoaded(found, revision, spansFailure);
    }

    @Override
    public void onFailed(Throwable cause) {
      PacedRead ended = read;
      read = null;
      if (cause instanceof CompactedException
          || (cause instanceof EtcdException e && e.error().orElse(null) == EtcdError.FUTURE_REV)) {
        Environment environment = Environment.of(keyspace);
        int count = restarts + 1;
        PacedRead next = requireNonNull(ended).again(range, new Pages(count));
        environment.after(PacedRead.pause(environment, count), () -> attempt(next));
      } else {
        listener.onFailed(cause);
      }
    }
  }
}
