package io.cornerstone.recipes.job.internal;

import static com.google.common.collect.Comparators.min;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.cornerstone.client.lease.LeaseId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/**
 * Spreads jobs over instances. The preferred instance claims a run at once, and the others a little
 * later, in case it is dead or busy. Only cost and balance depend on this order, and safety does
 * not. This class is pure.
 */
final class Preference {
  private static final Duration STEP_MAX = Duration.ofSeconds(1);
  private static final int STEPS_MAX = 3;

  private Preference() {}

  /**
   * Orders the instances by rendezvous hashing. When an instance comes or goes, only its own share
   * of the jobs moves.
   */
  static List<LeaseId> byHash(String job, List<LeaseId> instances) {
    return instances.stream()
        .sorted(
            Comparator.comparingLong(lease ->
                Hashing.farmHashFingerprint64().hashString(job + lease.hex(), UTF_8).asLong()))
        .toList();
  }

  /**
   * Returns how long the instance with a rank waits. The delay is shorter than the interval of the
   * job, so the job misses no due time when its preferred instance is dead.
   */
  static Duration delay(int rank, Duration interval) {
    return min(STEP_MAX, interval.dividedBy(STEPS_MAX + 1)).multipliedBy(Math.min(rank, STEPS_MAX));
  }
}
