package io.cornerstone.recipes.partition.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.partition.internal.Assignment.Share;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes a member that does not claim its free partitions. A dead member would otherwise leave
 * them without an owner until its session expires. The member keeps what it owns, and joins again
 * if it is alive. A member that joins again is only slow. It is not removed a second time, so that
 * the rebalancing ends. All methods run in the steps of a {@link PartitionMember}.
 */
final class Evictions {
  private static final Log LOG = Log.of(Evictions.class);

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /**
   * No member can claim during an outage. The short timeout keeps an eviction from taking effect
   * after the outage has ended.
   */
  private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);

  private final PartitionStore store;
  private final SerialExecutor steps;
  private final Runnable replan;

  /** Remembers the leases of the members that were removed. */
  private final Once evictions = new Once(10_000);

  private Map<Member, Stall> stalls = new HashMap<>();

  /**
   * A member stalls while it has partitions to claim and claims none. The timer starts with that.
   */
  private record Stall(Share share, Registration timer) {}

  Evictions(PartitionStore store, SerialExecutor steps, Runnable replan) {
    this.store = store;
    this.steps = steps;
    this.replan = replan;
  }

  /** Takes the current shares of the other members. */
  void observe(List<Share> others) {
    Map<Member, Stall> next = new HashMap<>();
    for (Share share : others) {
      if (!share.due().isEmpty()) {
        Member member = share.member();
        Stall before = stalls.get(member);
        Registration timer =
            before != null && share.owned() <= before.share().owned()
                ? requireNonNull(stalls.remove(member)).timer()
                : steps.schedule(PATIENCE, () -> evict(member));
        next.put(member, new Stall(share, timer));
      }
    }
    stalls.values().forEach(over -> over.timer().close());
    stalls = next;
  }

  private void evict(Member member) {
    Stall stall = stalls.remove(member);
    if (stall == null || !evictions.isFirst(member.lease().hex())) {
      return;
    }
    steps.whenDone(
        store.evict(member, stall.share().due().get(0)).withTimeout(REQUEST_TIMEOUT).commit(),
        result -> {
          if (result.succeeded()) {
            LOG.warn(
                "{} has not taken its partitions of {} within {}; the other instances take them",
                member.instance(),
                store.name(),
                Durations.text(PATIENCE));
          }
          replan.run();
        },
        failure -> {
          evictions.forget(member.lease().hex());
          replan.run();
        });
  }
}
