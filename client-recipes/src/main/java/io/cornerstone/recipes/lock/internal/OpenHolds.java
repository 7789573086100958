package io.cornerstone.recipes.lock.internal;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The holds that outlast the call which has acquired them. Remembers where each open {@link
 * DetachedHold} came from, for the message of a timeout, and has the {@link KeptLocks}.
 * Thread-safe.
 */
final class OpenHolds {
  private final Environment environment;

  @GuardedBy("this")
  private final Map<DetachedHold, Origin> origins = new LinkedHashMap<>();

  /** Null until a transaction keeps a lock, so that other programs do not load its classes. */
  private volatile @Nullable KeptLocks kept;

  private record Origin(ClusterLock lock, String thread, Instant time, long nanos) {}

  private OpenHolds(Environment environment) {
    this.environment = environment;
  }

  static OpenHolds of(Context context) {
    return SessionAccess.get()
        .attachment(
            context.sessions(),
            OpenHolds.class,
            () -> new OpenHolds(Environment.of(context.client())));
  }

  /** Adds a hold that the calling thread has just acquired. */
  synchronized void add(ClusterLock lock, DetachedHold hold) {
    origins.put(
        hold,
        new Origin(
            lock,
            Thread.currentThread().getName(),
            environment.clock().instant(),
            environment.nanos()));
    hold.whenEnded(() -> remove(hold));
  }

  private synchronized void remove(DetachedHold hold) {
    origins.remove(hold);
  }

  synchronized KeptLocks kept() {
    KeptLocks locks = kept;
    if (locks == null) {
      locks = new KeptLocks();
      kept = locks;
    }
    return locks;
  }

  /** See {@link KeptLocks#obstacleTo}. */
  Optional<String> keptObstacleTo(ClusterLock wanted) {
    KeptLocks locks = kept;
    return locks == null ? Optional.empty() : locks.obstacleTo(wanted);
  }

  /** Describes the oldest hold on one of the names of a lock, as a part of a sentence. */
  synchronized Optional<String> describeOldest(ClusterLock wanted) {
    return origins.values().stream()
        .filter(origin -> wanted.sharesNameWith(origin.lock()))
        .findFirst()
        .map(this::describe);
  }

  private String describe(Origin origin) {
    Duration age = Duration.ofNanos(environment.nanos() - origin.nanos());
    return "the thread %s of this process took %s with acquire %s ago, at %s, and that hold is not closed"
        .formatted(
            origin.thread(),
            origin.lock().title(),
            Durations.text(age.truncatedTo(ChronoUnit.SECONDS)),
            origin.time().truncatedTo(ChronoUnit.MILLIS));
  }
}
