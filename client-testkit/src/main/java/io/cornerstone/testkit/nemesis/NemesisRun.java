package io.cornerstone.testkit.nemesis;

import io.cornerstone.internal.environment.TimeLimits;
import io.cornerstone.testkit.cluster.TestCluster;
import io.cornerstone.testkit.cluster.TestMember;
import io.cornerstone.testkit.fault.Fault;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The thread that performs the steps of a plan. */
final class NemesisRun {
  private final TestCluster cluster;
  private final Iterator<Step> steps;
  private final CountDownLatch isOver = new CountDownLatch(1);
  private final Thread thread = Executors.defaultThreadFactory().newThread(this::run);
  private volatile @Nullable Throwable failure;

  NemesisRun(TestCluster cluster, Iterator<Step> steps) {
    this.cluster = cluster;
    this.steps = steps;
  }

  void start() {
    thread.setDaemon(true);
    thread.setName("nemesis");
    thread.start();
  }

  private void run() {
    try {
      while (steps.hasNext()) {
        Step step = steps.next();
        if (ends(step.pause())) {
          return;
        }
        perform(step);
      }
    } catch (RuntimeException | Error e) {
      failure = e;
      cluster.faults().note("the nemesis failed: " + e.getMessage());
    }
  }

  private void perform(Step step) {
    List<TestMember> members = cluster.members();
    TestMember[] affected = step.members().stream().map(members::get).toArray(TestMember[]::new);
    Fault fault = step.kind().begin().apply(cluster.faults(), affected);
    try {
      ends(step.duration());
    } finally {
      fault.close();
    }
  }

  /** Waits, unless the nemesis ends. */
  private boolean ends(Duration pause) {
    try {
      return isOver.await(TimeLimits.nanos(pause), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      return true; // Nobody interrupts this thread.
    }
  }

  void close() {
    isOver.countDown();
    boolean isInterrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        isInterrupted = true;
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    if (failure != null) {
      throw new IllegalStateException("the nemesis failed: " + failure.getMessage(), failure);
    }
  }
}
