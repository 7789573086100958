package io.cornerstone.internal.keys;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.Kv;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range for a copy in memory, in pages at one revision. Many clients do that at the same
 * moment, as after the restart of a member, and must leave room for the renewals of their leases.
 *
 * <ul>
 *   <li>{@link PageSize} limits each page.
 *   <li>The reads of one client take turns, so that it waits for one page at a time.
 *   <li>After a transient failure, the read pauses and continues with the same key.
 *   <li>A page that has timed out can still be on its way. So the next one is requested only when
 *       the cluster has answered a probe, which is a read without values. Only timeouts of pages
 *       lead to long pauses. During an outage it is the probes that fail, so the read continues
 *       soon after the outage, however long that was.
 * </ul>
 *
 * <p>Its steps run one after the other, and the reader is called on the callback executor. {@link
 * #close} may be called at any time.
 */
public final class PacedRead implements Registration {
  /** The most keys of a page, where the user has no setting for them. */
  public static final int PAGE_KEYS_MAX = 1_000;

  private static final Duration PAUSE_FIRST = Duration.ofMillis(200);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(1);
  private static final Duration PAUSE_AFTER_TIMEOUTS_MAX = Duration.ofSeconds(30);

  private final Kv kv;
  private final Environment environment;
  private final boolean startsAtOnce;
  private final PageSize size;
  private final Reader reader;
  private volatile boolean isClosed;

  private KeyRange rest;
  private GetOptions options;
  private boolean hasPage;
  private boolean needsProbe;
  // Both count since the last page that has arrived.
  private int timeouts;
  private int failures;

  /** Receives one call at a time, and none after the read has seen that it is closed. */
  public interface Reader {
    /** Receives the next keys, and returns whether the read shall continue. */
    boolean onPage(List<KeyValue> kvs);

    /** All keys that the range has at this revision have been passed on. */
    void onEnd(long revision);

    /** The read has ended with a lasting failure, or another of these methods has thrown. */
    void onFailed(Throwable cause);

    /** A request has failed, and the read will continue. */
    default void onInterrupted(Throwable cause) {}

    /** The bytes of each key that is still expected, with its value, if the reader knows them. */
    default Optional<LongStream> expectedSizes() {
      return Optional.empty();
    }
  }

  private PacedRead(
      Kv kv,
      Environment environment,
      KeyRange range,
      GetOptions options,
      PageSize size,
      boolean startsAtOnce,
      Reader reader) {
    this.kv = kv;
    this.environment = environment;
    this.rest = range;
    this.options = options;
    this.startsAtOnce = startsAtOnce;
    this.size = size;
    this.reader = reader;
  }

  /**
   * A read that fills a copy. Somebody waits for it, and most ranges are small, so its first page
   * needs no turn.
   *
   * @param options have the most keys of a page as their limit. Without a revision, the first page
   *     decides it
   */
  public static PacedRead loading(
      Kv kv, Environment environment, KeyRange range, GetOptions options, Reader reader) {
    PageSize size = new PageSize((int) options.limit());
    return new PacedRead(kv, environment, range, options, size, true, reader);
  }

  /** As {@link #loading}, but each page waits for its turn. */
  static PacedRead comparing(
      Kv kv, Environment environment, KeyRange range, GetOptions options, Reader reader) {
    PageSize size = new PageSize((int) options.limit());
    return new PacedRead(kv, environment, range, options, size, false, reader);
  }

  /**
   * A read at the current revision that replaces this one, which has ended. Its pages go on
   * growing, since no compaction can end a read of one page. So each of them waits for its turn.
   */
  PacedRead again(KeyRange range, Reader next) {
    return new PacedRead(kv, environment, range, options.withRevision(0), size, false, next);
  }

  /** The pause after a number of consecutive failures that have put no load on the network. */
  public static Duration pause(Environment environment, int failures) {
    return pause(environment, failures, PAUSE_MAX);
  }

  private static Duration pause(Environment environment, int failures, Duration max) {
    BackoffPolicy policy = new BackoffPolicy(PAUSE_FIRST, max, environment.random());
    return Duration.ofNanos(policy.pauseNanos(failures));
  }

  /** Requests the first page. Call it once. */
  public void start() {
    next();
  }

  /** Sends no further request. */
  @Override
  public void close() {
    isClosed = true;
  }

  private void next() {
    if (startsAtOnce && !hasPage) {
      send(() -> {});
    } else {
      environment.pageTurns().take(() -> send(environment.pageTurns()::end));
    }
  }

  private void send(Runnable endTurn) {
    long sentAt = environment.nanos();
    var _ =
        request()
            .whenCompleteAsync(
                (page, failure) -> {
                  long nanos = environment.nanos() - sentAt;
                  endTurn.run(); // First, since the reader can run slow code of the user.
                  if (!isClosed) {
                    ended(page, failure, nanos);
                  }
                },
                environment);
  }

  private CompletableFuture<GetResult> request() {
    if (isClosed) {
      return ParkingFuture.failedFuture(new CancellationException());
    }
    try {
      return needsProbe
          ? kv.get(rest, options.withLimit(1).withKeysOnly())
          : kv.get(
              rest, options.withLimit(size.plan(reader.expectedSizes().orElseGet(size::estimate))));
    } catch (Throwable e) {
      return ParkingFuture.failedFuture(e);
    }
  }

  private void ended(GetResult page, @Nullable Throwable failure, long nanos) {
    Throwable cause = failure == null ? null : Completions.unwrap(failure);
    try {
      if (cause == null) {
        answered(page, nanos);
        return;
      }
      if (cause instanceof EtcdException e && e.isTransient()) {
        repeatAfter(e);
        return;
      }
    } catch (Throwable e) {
      cause = e;
    }
    reader.onFailed(cause);
  }

  private void answered(GetResult page, long nanos) {
    if (needsProbe) {
      needsProbe = false;
      next();
      return;
    }
    hasPage = true;
    timeouts = 0;
    failures = 0;
    if (options.revision() == 0) { // Later headers have the current revision.
      options = options.withRevision(page.revision());
    }
    if (!reader.onPage(page.kvs())) {
      return;
    }
    if (page.more() && !page.kvs().isEmpty()) {
      size.answered(page.kvs(), nanos);
      rest = new KeyRange(KeyOrder.afterLast(page.kvs()), rest.rangeEnd());
      next();
    } else {
      reader.onEnd(options.revision());
    }
  }

  private void repeatAfter(EtcdException failure) {
    reader.onInterrupted(failure);
    if (failure.code() == StatusCode.DEADLINE_EXCEEDED && !needsProbe) {
      size.timedOut();
      needsProbe = true;
      environment.after(pause(environment, ++timeouts, PAUSE_AFTER_TIMEOUTS_MAX), this::next);
    } else {
      environment.after(pause(environment, ++failures), this::next);
    }
  }
}
