package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.HoldLostException;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.Blocking;
import io.cornerstone.recipes.internal.Delays;
import io.cornerstone.recipes.internal.KeyWatch;
import io.cornerstone.recipes.internal.Listeners;
import io.cornerstone.recipes.internal.Meters;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.SerialExecutor;
import io.cornerstone.recipes.internal.Slot;
import io.cornerstone.recipes.internal.Steps;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A hold with one key, which is attached to the lease of a session. The hold lasts while the key
 * keeps its create revision and its lease; the value can change. It also ends when it finds the
 * marker of a {@linkplain ReleaseRequester forced release}, and then deletes its key.
 *
 * <pre>
 * UNWATCHED   a question of the user, or a short time   WATCHED
 * WATCHED     key deleted or marked, session ended      LOST
 * RELEASING   key deleted                               RELEASED
 *             deletion refused                          REFUSED
 * others but RELEASED   release                         RELEASING
 * </pre>
 */
public class OwnedKey implements Hold {
  private static final Logger LOG = LoggerFactory.getLogger(OwnedKey.class);

  /** A hold watches its key after this time at the latest. Shorter holds cost no watcher. */
  private static final Duration WATCH_DELAY = Duration.ofMillis(100);

  private final WorkGroup work;
  private final ContenderKey place;
  private final Session session;
  private final long fencingToken;
  private final Guarantee guarantee;
  private final Listeners<LossCause> lossListeners;
  private final CompletableFuture<LossCause> lost = new CompletableFuture<>(); // Has no stages.
  private final CompletableFuture<LossCause> lossReport = new CompletableFuture<>();
  private final CompletableFuture<Boolean> deleted = new CompletableFuture<>(); // By a release.
  private final CompletableFuture<Void> over = new CompletableFuture<>();

  private final SerialExecutor steps;

  /** Completes with the first release, which counts before its step has run. */
  private final CompletableFuture<Void> releaseBegun = new CompletableFuture<>();

  private final CompletableFuture<Void> workStopped = new CompletableFuture<>();

  private enum State {
    UNWATCHED,
    WATCHED,
    LOST,
    RELEASING,
    REFUSED,
    RELEASED
  }

  private volatile State state = State.UNWATCHED; // Only steps write it.
  private CompletableFuture<ReleaseOutcome> release = new CompletableFuture<>(); // The last one.

  private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);
  private long modRevision; // Of the key, as far as it is known. Writes follow one another.

  private final Slot watchTimer = new Slot();
  private final Slot keyWatch = new Slot();
  private final Slot sessionEnd = new Slot();
  private final Slot sessionStates = new Slot();

  /**
   * @param place the key, which exists
   * @param fencingToken its create revision
   */
  public OwnedKey(ContenderKey place, long fencingToken) {
    this.place = place;
    this.session = place.session();
    this.fencingToken = fencingToken;
    this.modRevision = fencingToken;
    this.lossListeners = new Listeners<>(session.client().callbackExecutor());
    this.guarantee = new Guarantee(session);
    this.steps = Steps.withoutHandOff(session.client());
    this.work = new WorkGroup(session.client());
    place.subject().ifPresent(subject -> Meters.hold(session, subject, over, lost, deleted));
    watchSoon(); // Last: the timer uses the fields above, and calls no method of a subclass.
  }

  private void watchSoon() {
    Executor callbacks = session.client().callbackExecutor();
    CompletableFuture<Boolean> delay = Delays.timer(WATCH_DELAY, callbacks);
    watchTimer.put(() -> delay.complete(false));
    var unused =
        delay.thenAccept(
            isDue -> {
              if (isDue) {
                callbacks.execute(this::watchOnce);
              }
            });
  }

  final WorkGroup work() {
    return work;
  }

  /** Stops the work of other threads; completes when it has ended, or after the call timeout. */
  protected final CompletableFuture<Void> stopWork() {
    return work.stopOthers();
  }

  @Override
  public final Bytes key() {
    return place.key();
  }

  @Override
  public final long fencingToken() {
    return fencingToken;
  }

  /** The session whose lease the key is attached to. */
  protected final Session session() {
    return session;
  }

  @Override
  public final boolean isHeld() {
    watchOnce();
    return !isOver() && session.isAlive() && !guarantee.remaining().isZero();
  }

  @Override
  public final Duration remaining() {
    watchOnce();
    return isOver() ? Duration.ZERO : guarantee.remaining();
  }

  @Override
  public final CompletableFuture<LossCause> lost() {
    watchOnce();
    return (lost.isDone() ? lost : lossReport).copy();
  }

  @Override
  public final Optional<String> lossDetail() {
    return session.lossDetail();
  }

  @Override
  public final Registration onLost(Consumer<? super LossCause> listener) {
    Registration added = lossListeners.add(listener);
    watchOnce();
    return added;
  }

  @Override
  public final Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    Slot following = new Slot();
    following.put(ReleaseRequests.follow(session.client(), key(), fencingToken, listener));
    var unused = over().thenRun(following::close);
    return following;
  }

  @Override
  public final <T> T call(Callable<? extends T> task) throws Exception {
    return HeldWork.call(this, List.of(work), task);
  }

  @Override
  public final <T> CompletableFuture<T> callAsync(Supplier<? extends CompletableFuture<T>> task) {
    return HeldWork.callAsync(session.client(), this, List.of(work), task);
  }

  @Override
  public final List<Compare> compares() {
    return List.of(
        Compare.createRevision(key(), Relation.EQUAL, fencingToken),
        Compare.lease(key(), Relation.EQUAL, session.leaseId()));
  }

  /**
   * Completes when the hold was released or lost, so that this process can contend again. Starts to
   * watch the key.
   */
  public final CompletableFuture<Void> over() {
    watchOnce();
    return over.copy();
  }

  @Override
  public final CompletableFuture<ReleaseOutcome> release() {
    work.detachCaller();
    lossListeners.close();
    return stopAndDelete();
  }

  /** Not in a step: the work of the calling thread is neither stopped nor awaited. */
  private CompletableFuture<ReleaseOutcome> stopAndDelete() {
    if (releaseBegun.complete(null)) {
      var unused = work.stopOthers().thenRun(() -> workStopped.complete(null));
    }
    CompletableFuture<ReleaseOutcome> result = new CompletableFuture<>();
    steps.execute(
        () -> {
          if (state != State.RELEASING && state != State.RELEASED) {
            deleteKey();
          }
          steps.whenDone(
              release,
              outcome -> steps.deliver(() -> result.complete(outcome)),
              refusal -> steps.deliver(() -> result.completeExceptionally(refusal)));
        });
    return result;
  }

  private void deleteKey() {
    state = State.RELEASING;
    watchTimer.close();
    stopWatching();
    CompletableFuture<ReleaseOutcome> next = new CompletableFuture<>();
    release = next;
    steps.whenDone(
        workStopped.thenCompose(stopped -> place.remove()),
        existed -> {
          state = State.RELEASED;
          deleted.complete(existed);
          ReleaseOutcome outcome =
              existed && !lost.isDone() ? ReleaseOutcome.RELEASED : ReleaseOutcome.ALREADY_LOST;
          steps.deliver(
              () -> {
                next.complete(outcome);
                over.complete(null);
              });
        },
        refusal -> {
          state = State.REFUSED;
          endWithSession();
          steps.deliver(() -> next.completeExceptionally(refusal));
        });
  }

  /** The key stays until a later release succeeds, or until the session ends. */
  private void endWithSession() {
    Registration end = session.onEnded(last -> over.complete(null));
    var unused = over.thenRun(end::close);
  }

  @Override
  public final void close() {
    Blocking.awaitRelease(session.client(), release());
  }

  /**
   * Changes the value of the key while the hold lasts. Completes when the cluster has done so;
   * fails with {@link HoldLostException} if the hold is over, and with {@link EtcdException} if the
   * cluster refuses. Writes take effect in the order of the calls.
   */
  protected final CompletableFuture<Void> write(Bytes value) {
    CompletableFuture<Void> written = new CompletableFuture<>();
    steps.execute(
        () -> {
          steps.whenDone(
              lastWrite, done -> write(value, written), failure -> write(value, written));
          lastWrite = written;
        });
    return written.copy();
  }

  private void write(Bytes value, CompletableFuture<Void> written) {
    // The condition prevents that a delayed duplicate of this request overwrites a later value.
    Txn put =
        session
            .client()
            .txn()
            .guardedBy(this)
            .when(Compare.modRevision(key(), Relation.EQUAL, modRevision))
            .then(Op.put(key(), value, PutOptions.DEFAULT.withLease(session.leaseId())))
            .otherwise(Op.get(key()));
    steps.whenDone(
        Retry.untilAnswered(session.client(), put::commit, failure -> isOver() || isSessionOver()),
        result -> {
          if (result.succeeded()) {
            modRevision = result.revision();
            notifyUser(() -> written.complete(null));
          } else {
            writeAgain(value, written, result.get(0));
          }
        },
        failure -> {
          Throwable reported = isOver() || isSessionOver() ? over(failure) : failure;
          notifyUser(() -> written.completeExceptionally(reported));
        });
  }

  /** Leaves the thread of the step, which may be one that runs work under this hold. */
  private void notifyUser(Runnable task) {
    steps.deliver(() -> session.client().callbackExecutor().execute(task));
  }

  private HoldLostException over(@Nullable Throwable cause) {
    HoldLostException over = new HoldLostException("the hold is over: " + key());
    over.initCause(cause);
    return over;
  }

  /** The key has changed: by an attempt whose response was lost, or by another client. */
  private void writeAgain(Bytes value, CompletableFuture<Void> written, GetResult read) {
    if (!isOurs(read)) {
      notifyUser(() -> written.completeExceptionally(over(null)));
      return;
    }
    KeyValue present = read.kvs().get(0);
    modRevision = present.modRevision();
    if (present.value().equals(value)) {
      notifyUser(() -> written.complete(null));
    } else {
      write(value, written);
    }
  }

  private void watchOnce() {
    if (state == State.UNWATCHED) {
      steps.execute(this::beginWatching);
    }
  }

  private void beginWatching() {
    if (state == State.UNWATCHED && !releaseBegun.isDone()) {
      state = State.WATCHED;
      sessionEnd.put(session.onEnded(last -> steps.execute(() -> lose(LossCause.SESSION_ENDED))));
      sessionStates.put(guarantee.follow(() -> steps.execute(this::readKey)));
      watch(fencingToken + 1);
    }
  }

  private void stopWatching() {
    keyWatch.close();
    sessionEnd.close();
    sessionStates.close();
  }

  private void watch(long from) {
    if (state != State.WATCHED) {
      return;
    }
    KeyWatch next = new KeyWatch(session.client(), new KeyListener());
    keyWatch.put(next);
    next.start(key(), from);
  }

  private void lose(LossCause cause) {
    stopWatching();
    if (state == State.WATCHED && !releaseBegun.isDone()) {
      lost.complete(cause);
      state = State.LOST;
      // Separate tasks, since each may block.
      notifyUser(() -> lossListeners.notifyListeners(cause));
      notifyUser(() -> lossReport.complete(cause));
      notifyUser(() -> over.complete(null));
    }
  }

  private final class KeyListener implements KeyWatch.Listener {
    @Override
    public void onChange(boolean isDeleted) {
      steps.execute(isDeleted ? () -> lose(LossCause.KEY_DELETED) : OwnedKey.this::readKey);
    }

    @Override
    public void onRefused(EtcdException reason) {
      steps.execute(() -> lose(LossCause.ACCESS_REFUSED));
    }
  }

  private void readKey() {
    Runnable confirm = guarantee.beforeRead();
    steps.whenDone(
        read(key(), GetOptions.DEFAULT),
        read -> {
          if (!isOurs(read)) {
            loseAfterRead(null);
          } else if (read.kvs().get(0).modRevision() == fencingToken) {
            confirm.run(); // A forced release would have written the key.
            watch(read.revision() + 1);
          } else {
            readMarker(read.revision(), confirm);
          }
        },
        this::loseAfterRead);
  }

  /** A user who may not read the marker learns of the deletion only. */
  private void readMarker(long revision, Runnable confirm) {
    Runnable goOn =
        () -> {
          confirm.run();
          watch(revision + 1);
        };
    steps.whenDone(
        read(ReleaseRequests.markerKey(key()), GetOptions.DEFAULT.withRevision(revision)),
        marker -> {
          if (ReleaseRequests.isMarked(marker, fencingToken)) {
            acknowledge();
          } else {
            goOn.run();
          }
        },
        failure -> {
          if (isRevisionGone(failure)) {
            readKey();
          } else {
            goOn.run();
          }
        });
  }

  private CompletableFuture<GetResult> read(Bytes key, GetOptions options) {
    Client client = session.client();
    return Retry.untilAnswered(
        client,
        () -> client.kv().get(KeyRange.single(key), options),
        failure -> isOver() || isSessionOver());
  }

  private static boolean isRevisionGone(@Nullable Throwable failure) {
    return failure instanceof EtcdException refused
        && refused
            .error()
            .filter(error -> error == EtcdError.COMPACTED || error == EtcdError.FUTURE_REV)
            .isPresent();
  }

  private void loseAfterRead(@Nullable Throwable failure) {
    if (isSessionOver()) {
      lose(LossCause.SESSION_ENDED);
    } else {
      lose(failure == null ? LossCause.KEY_DELETED : LossCause.ACCESS_REFUSED);
    }
  }

  /** Gives way to a forced release. The key goes last, when the work has stopped. */
  private void acknowledge() {
    LOG.warn("{} was released by force: another process or an operator has asked for it", key());
    lose(LossCause.KEY_DELETED);
    notifyUser(this::giveWay);
  }

  private void giveWay() {
    var unused =
        stopAndDelete()
            .exceptionally(
                refusal -> {
                  LOG.warn("a forced release cannot be acknowledged: {}", key(), refusal);
                  return ReleaseOutcome.ALREADY_LOST;
                });
  }

  private boolean isOver() {
    return releaseBegun.isDone() || lost.isDone();
  }

  private boolean isSessionOver() {
    return session.state().isFinal();
  }

  private boolean isOurs(GetResult read) {
    return read.kvs().stream()
        .anyMatch(
            kv -> kv.createRevision() == fencingToken && kv.lease().equals(session.leaseId()));
  }
}
