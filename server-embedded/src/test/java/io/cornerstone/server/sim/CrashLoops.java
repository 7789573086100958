package io.cornerstone.server.sim;

import io.cornerstone.testkit.simulation.internal.env.SimEvents;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Restarts the container of a voter again and again on its disk, and checks where votes go. */
final class CrashLoops {
  private static final long SECOND = SimEvents.SECOND;
  private static final long PROBATION = 600 * SECOND;

  private final Site site;
  private final Replicas pods;
  private final Runnable awaitRestingVotes;
  private final Map<String, Long> loopTerms = new TreeMap<>(); // Of the last crash loop, by URL.

  CrashLoops(Replicas pods, Runnable awaitRestingVotes) {
    this.site = pods.fleet().site();
    this.pods = pods;
    this.awaitRestingVotes = awaitRestingVotes;
  }

  /** The voter is always back before a successor can pass its trial, so it never counts as gone. */
  void withQuickRestarts(SimInstance pod) {
    final int before = crowding();
    crash(pod, SECOND);
    final int after = crowding();
    site.check(after <= before, "a crash loop has made the spread of the voters worse");
    final List<SimInstance> others = new ArrayList<>(pods.staying());
    others.remove(pod); // The other voters and the one standby.
    // A leader moves no vote to a standby that it has seen in a crash loop too.
    final boolean isStandbyLooping = others.stream().anyMatch(o -> !o.isVoter() && isLooping(o));
    site.check(
        !pod.isVoter() || Replicas.crowding(others) > after || isStandbyLooping,
        "a voter in a crash loop keeps its vote");
  }

  /** The voter may count as gone. Any standby then replaces it, until its crashes are forgotten. */
  void withSlowRestarts(SimInstance pod) {
    final int before = crowding();
    crash(pod, 3 * SECOND);
    if (crowding() > before) {
      site.run(PROBATION);
      awaitRestingVotes.run();
      site.check(crowding() <= before, "the spread of the voters stays worse after a crash loop");
    }
  }

  /** Whether the current leader has seen this instance in a crash loop. */
  boolean isLooping(SimInstance pod) {
    return loopTerms.getOrDefault(pod.url(), -1L) == term();
  }

  /**
   * Crashes a pod five times, and goes on until one leader has seen three crashes. No leader sees
   * those of a pod that leads, and such a pod may win the next election again.
   */
  private void crash(SimInstance pod, long downNanosMax) {
    int crashesInTerm = 0;
    for (int i = 0; i < 5 || crashesInTerm < 3; i++) {
      site.check(i < 10, "a voter in a crash loop keeps the lead");
      final long termBefore = term();
      pod.kill(false);
      site.run(site.random().nextLong(downNanosMax));
      pod.start();
      site.run(4 * SECOND);
      crashesInTerm = term() == termBefore ? crashesInTerm + 1 : 0;
    }
    awaitRestingVotes.run();
    loopTerms.put(pod.url(), term());
  }

  private int crowding() {
    return Replicas.crowding(pods.staying().stream().filter(SimInstance::isVoter).toList());
  }

  private long term() {
    return pods.fleet()
        .leader()
        .flatMap(SimInstance::member)
        .map(member -> member.raftStatus().term())
        .orElse(0L);
  }
}
