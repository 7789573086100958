package io.cornerstone.spring.integration;

import io.cornerstone.internal.environment.CleanThreads;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.LeaderTask;
import io.cornerstone.recipes.election.internal.Supervising;
import io.cornerstone.recipes.internal.context.Execution;
import io.cornerstone.spring.internal.Phases;
import io.cornerstone.spring.internal.ReadyStart;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.leader.Candidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.event.LeaderEventPublisher;

/**
 * Campaigns for each candidate's role once the application is ready. Both events of a leadership
 * are published within the leader task, so a successor is elected only after the revocation, unless
 * the session expires first.
 */
final class LeaderInitiator implements SmartLifecycle {
  private static final Log LOG = Log.of(LeaderInitiator.class);

  private final Supplier<Coordinator> coordinator;
  private final ReadyStart ready;
  private final @Nullable ClassLoader loader;
  private final String prefix;
  private final List<Role> roles;
  private final LeaderEventPublisher publisher;

  /** In the order of the roles. Empty while no campaign runs. */
  private volatile List<LeaderTask> tasks = List.of();

  private volatile boolean isRunning;

  LeaderInitiator(
      ConfigurableApplicationContext context,
      Supplier<Coordinator> coordinator,
      String prefix,
      List<Candidate> candidates,
      LeaderEventPublisher publisher) {
    this.coordinator = coordinator;
    this.ready = ReadyStart.withTimeout(context, "the campaigns for roles", this::campaign);
    this.loader = context.getClassLoader();
    this.prefix = prefix;
    this.publisher = publisher;
    this.roles = candidates.stream().map(Role::new).toList();
  }

  @Override
  public void start() {
    isRunning = true;
    if (!roles.isEmpty()) {
      ready.start();
    }
  }

  private void campaign() {
    Coordinator connected = coordinator.get();
    tasks =
        roles.stream()
            .map(role -> connected.lead(prefix + role.getRole(), Supervising.of(role::lead)))
            .toList();
  }

  @Override
  public void stop() {
    ready.cancel();
    isRunning = false;
    closeSideBySide(tasks);
    tasks = List.of();
  }

  /**
   * A yield of all roles would not do, since the close would then interrupt their revocations. A
   * listener that stops the context closes its own task itself, so that nothing waits for it.
   */
  private void closeSideBySide(List<LeaderTask> open) {
    Executor threads = task -> CleanThreads.create("cornerstone-stop", false, task).start();
    List<CompletableFuture<?>> ends = new ArrayList<>();
    for (int i = 0; i < open.size(); i++) {
      if (Thread.currentThread().equals(roles.get(i).taskThread)) {
        roles.get(i).setTerm(null); // Its own close does not interrupt it.
        open.get(i).close();
      } else {
        ends.add(ParkingFuture.runAsync(open.get(i)::close, threads));
      }
    }
    Waiting.join(ParkingFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)));
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public int getPhase() {
    return Phases.WORK;
  }

  /** One leadership, and the thread of its task. */
  private record Term(Hold hold, Thread thread) {}

  /** The context of a candidate, which stays valid across its leaderships. */
  private final class Role implements Context {
    private final Candidate candidate;

    /** Guarded by this, so that a yield never interrupts the revocation. */
    private @Nullable Term term;

    /** Unlike the term, it lasts through the revocation. */
    private volatile @Nullable Thread taskThread;

    Role(Candidate candidate) {
      this.candidate = candidate;
    }

    void lead(Hold hold) throws InterruptedException {
      Thread.currentThread().setContextClassLoader(loader);
      taskThread = Thread.currentThread();
      setTerm(new Term(hold, Thread.currentThread()));
      try {
        candidate.onGranted(this);
        if (isLeader() && isRunning) {
          notifyOf(
              "grant", () -> publisher.publishOnGranted(LeaderInitiator.this, this, getRole()));
        }
        // Each end of the leadership is first recorded, and then interrupts this thread. A listener
        // may have consumed that interrupt.
        if (isLeader() && !Execution.isStoppedHere()) {
          new CountDownLatch(1).await();
        }
      } finally {
        setTerm(null);
        Thread.interrupted(); // The listeners may have to wait for their work.
        notifyOf("revocation", () -> candidate.onRevoked(this));
        notifyOf(
            "revocation", () -> publisher.publishOnRevoked(LeaderInitiator.this, this, getRole()));
        taskThread = null;
        hold.release(); // Otherwise a quick yield would count as a task that returns by mistake.
      }
    }

    private void notifyOf(String event, Runnable listeners) {
      try {
        listeners.run();
      } catch (Throwable e) {
        LOG.error("a listener for the {} of the role {} threw", event, getRole(), e);
      }
    }

    private synchronized void setTerm(@Nullable Term next) {
      term = next;
    }

    @Override
    public synchronized boolean isLeader() {
      return term != null && term.hold().isHeld();
    }

    @Override
    public synchronized void yield() {
      if (term != null) {
        term.thread().interrupt();
        term = null;
      }
    }

    @Override
    public String getRole() {
      return candidate.getRole();
    }

    @Override
    public String toString() {
      return "role " + getRole() + (isLeader() ? ", leading" : ", not leading");
    }
  }
}
