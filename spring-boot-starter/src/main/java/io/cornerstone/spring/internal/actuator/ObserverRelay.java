package io.cornerstone.spring.internal.actuator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.observe.CallObserver;
import io.cornerstone.client.observe.QueueDepth;
import io.cornerstone.client.observe.RecipeObserver;
import io.cornerstone.client.watch.WatchEnd;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Passes the events of a client on to observers that can be added later. A new observer first gets
 * the start of each watcher, lease and hold that has not ended, so that its gauges are right.
 */
final class ObserverRelay implements RecipeObserver {
  /** An application can have any number of names, and an observer keeps only some of them. */
  private static final int ELECTIONS_MAX = 1_000;

  private final List<RecipeObserver> targets = new CopyOnWriteArrayList<>();

  @GuardedBy("this")
  private int watchers;

  @GuardedBy("this")
  private final Map<LeaseId, Integer> leases = new HashMap<>();

  @GuardedBy("this")
  private final Map<Recipe, Integer> holds = new HashMap<>();

  @GuardedBy("this")
  private final Set<String> elections = new LinkedHashSet<>();

  @GuardedBy("this")
  private final Map<String, Integer> candidates = new HashMap<>();

  private record Recipe(String kind, String name) {}

  synchronized void add(RecipeObserver target) {
    repeat(watchers, target::watcherStarted);
    leases.forEach((lease, count) -> repeat(count, () -> target.leaseKept(lease)));
    holds.forEach((held, count) -> repeat(count, () -> target.holdBegan(held.kind(), held.name())));
    elections.forEach(target::campaignStarted);
    candidates.forEach((name, count) -> repeat(count, () -> target.candidateEntered(name)));
    targets.add(target);
  }

  private static void repeat(int count, Runnable event) {
    for (int i = 0; i < count; i++) {
      event.run();
    }
  }

  private static <K> void decrement(Map<K, Integer> counts, K key) {
    counts.computeIfPresent(key, (same, count) -> count == 1 ? null : count - 1);
  }

  @Override
  public synchronized void watcherStarted() {
    watchers++;
    targets.forEach(RecipeObserver::watcherStarted);
  }

  @Override
  public synchronized void watcherEnded(WatchEnd end) {
    watchers--;
    targets.forEach(target -> target.watcherEnded(end));
  }

  @Override
  public synchronized void leaseKept(LeaseId lease) {
    leases.merge(lease, 1, Integer::sum);
    targets.forEach(target -> target.leaseKept(lease));
  }

  @Override
  public synchronized void leaseEnded(LeaseId lease, LeaseState last) {
    decrement(leases, lease);
    targets.forEach(target -> target.leaseEnded(lease, last));
  }

  @Override
  public synchronized void campaignStarted(String election) {
    if (elections.size() < ELECTIONS_MAX) {
      elections.add(election);
    }
    targets.forEach(target -> target.campaignStarted(election));
  }

  @Override
  public synchronized void candidateEntered(String election) {
    candidates.merge(election, 1, Integer::sum);
    targets.forEach(target -> target.candidateEntered(election));
  }

  @Override
  public synchronized void candidateLeft(String election) {
    decrement(candidates, election);
    targets.forEach(target -> target.candidateLeft(election));
  }

  @Override
  public synchronized void holdBegan(String kind, String name) {
    holds.merge(new Recipe(kind, name), 1, Integer::sum);
    targets.forEach(target -> target.holdBegan(kind, name));
  }

  @Override
  public synchronized void holdEnded(
      String kind, String name, Duration held, Optional<String> lossCause) {
    decrement(holds, new Recipe(kind, name));
    targets.forEach(target -> target.holdEnded(kind, name, held, lossCause));
  }

  @Override
  public CallObserver callStarted(String method) {
    List<CallObserver> calls = new ArrayList<>(1);
    targets.forEach(target -> calls.add(target.callStarted(method)));
    return outcome -> calls.forEach(call -> call.ended(outcome));
  }

  @Override
  public void streamOpened(String method, String endpoint, int users) {
    targets.forEach(target -> target.streamOpened(method, endpoint, users));
  }

  @Override
  public void streamLost(String method, String endpoint, String reason) {
    targets.forEach(target -> target.streamLost(method, endpoint, reason));
  }

  @Override
  public void watcherResynced(long revision, int events) {
    targets.forEach(target -> target.watcherResynced(revision, events));
  }

  @Override
  public void waitEnded(String kind, String name, Duration waited, String outcome) {
    targets.forEach(target -> target.waitEnded(kind, name, waited, outcome));
  }

  @Override
  public void leaderChanged(String election) {
    targets.forEach(target -> target.leaderChanged(election));
  }

  @Override
  public void handlerEnded(String kind, String name, Duration took, boolean hasFailed) {
    targets.forEach(target -> target.handlerEnded(kind, name, took, hasFailed));
  }

  @Override
  public void handlerCutOff(String kind, String name, Duration took) {
    targets.forEach(target -> target.handlerCutOff(kind, name, took));
  }

  @Override
  public void queueMeasured(String name, QueueDepth depth) {
    targets.forEach(target -> target.queueMeasured(name, depth));
  }

  @Override
  public void backlogMeasured(String name, Duration longestWait) {
    targets.forEach(target -> target.backlogMeasured(name, longestWait));
  }

  @Override
  public void jobMeasured(String name, Duration sinceSuccess) {
    targets.forEach(target -> target.jobMeasured(name, sinceSuccess));
  }

  @Override
  public void jobDelayMeasured(String name, Duration overdue) {
    targets.forEach(target -> target.jobDelayMeasured(name, overdue));
  }
}
