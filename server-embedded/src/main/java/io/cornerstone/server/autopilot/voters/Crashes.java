package io.cornerstone.server.autopilot.voters;

import io.cornerstone.server.autopilot.cluster.Timing;
import io.cornerstone.server.autopilot.report.Report;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the instances in a crash loop, from their calls to the leader. A crash is a new process at
 * an address whose last process did not announce that it leaves. Addresses count rather than ids,
 * since an instance without a disk has a new id at each start.
 */
final class Crashes {
  private static final int LOOP = 3;

  private static final class History {
    long run;
    long formerRun;
    boolean isLeaving;
    long heardAt;
    int crashes;
    long crashedAt;
  }

  private final Timing timing;
  private final Map<String, History> byUrl = new HashMap<>();

  Crashes(Timing timing) {
    this.timing = timing;
  }

  void heard(Report report, long now) {
    final boolean isNew = !byUrl.containsKey(report.url());
    final History history = byUrl.computeIfAbsent(report.url(), any -> new History());
    if (!isNew && report.run() == history.formerRun) {
      return; // A late call.
    }
    if (report.run() != history.run) {
      if (!isNew && !history.isLeaving) {
        failed(report.url(), now);
      }
      history.formerRun = history.run;
      history.run = report.run();
      history.isLeaving = false;
    }
    history.isLeaving |= report.isLeaving();
    history.heardAt = now;
  }

  /** Counts a crash, or another failure that makes the instance a poor voter. */
  void failed(String url, long now) {
    final History history = byUrl.get(url);
    if (history != null) {
      history.crashes = (isRecent(history, now) ? history.crashes : 0) + 1;
      history.crashedAt = now;
    }
  }

  boolean isLooping(String url, long now) {
    final History history = byUrl.get(url);
    return history != null && history.crashes >= LOOP && isRecent(history, now);
  }

  private boolean isRecent(History history, long now) {
    return now - history.crashedAt <= timing.probation();
  }

  void forgetOld(long now) {
    byUrl.values().removeIf(history -> now - history.heardAt > timing.probation());
  }
}
