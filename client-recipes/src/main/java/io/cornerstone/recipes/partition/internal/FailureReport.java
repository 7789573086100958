package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.JobClock;
import io.cornerstone.recipes.internal.layout.PartitionFailures;
import io.cornerstone.recipes.internal.layout.PartitionFailures.LastError;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link PartitionFailures} of one session in the cluster. It writes at most once in each
 * interval, however many tasks fail, and has no key and no timer while none does. No work waits for
 * it. Its state belongs to the steps of the {@link PartitionMember}.
 */
final class FailureReport {
  /** The first write waits this long, so that it has all tasks that fail together. */
  private static final Duration FIRST_DELAY = Duration.ofSeconds(1);

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /** If the same partitions keep failing, their newer errors are written at this interval. */
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  private final Session session;
  private final Client client;
  private final Environment environment;
  private final Bytes key;
  private final SerialExecutor steps;
  private final Map<Integer, Failing> failing = new TreeMap<>();
  private final Slot timer = new Slot();

  /** The cluster has this report. It is null after a write of unknown outcome. */
  private @Nullable PartitionFailures stored = PartitionFailures.NONE;

  private long storedNanos;
  private boolean isActive; // A timer or a request is pending.
  private boolean isWriting;
  private boolean isClosed;

  private record Failing(LastError error, long untilNanos) {}

  FailureReport(Session session, PartitionStore store, SerialExecutor steps) {
    this.session = session;
    this.client = store.client();
    this.environment = Environment.of(client);
    this.key = store.keys().failuresKey(session.leaseId());
    this.steps = steps;
  }

  /**
   * Notes a failure of a partition. Any thread may call this.
   *
   * @param recovery is the time without a further failure after which the partition has recovered
   */
  void add(int partition, Throwable failure, Duration recovery) {
    String text = Failures.describe(failure);
    Instant now = JobClock.now(client).truncatedTo(ChronoUnit.MILLIS);
    long untilNanos = environment.nanos() + recovery.toNanos();
    steps.execute(() -> {
      Failing before = failing.get(partition);
      LastError error =
          before == null
              ? new LastError(partition, 1, now, now, text)
              : new LastError(
                  partition, before.error().failures() + 1, before.error().since(), now, text);
      failing.put(partition, new Failing(error, untilNanos));
      if (!isActive) {
        updateAfter(FIRST_DELAY);
      }
    });
  }

  /** Deletes the key in the background, unless it goes with the session. */
  void close() {
    isClosed = true;
    timer.close();
    if (!isWriting && !PartitionFailures.NONE.equals(stored) && !session.state().isFinal()) {
      stored = PartitionFailures.NONE;
      var _ = client.kv().delete(key);
    }
  }

  private void updateAfter(Duration delay) {
    isActive = true;
    timer.put(steps.schedule(delay, this::update));
  }

  private void update() {
    if (isClosed) {
      return;
    }
    long now = environment.nanos();
    failing.values().removeIf(one -> now - one.untilNanos() >= 0);
    PartitionFailures current = current();
    if (stored == null
        || !stored.partitions().equals(current.partitions())
        || (!stored.equals(current) && now - storedNanos >= REFRESH_INTERVAL.toNanos())) {
      storedNanos = now;
      write(current);
    } else if (failing.isEmpty()) {
      isActive = false;
    } else {
      updateAfter(INTERVAL);
    }
  }

  private PartitionFailures current() {
    return new PartitionFailures(
        List.copyOf(failing.keySet()),
        failing.values().stream()
            .map(Failing::error)
            .sorted(Comparator.comparing(LastError::time).reversed())
            .limit(PartitionFailures.ERRORS_MAX)
            .toList());
  }

  private void write(PartitionFailures report) {
    Op op =
        report.partitions().isEmpty()
            ? Op.delete(key)
            : Op.put(key, report.encode(), PutOptions.DEFAULT.withLease(session.leaseId()));
    isWriting = true;
    steps.whenDone(
        client.txn().then(op).commit(),
        result -> written(report),
        // A write that is denied would be denied again, so it is treated as stored.
        failure -> written(Failures.isDenied(failure) ? report : null));
  }

  private void written(@Nullable PartitionFailures report) {
    isWriting = false;
    stored = report;
    if (isClosed) {
      close();
    } else {
      updateAfter(INTERVAL);
    }
  }
}
