package io.cornerstone.spring.internal.methods;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.recipes.Coordinator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The elections of the methods with {@code @LeaderOnly}. A campaign begins when the application is
 * ready, or at the first call if that comes earlier. None begins while background work is off.
 *
 * <p>If nothing is expected to call the methods of an election, only a call begins its campaign.
 * This instance would otherwise win, and keep the work from those that do run it.
 */
final class Elections {
  private final Supplier<Coordinator> coordinator;
  private final BooleanSupplier runsBackgroundWork;
  private final Set<String> names = new ConcurrentSkipListSet<>();

  /** The elections that have a method which is expected to be called here. */
  private final Set<String> inUse = new ConcurrentSkipListSet<>();

  /** An ended campaign stays until the next start, for calls from within its running ones. */
  private final Map<String, Campaign> campaigns = new ConcurrentHashMap<>();

  @GuardedBy("this")
  private boolean isStopped;

  Elections(Supplier<Coordinator> coordinator, BooleanSupplier runsBackgroundWork) {
    this.coordinator = coordinator;
    this.runsBackgroundWork = runsBackgroundWork;
  }

  void add(String election, boolean isCallExpected) {
    if (isCallExpected) {
      inUse.add(election);
    }
    names.add(election);
  }

  /**
   * Waits for the first result of the election. Empty if background work is off, or if the context
   * stopped before the campaign began.
   */
  Optional<LeaderGate> gate(String election) {
    return campaign(election).map(Campaign::gate);
  }

  boolean isLeader(String election) {
    if (!names.contains(election)) {
      throw new IllegalArgumentException(
          Printable.of(
              "no method has @LeaderOnly(\"%s\"); the elections are %s"
                  .formatted(election, names)));
    }
    return (inUse.contains(election) || campaigns.containsKey(election))
        && gate(election).filter(LeaderGate::isLeader).isPresent();
  }

  /** Campaigns in all elections that are in use. */
  void campaign() {
    inUse.forEach(this::campaign);
  }

  @CanIgnoreReturnValue
  private Optional<Campaign> campaign(String election) {
    Campaign known = campaigns.get(election);
    if (known != null || isStopped() || !runsBackgroundWork.getAsBoolean()) {
      return Optional.ofNullable(known);
    }
    Coordinator connected = coordinator.get(); // It can wait for the bean factory.
    synchronized (this) {
      return Optional.ofNullable(
          campaigns.computeIfAbsent(
              election, absent -> isStopped() ? null : new Campaign(connected, election)));
    }
  }

  private synchronized boolean isStopped() {
    return isStopped;
  }

  /** Allows campaigns again after a stop. */
  synchronized void start() {
    if (isStopped) {
      isStopped = false;
      campaigns.clear();
    }
  }

  /** Begins no more campaigns, and returns the running ones, which the caller ends. */
  synchronized List<Campaign> stop() {
    isStopped = true;
    return List.copyOf(campaigns.values());
  }
}
