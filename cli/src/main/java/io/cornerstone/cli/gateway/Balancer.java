package io.cornerstone.cli.gateway;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Tracks which endpoints are dead, and chooses one for each connection. Thread-safe. */
final class Balancer {
  /** If other endpoints have a weight, those with weight 0 share one in this many connections. */
  private static final int UNWEIGHTED_ONE_IN = 100;

  private final RandomGenerator random;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private final Set<GatewayEndpoint> endpoints; // The least recently chosen one comes first.

  @GuardedBy("lock")
  private final Set<GatewayEndpoint> dead = new HashSet<>();

  Balancer(List<GatewayEndpoint> endpoints, RandomGenerator random) {
    this.endpoints = new LinkedHashSet<>(endpoints);
    this.random = random;
  }

  /**
   * Chooses an endpoint that a connection has not tried yet. Dead ones come last, so that an outage
   * of all members ends as soon as one is back.
   */
  Optional<GatewayEndpoint> choose(Set<GatewayEndpoint> tried) {
    synchronized (lock) {
      final List<GatewayEndpoint> candidates = new ArrayList<>(endpoints);
      candidates.removeAll(tried);
      if (candidates.isEmpty()) {
        return Optional.empty();
      }
      if (!dead.containsAll(candidates)) {
        candidates.removeAll(dead);
      }
      final int best = candidates.stream().mapToInt(GatewayEndpoint::priority).min().orElseThrow();
      candidates.removeIf(endpoint -> endpoint.priority() != best);
      final GatewayEndpoint chosen = byWeight(candidates);
      endpoints.remove(chosen);
      endpoints.add(chosen);
      return Optional.of(chosen);
    }
  }

  /** Marks an endpoint as dead; returns false if it was dead already. */
  boolean deactivate(GatewayEndpoint endpoint) {
    synchronized (lock) {
      return dead.add(endpoint);
    }
  }

  /** Marks an endpoint as live; returns false if it was live already. */
  boolean activate(GatewayEndpoint endpoint) {
    synchronized (lock) {
      return dead.remove(endpoint);
    }
  }

  boolean isLive(GatewayEndpoint endpoint) {
    synchronized (lock) {
      return !dead.contains(endpoint);
    }
  }

  private GatewayEndpoint byWeight(List<GatewayEndpoint> candidates) {
    final long total = candidates.stream().mapToLong(GatewayEndpoint::weight).sum();
    final Optional<GatewayEndpoint> unweighted =
        candidates.stream().filter(endpoint -> endpoint.weight() == 0).findFirst();
    if (unweighted.isPresent() && (total == 0 || random.nextInt(UNWEIGHTED_ONE_IN) == 0)) {
      return unweighted.get();
    }
    long rest = random.nextLong(total);
    int index = 0;
    while (rest >= candidates.get(index).weight()) {
      rest -= candidates.get(index++).weight();
    }
    return candidates.get(index);
  }
}
