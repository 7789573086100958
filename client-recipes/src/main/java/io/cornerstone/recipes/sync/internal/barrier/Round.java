package io.cornerstone.recipes.sync.internal.barrier;

import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.internal.SessionAccess;
import io.cornerstone.recipes.sync.internal.barrier.MemberKey.Complete;
import io.cornerstone.recipes.sync.internal.barrier.MemberKey.Departure;
import io.cornerstone.recipes.sync.internal.barrier.MemberKey.Inside;
import io.cornerstone.recipes.sync.internal.barrier.MemberKey.Outside;
import io.cornerstone.recipes.sync.internal.barrier.MemberKey.Standing;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one member of a double barrier does between entering and leaving.
 *
 * <p>A member enters by creating its key, and counts the other keys in the same request. Only a
 * member that may be the last one then reads them. If all members are there, it writes a key that
 * is called the <i>mark</i>, for which the others wait. They could not wait for a number of keys,
 * since a fast member may leave before a slow one has seen that number. A member that gives up must
 * ask the cluster whether the mark came first; see {@link MemberKey}.
 *
 * <p>To leave, each member deletes its key. The last one also deletes the mark, for which the
 * others wait again. They also follow the {@link Stragglers}, since the last one may die.
 *
 * <pre>
 * CREATING                the request for the key has ended        GATHERING
 * GATHERING               a timeout, an interrupt or a refusal     WITHDRAWING
 * GATHERING, WITHDRAWING  the key and the mark exist               INSIDE
 * all but CREATING        the entry has failed, or was cancelled   OUTSIDE
 *                         leave                                    OUTSIDE
 * </pre>
 */
public final class Round {
  private enum State {
    CREATING,
    GATHERING,
    WITHDRAWING,
    INSIDE,
    OUTSIDE
  }

  private final Session session;
  private final Client client;
  private final String name;
  private final int members;
  private final MemberKey key;
  private final SerialExecutor steps;
  private final MarkWatch markWatch;
  private final CompletableFuture<Void> entered = new Entered();
  private final CompletableFuture<Void> left = new ParkingFuture<>();

  /**
   * Completes when the key of a failed entry is gone. The next round of this member waits for that,
   * so that the member is not counted twice.
   */
  private final CompletableFuture<Void> reverted = new ParkingFuture<>();

  private State state = State.CREATING;

  /** Whether {@link #leave} was called. The key is deleted as soon as no request can create it. */
  private boolean mustLeave;

  /** Why this member gives up; null while it does not. */
  private volatile @Nullable Throwable withdrawal;

  private long markedAt; // The revision of the mark that says that all have entered.
  private volatile boolean hasKeptKey;
  private Registration sessionEnd = () -> {};

  /** Whether the entry has ended with a {@link QuietTimeout}. */
  private volatile boolean hasTimedOutQuietly;

  /** The JDK's timeouts would end the entry although the other members may count this one. */
  private final class Entered extends ParkingFuture<Void> {
    @Override
    public CompletableFuture<Void> orTimeout(long timeout, TimeUnit unit) {
      return withdrawAfter(timeout, unit, TimeoutException::new);
    }

    @Override
    public CompletableFuture<Void> completeOnTimeout(Void value, long timeout, TimeUnit unit) {
      return withdrawAfter(timeout, unit, QuietTimeout::new);
    }

    private CompletableFuture<Void> withdrawAfter(
        long timeout, TimeUnit unit, Supplier<Throwable> reason) {
      Duration limit = Duration.ofNanos(Math.max(0, unit.toNanos(timeout)));
      Timeouts.limit(client, this, limit, () -> withdraw(reason.get()));
      return this;
    }
  }

  /** The reason of a withdrawal after which the future of the entry completes normally. */
  private static final class QuietTimeout extends TimeoutException {
    private static final long serialVersionUID = 1L;
  }

  public Round(Session session, String name, int members) {
    this.session = session;
    this.client = session.client();
    this.name = name;
    this.members = members;
    this.key = new MemberKey(session, name);
    this.steps = new SerialExecutor(Environment.of(client));
    this.markWatch = new MarkWatch(client, key.mark(), steps);
  }

  /** Frees the name of the key, for a round that is never entered. */
  public void discard() {
    key.discard();
  }

  public boolean hasFailed() {
    return hasTimedOutQuietly || entered.isCompletedExceptionally();
  }

  /** The revision of the mark of this round. Call it only after the entry has succeeded. */
  public long markedAt() {
    return markedAt;
  }

  /** Whether {@link #leave} has found the key, which proves that the session had not ended. */
  public boolean hasKeptKey() {
    return hasKeptKey;
  }

  /** Has no effect if all have entered. */
  public void cancelEntry() {
    entered.cancel(true);
  }

  /**
   * Completes when all have entered.
   *
   * @param earlier a round of this member that has failed, and whose key goes first
   */
  public CompletableFuture<Void> enter(@Nullable Round earlier) {
    sessionEnd = session.onEnded(last -> sessionEnded());
    steps.whenDone(entered, this::deleteKeyIfDue);
    if (earlier == null) {
      steps.execute(this::createKey);
    } else {
      steps.whenDone(earlier.reverted, () -> createKey());
    }
    return entered;
  }

  private void sessionEnded() {
    entered.completeExceptionally(SessionAccess.get().expired(session));
    steps.execute(() -> {
      if (!mustLeave) { // The user need not leave after the loss.
        markWatch.stop();
      }
    });
  }

  /**
   * Gives up the entry, which then fails for this reason. If the round already has its mark, the
   * entry succeeds instead. Either needs an answer of the cluster, or the end of the session.
   */
  public void withdraw(Throwable reason) {
    steps.execute(() -> {
      if (withdrawal == null) {
        withdrawal = reason;
        sendWithdrawal(reason);
      }
    });
  }

  private void sendWithdrawal(Throwable reason) {
    if (!isGathering()) {
      return;
    }
    state = State.WITHDRAWING;
    steps.whenDone(
        key.withdraw(),
        standing -> {
          if (standing instanceof Inside inside && state == State.WITHDRAWING) {
            admit(inside);
          } else {
            failEntry(reason);
          }
        },
        refusal -> failEntry(reason));
  }

  private boolean isUnwanted() {
    return entered.isDone() || withdrawal != null;
  }

  private void createKey() {
    if (isUnwanted()) {
      notCreated(withdrawal);
      return;
    }
    steps.whenDone(key.create(members, this::isUnwanted), this::created, this::notCreated);
    if (members > 1) {
      markWatch.start();
    }
  }

  private void notCreated(@Nullable Throwable failure) {
    state = State.WITHDRAWING;
    Throwable reason = withdrawal != null ? withdrawal : failure;
    if (reason != null) {
      failEntry(reason);
    }
    deleteKeyIfDue();
  }

  private void created(boolean mayBeLast) {
    state = State.GATHERING;
    Throwable reason = withdrawal;
    if (entered.isDone()) {
      deleteKeyIfDue();
    } else if (reason != null) {
      sendWithdrawal(reason);
    } else {
      proceed(mayBeLast ? Outside.COUNT_AGAIN : Outside.TOO_FEW);
    }
  }

  private void proceed(Standing standing) {
    switch (standing) {
      case Inside inside -> admit(inside);
      case Complete count -> whileGathering(key.putMark(count), this::proceed);
      case Outside.COUNT_AGAIN -> whileGathering(key.count(members), this::proceed);
      case Outside.TOO_FEW -> {
        long createdAt = key.createdAt();
        whileGathering(
            markWatch.await(createdAt, mark -> mark > createdAt),
            mark -> whileGathering(key.confirm(mark), this::proceed));
      }
      case Outside.KEY_GONE -> failWithoutKey();
    }
  }

  private void admit(Inside inside) {
    state = State.INSIDE;
    markedAt = inside.markedAt();
    steps.deliver(() -> entered.complete(null));
  }

  /** Asks for the lease, because the session learns of a revocation only with its next renewal. */
  private void failWithoutKey() {
    whileGathering(
        Retry.untilAnswered(
            client, () -> client.leases().timeToLive(session.leaseId()), e -> isUnwanted()),
        lease -> {
          if (lease.remaining().isEmpty()) {
            steps.deliver(() -> SessionAccess.get().leaseIsGone(session));
          } else {
            String message = "the key of this member was deleted while it entered double barrier ";
            withdraw(new HoldLostException(message + name, false));
          }
        });
  }

  private boolean isGathering() {
    return state == State.GATHERING && !entered.isDone();
  }

  private <T> void whileGathering(CompletableFuture<T> response, Consumer<T> next) {
    steps.whenDone(
        response,
        value -> {
          if (isGathering()) {
            next.accept(value);
          }
        },
        this::withdraw);
  }

  /** The end of the session also ends the attempts of a request, whose failure is not the cause. */
  private void failEntry(Throwable failure) {
    Throwable cause = session.state().isFinal() ? SessionAccess.get().expired(session) : failure;
    if (cause instanceof QuietTimeout) {
      hasTimedOutQuietly = true;
      steps.deliver(() -> entered.complete(null));
    } else {
      steps.deliver(() -> entered.completeExceptionally(cause));
    }
  }

  /** Completes when all have left. Call it once, after an entry that has not failed. */
  public CompletableFuture<Void> leave() {
    steps.execute(() -> {
      mustLeave = true;
      deleteKeyIfDue();
    });
    return left;
  }

  /** Waits for the end of the request for the key, which could otherwise create it afterwards. */
  private void deleteKeyIfDue() {
    if (state == State.CREATING || state == State.OUTSIDE) {
      return;
    }
    if (hasFailed()) {
      state = State.OUTSIDE;
      stopWatching();
      steps.whenDone(key.leave(markedAt), () -> reverted.complete(null));
    } else if (mustLeave) {
      state = State.OUTSIDE;
      steps.whenDone(left, this::stopWatching);
      steps.whenDone(key.leave(markedAt), this::departed, this::failLeave);
    }
  }

  private void stopWatching() {
    sessionEnd.close();
    markWatch.stop();
  }

  private void departed(Departure departure) {
    hasKeptKey = departure != Departure.UNCONFIRMED;
    if (departure == Departure.LAST) {
      completeLeave();
    } else if (!left.isDone()) {
      awaitOthers();
    }
  }

  private void awaitOthers() {
    steps.whenDone(
        markWatch.await(markedAt, mark -> mark == 0), none -> completeLeave(), this::failLeave);
    CompletableFuture<Long> nextMark = markWatch.await(markedAt, mark -> mark > markedAt);
    CompletableFuture<Void> gone = Stragglers.of(client, key.prefix(), markedAt, nextMark);
    steps.whenDone(left, () -> gone.cancel(false));
    steps.whenDone(
        gone,
        done -> steps.whenDone(key.deleteMark(markedAt), any -> completeLeave(), this::failLeave),
        this::failLeave);
  }

  private void completeLeave() {
    steps.deliver(() -> left.complete(null));
  }

  private void failLeave(Throwable failure) {
    steps.deliver(() -> left.completeExceptionally(failure));
  }
}
