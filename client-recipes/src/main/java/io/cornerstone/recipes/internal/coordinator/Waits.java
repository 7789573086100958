package io.cornerstone.recipes.internal.coordinator;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.internal.quota.QuotaCheck;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;

/**
 * Blocks the callers of a coordinator while they wait for results and for sessions. There are three
 * kinds of wait:
 *
 * <ul>
 *   <li>{@link #get} and {@link #getTimed} wait for a call that the closing of the coordinator lets
 *       finish.
 *   <li>{@code await} and {@link #session()} wait for something that may never come, such as a
 *       lock. The closing ends them.
 *   <li>{@link #settleWrite} and {@link #settleRead} wait a limited time for something that
 *       continues in the background. They return normally when that time is over, so an application
 *       can start during an outage.
 * </ul>
 *
 * <p>During the shutdown of the application, the first two kinds also end if the cluster does not
 * answer; see {@link OutageCheck}.
 */
public final class Waits {
  private static final Log LOG = Log.of(Waits.class);

  /**
   * How often a wait for a session checks that the client is still open. It bounds how late the
   * caller learns of a close, and the check sends no request.
   */
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

  private final Client client;
  private final SessionKeeper sessions;
  private final Lifecycle lifecycle;
  private final QuotaCheck quota;
  private final OutageCheck outages;

  /** Ends one call timeout after the coordinator was created; see {@link #settleWrite}. */
  private final Deadline firstContact;

  /**
   * The last read that a caller has given up on. While it has no answer, later reads would get none
   * either, so their callers do not wait.
   */
  private volatile CompletableFuture<?> lateRead = ParkingFuture.completedFuture(null);

  /**
   * A blocking call that needs a session.
   *
   * @param <T> its result
   */
  public interface SessionCall<T> {
    T call(Session session) throws InterruptedException, TimeoutException;
  }

  Waits(SessionKeeper sessions, Lifecycle lifecycle, QuotaCheck quota) {
    this.quota = quota;
    this.client = sessions.client();
    this.sessions = sessions;
    this.lifecycle = lifecycle;
    this.outages = new OutageCheck(client);
    this.firstContact = Deadline.ofCall(client);
  }

  /** Reports a use of the coordinator by a call that does not wait through this class. */
  public void noteUse() {
    quota.onUse();
  }

  /** From now on, a wait ends if the cluster does not answer; see {@link OutageCheck}. */
  public void endInOutages() {
    outages.begin();
  }

  /** Fails an asynchronous wait if the cluster does not answer during the shutdown. */
  public void failInOutage(CompletableFuture<?> wait) {
    CompletableFuture<Void> outage = new ParkingFuture<>();
    var _ =
        outage.whenComplete((never, cancelled) -> wait.completeExceptionally(outages.failure()));
    OutageCheck.Watch watch = outages.watch(outage);
    var _ = wait.whenComplete((result, failure) -> watch.close());
  }

  /** As {@link Blocking#get}, for a call that closing lets finish. */
  @CanIgnoreReturnValue
  public <T> T get(CompletableFuture<T> call) throws InterruptedException {
    quota.onUse();
    OutageCheck.Watch watch = outages.watch(call);
    try (watch) {
      return Blocking.get(client, call);
    } catch (CancellationException e) {
      watch.requireNoOutage();
      throw e;
    }
  }

  /** As {@link #get}, for a call that can fail with a timeout of its own. */
  public <T> T getTimed(CompletableFuture<T> call) throws InterruptedException, TimeoutException {
    quota.onUse();
    OutageCheck.Watch watch = outages.watch(call);
    try (watch) {
      return Blocking.await(call, Deadline.never(client));
    } catch (CancellationException | CompletionException e) {
      watch.requireNoOutage();
      throw Blocking.unchecked(e);
    }
  }

  /** As {@link Blocking#await}, but closing cancels the future too, and failures are unwrapped. */
  @CanIgnoreReturnValue
  public <T> T await(CompletableFuture<T> future, Deadline deadline)
      throws InterruptedException, TimeoutException {
    quota.onUse();
    Registration cancellation = lifecycle.cancelOnClose(future);
    OutageCheck.Watch watch = outages.watch(future);
    try (cancellation;
        watch) {
      return Blocking.await(future, deadline);
    } catch (CancellationException | CompletionException e) {
      lifecycle.requireAdmitted();
      watch.requireNoOutage();
      throw Blocking.unchecked(e);
    }
  }

  /** Waits for a future without a time limit. */
  @CanIgnoreReturnValue
  public <T> T await(CompletableFuture<T> future) throws InterruptedException {
    try {
      return await(future, Deadline.never(client));
    } catch (TimeoutException e) {
      throw new IllegalStateException("a wait without a limit has timed out", e);
    }
  }

  /**
   * Waits for a write that needs a session and continues in the background. With a session, it
   * waits for one call timeout. Without one, it waits only until the coordinator is one call
   * timeout old, so that many such calls do not delay a start in an outage.
   *
   * @param started is closed if this method throws
   */
  public void settleWrite(CompletableFuture<?> write, Registration started)
      throws InterruptedException {
    settle(write, hasSession() ? Deadline.ofCall(client) : firstContact, started);
  }

  /**
   * Waits for one call timeout for a read that continues in the background. A cluster that grants
   * no session may still answer it. In an outage, only the first of many reads waits.
   *
   * @param started is closed if this method throws
   */
  public void settleRead(CompletableFuture<?> read, Registration started)
      throws InterruptedException {
    if (hasSession() || lateRead.isDone()) {
      settle(read, Deadline.ofCall(client), started);
    }
    if (!read.isDone()) {
      lateRead = read;
    }
  }

  private void settle(CompletableFuture<?> start, Deadline deadline, Registration started)
      throws InterruptedException {
    try {
      if (deadline.await(start)) {
        await(start);
      }
    } catch (InterruptedException | RuntimeException | Error e) {
      started.close();
      throw e;
    }
  }

  private boolean hasSession() {
    return sessions.current().isPresent();
  }

  /** Waits for a session for at most one call timeout. */
  public Session session() throws InterruptedException, TimeoutException {
    return session(Deadline.ofCall(client));
  }

  private Session session(Deadline deadline) throws InterruptedException, TimeoutException {
    // One check covers the whole loop, since each single wait ends before a check could.
    try (OutageCheck.Watch watch = outages.watch(new ParkingFuture<>())) {
      return session(deadline, watch);
    }
  }

  private Session session(Deadline deadline, OutageCheck.Watch watch)
      throws InterruptedException, TimeoutException {
    while (true) {
      lifecycle.requireAdmitted();
      Optional<Session> current = sessions.current();
      if (current.isPresent()) {
        return current.get();
      }
      watch.requireNoOutage();
      if (deadline.leftNanos() == 0) {
        throw new TimeoutException(
            "no session with the cluster within "
                + Durations.text(deadline.timeout())
                + NoSession.cause(sessions));
      }
      Blocking.get(client, client.diagnose()); // Fails if the client is closed.
      CompletableFuture<Boolean> opened = new ParkingFuture<>();
      Timeouts.complete(
          client, opened, false, Collections.min(List.of(deadline.left(), PROBE_INTERVAL)));
      Registration listening =
          sessions.onSession(session -> {
            if (!session.state().isFinal()) {
              opened.complete(true);
            }
          });
      try (listening) {
        await(opened);
      }
    }
  }

  /** Makes a call with the current session, and repeats it with the next one after a loss. */
  public <T> T withSession(Deadline deadline, SessionCall<T> call)
      throws InterruptedException, TimeoutException {
    while (true) {
      try {
        return call.call(session(deadline));
      } catch (SessionExpiredException e) {
        LOG.debug("the session ended during a wait, which continues with the next one", e);
      }
    }
  }
}
