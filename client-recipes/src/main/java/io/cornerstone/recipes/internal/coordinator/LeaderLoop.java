package io.cornerstone.recipes.internal.coordinator;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.election.Election;
import io.cornerstone.recipes.election.Leadership;
import io.cornerstone.recipes.internal.Names;
import io.cornerstone.recipes.internal.Timeouts;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that campaigns, runs a task while it leads, resigns, pauses and campaigns again. The
 * thread owns the state and publishes its wait and its tenure; other threads only ask it to stop.
 */
public final class LeaderLoop {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderLoop.class);
  private static final Duration PAUSE = Duration.ofSeconds(1);

  private final Scope scope;
  private final String name;
  private final Task task;
  private final boolean mayFinish;
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile CompletableFuture<?> wait = new CompletableFuture<>(); // The current or last.
  private volatile @Nullable Tenure tenure;
  private volatile boolean isStopped;

  /** What the leader does. */
  public interface Task {
    void run(LeaderLoop loop, Hold leadership) throws Exception;
  }

  /**
   * @param mayFinish whether a stop lets the task run on until it calls {@link #sleep}
   */
  public LeaderLoop(Scope scope, String name, Task task, boolean mayFinish) {
    this.scope = scope;
    this.name = Names.requireName(name);
    this.task = task;
    this.mayFinish = mayFinish;
  }

  /** Starts the thread. Closing the result stops it. */
  public Registration start() {
    Thread thread = new Thread(this::run, "cornerstone-leader-" + name);
    thread.setDaemon(true);
    Registration part = scope.add(Scope.Phase.STOP, () -> stop(thread));
    thread.start();
    return part;
  }

  private CompletableFuture<?> stop(Thread thread) {
    isStopped = true;
    wait.cancel(true);
    Tenure current = tenure;
    if (current != null && !mayFinish) {
      current.interrupt();
    }
    return thread.equals(Thread.currentThread()) ? CompletableFuture.completedFuture(null) : ended;
  }

  public boolean isLeader() {
    Tenure current = tenure;
    return current != null && current.hold().isHeld();
  }

  /** Sleeps; throws {@link CancellationException} when the loop is stopped. */
  void sleep(Duration time) throws InterruptedException {
    CompletableFuture<Boolean> pause = new CompletableFuture<>();
    Timeouts.complete(scope.client(), pause, true, time);
    scope.await(stoppable(pause));
    if (isOver()) {
      throw new CancellationException();
    }
  }

  private <T> CompletableFuture<T> stoppable(CompletableFuture<T> next) {
    wait = next;
    if (isStopped) {
      next.cancel(true);
    }
    return next;
  }

  private boolean isOver() {
    return isStopped || scope.isClosing();
  }

  private void run() {
    for (boolean isFirst = true; !isOver(); isFirst = false) {
      try {
        Thread.interrupted(); // An interrupt was meant for the previous task.
        if (!isFirst) {
          sleep(PAUSE);
        }
        Optional<Session> session = session();
        if (session.isPresent()) {
          lead(session.get());
        }
      } catch (HoldLostException | SessionExpiredException e) {
        LOG.info("the leadership or candidacy of {} has ended: {}", name, e.toString());
      } catch (InterruptedException e) {
        String reason = isOver() ? "it is closed" : "its task was interrupted";
        LOG.info("this instance gives up the leadership or candidacy of {}: {}", name, reason);
      } catch (Throwable failure) {
        if (failure instanceof EtcdException e
            && e.code() == StatusCode.CANCELLED
            && scope.sessions().current().isEmpty()) {
          break; // The client is closed.
        }
        if (!isOver() || !(failure instanceof IllegalStateException)) {
          LOG.error("the leader task of {} failed; this instance resigns", name, failure);
        }
      }
    }
    ended.complete(null);
  }

  private Optional<Session> session() throws InterruptedException {
    try {
      return Optional.of(scope.session(Deadline.after(PAUSE)));
    } catch (TimeoutException e) {
      return Optional.empty();
    }
  }

  /** Logs what {@link #run} would take for a refusal of the loop's own calls. */
  private void runTask(Hold leadership) throws Exception {
    try {
      task.run(this, leadership);
    } catch (IllegalStateException e) {
      if (isOver() && !(e instanceof CancellationException)) {
        LOG.error("the leader task of {} failed while it was stopped", name, e);
      }
      throw e;
    }
  }

  private void lead(Session session) throws Exception {
    Election election = new Election(scope.client(), name);
    Leadership leadership =
        scope.await(stoppable(election.campaign(session, scope.instanceName())));
    try (Tenure current = new Tenure(scope, Scope.Phase.RESIGN, leadership)) {
      tenure = current;
      if (isStopped) {
        return;
      }
      Registration unused = leadership.onReleaseRequested(request -> current.interrupt());
      leadership.call(
          () -> {
            runTask(leadership);
            return true;
          });
      LOG.info("the leader task of {} has returned; this instance resigns", name);
    } finally {
      tenure = null;
    }
  }
}
