package io.cornerstone.recipes.coordinator.internal.partitions;

import io.cornerstone.client.Registration;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.recipes.coordinator.internal.partitions.Assignment.Share;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.plumbing.Once;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes a member that does not claim its free partitions. A dead member would otherwise leave
 * them without an owner until its session expires. The member keeps what it owns, and joins again
 * if it is alive. It is then only slow and is not removed again, so rebalancing ends. All methods
 * run in the steps of a {@link PartitionMember}.
 */
final class Evictions {
  private static final Logger LOG = LoggerFactory.getLogger(Evictions.class);

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** In an outage no member can claim, and the request should not outlast it. */
  private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);

  private final PartitionStore store;
  private final SerialExecutor steps;
  private final Runnable replan;
  private final Once evictions = new Once(10_000); // Of leases.
  private Map<Member, Stall> stalls = new HashMap<>();

  /** A member that has had due partitions, and has claimed none, since the start of the timer. */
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
                ? stalls.remove(member).timer()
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
