package io.cornerstone.recipes.internal.hold;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.WaiterFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.ephemeral.JointDeletion;
import io.cornerstone.recipes.internal.ephemeral.RefusedDeletion;
import io.cornerstone.recipes.internal.meters.Meters;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A hold with one key, which is attached to the lease of a session. The hold lasts while the key
 * keeps its create revision and its lease; the value can change. After a forced release, it deletes
 * its key itself.
 *
 * <pre>
 * Held                  the LossWatch reports      Lost
 * Held, Lost, Refused   release                    Releasing
 * Releasing             key deleted                Released
 *                       deletion refused           Refused
 * Refused               a pause is over            Releasing
 * </pre>
 *
 * <p>The threads of the user need the outcome of a transition at once, so the state is one atomic
 * value.
 */
public class OwnedKey extends AbstractHold {
  private static final Log LOG = Log.of(OwnedKey.class);

  /** A hold watches its key after 100 ms, even if its user does not ask for a loss. */
  private static final Duration WATCH_DELAY = Duration.ofMillis(100).minus(LossWatch.WATCH_DELAY);

  private sealed interface State {
    /** Null unless the hold was lost before its release began. */
    @Nullable LossCause loss();
  }

  private record Held() implements State {
    @Override
    public @Nullable LossCause loss() {
      return null;
    }
  }

  private record Lost(LossCause loss) implements State {}

  /**
   * @param outcome for further callers of {@link #release}
   */
  private record Releasing(@Nullable LossCause loss, CompletableFuture<ReleaseOutcome> outcome)
      implements State {}

  private record Refused(@Nullable LossCause loss) implements State {}

  private record Released(@Nullable LossCause loss, ReleaseOutcome outcome) implements State {}

  private final ContenderKey place;
  private final Session session;
  private final Environment environment;
  private final long fencingToken;
  private final WorkGroup work;
  private final LossWatch watch;
  private final Registration watchTimer;
  private final Meters.HoldEnd meter;
  private final AtomicReference<State> state = new AtomicReference<>(new Held());
  private volatile Runnable whenWorkAbandoned = () -> {};

  // These tell users. No decision reads them.
  private final Listeners<LossCause> lossListeners;
  private final CompletableFuture<LossCause> lossReport = new ParkingFuture<>();
  private final CompletableFuture<Void> over = new ParkingFuture<>();

  /**
   * @param place the key, which exists
   * @param fencingToken its create revision
   */
  public OwnedKey(ContenderKey place, long fencingToken) {
    this.place = place;
    this.session = place.session();
    this.environment = Environment.of(session.client());
    this.fencingToken = fencingToken;
    this.work = new WorkGroup(session);
    this.lossListeners = new Listeners<>(environment);
    this.meter =
        place.subject().map(subject -> Meters.hold(session.client(), subject)).orElse(loss -> {});
    this.watch = new LossWatch(session, place.key(), fencingToken, this::lose);
    this.watchTimer =
        environment.after(WATCH_DELAY, watch::start); // Last: it uses the fields above.
  }

  @Override
  protected final Client client() {
    return session.client();
  }

  @Override
  protected final List<WorkGroup> groups() {
    return List.of(work);
  }

  public final WorkGroup work() {
    return work;
  }

  /** See {@link WorkGroup#stopOthers()}. */
  protected final CompletableFuture<Boolean> stopWork() {
    return work.stopOthers();
  }

  /** See {@link WorkGroup#isCallerStopped}. */
  protected final boolean isCallerStopped() {
    return work.isCallerStopped();
  }

  /** Sets a short action for a release that stops waiting for work, because the key is lost. */
  public final void onWorkAbandoned(Runnable action) {
    whenWorkAbandoned = action;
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
  public final Session session() {
    return session;
  }

  /** Empty unless the hold was lost before its release began. */
  public final Optional<LossCause> loss() {
    watch.start();
    return Optional.ofNullable(state().loss());
  }

  /**
   * Announces that a transaction of the caller is about to delete the key. That saves starting a
   * watcher. If the key stays, a loss can be reported up to a second late.
   */
  public final void expectDeletion() {
    watch.expectDeletion();
  }

  final boolean hasEnded() {
    return !(state() instanceof Held) || session.state().isFinal();
  }

  final boolean isOwnKey(GetResult read) {
    return watch.isOwnKey(read);
  }

  private State state() {
    return requireNonNull(state.get());
  }

  @Override
  public final boolean isHeld() {
    return !remaining().isZero(); // It is never more than that of the session.
  }

  @Override
  public Duration remaining() {
    watch.start();
    return state() instanceof Held ? watch.remaining() : Duration.ZERO;
  }

  @Override
  public final CompletableFuture<LossCause> lost() {
    return loss().map(ParkingFuture::completedFuture).orElseGet(lossReport::copy);
  }

  @Override
  public final Optional<String> lossDetail() {
    return session.lossDetail();
  }

  @Override
  public final Registration onLost(Consumer<? super LossCause> listener) {
    Registration added = lossListeners.add(listener);
    watch.start();
    return added;
  }

  @Override
  public final Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    Registration following =
        ReleaseRequests.follow(session.client(), key(), fencingToken, listener);
    var _ = over().thenRun(following::close);
    return following;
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
    watch.start();
    return over.copy();
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return release(null);
  }

  final CompletableFuture<ReleaseOutcome> release(@Nullable JointDeletion joint) {
    work.detachCaller();
    lossListeners.close();
    return stopAndDelete(joint);
  }

  /** The work of the calling thread is neither stopped nor awaited. */
  private CompletableFuture<ReleaseOutcome> stopAndDelete(@Nullable JointDeletion joint) {
    State before = state();
    // No pattern switch, since linking one would slow down the first lock of a process.
    if (before instanceof Released released) {
      JointDeletion.skip(joint);
      return ParkingFuture.completedFuture(released.outcome());
    }
    if (before instanceof Releasing releasing) {
      JointDeletion.skip(joint);
      return releasing.outcome().whenCompleteAsync((outcome, refusal) -> {}, environment);
    }
    Releasing next = new Releasing(before.loss(), new ParkingFuture<>());
    if (!state.compareAndSet(before, next)) {
      return stopAndDelete(joint);
    }
    watchTimer.close();
    WaiterFuture<ReleaseOutcome> result = new WaiterFuture<>(environment);
    // The stages of others do not belong on the thread of this caller.
    Executor answers = over.getNumberOfDependents() == 0 ? result::dispatch : environment;
    var _ =
        work.stopOthers()
            .thenCompose(hasEnded -> {
              watch.close(); // Until here, it can report a forced release.
              if (hasEnded) {
                return place.remove(answers, joint);
              }
              whenWorkAbandoned.run();
              JointDeletion.skip(joint); // The other keys may still wait for the work.
              return place.remove(answers, null);
            })
            .whenComplete((existed, refusal) -> {
              if (refusal == null) {
                deleted(next, existed, result);
              } else {
                refused(next, Failures.unwrap(refusal), result, before instanceof Refused);
              }
            });
    return result;
  }

  private void deleted(
      Releasing release, boolean existed, CompletableFuture<ReleaseOutcome> result) {
    ReleaseOutcome outcome =
        existed && release.loss() == null ? ReleaseOutcome.RELEASED : ReleaseOutcome.ALREADY_LOST;
    state.set(new Released(release.loss(), outcome));
    meter.ended(existed ? Optional.empty() : lossDuringRelease());
    release.outcome().complete(outcome);
    result.complete(outcome);
    over.complete(null);
  }

  /** The key stays until a later release succeeds, or until the session ends. */
  private void refused(
      Releasing release,
      Throwable refusal,
      CompletableFuture<ReleaseOutcome> result,
      boolean isRepeated) {
    state.set(new Refused(release.loss()));
    if (!isRepeated) {
      Registration sessionEnd =
          session.onEnded(last -> {
            meter.ended(lossDuringRelease());
            over.complete(null);
          });
      var _ = over.thenRun(sessionEnd::close);
      RefusedDeletion.repeat(session, key(), () -> stopAndDelete(null));
    }
    release.outcome().completeExceptionally(refusal);
    result.completeExceptionally(refusal);
  }

  /** In an outage the release begins first, and the session is lost while it is on its way. */
  private Optional<LossCause> lossDuringRelease() {
    LeaseState lease = session.state();
    if (lease instanceof LeaseState.Lost) {
      return Optional.of(LossCause.SESSION_ENDED);
    }
    return lease.isFinal() ? Optional.empty() : Optional.of(LossCause.KEY_DELETED);
  }

  private void lose(LossCause cause, boolean isForced) {
    if (cause == LossCause.KEY_DELETED) { // After a refused access, the key may still exist.
      work.forfeit();
    }
    if (!(state.getAndUpdate(now -> now instanceof Held ? new Lost(cause) : now) instanceof Held)) {
      return;
    }
    meter.ended(Optional.of(cause));
    // Separate tasks, since each may block.
    environment.execute(() -> lossListeners.notifyListeners(cause));
    environment.execute(() -> lossReport.complete(cause));
    environment.execute(() -> over.complete(null));
    if (isForced) {
      LOG.warn("{} was released by force: another process or an operator has asked for it", key());
      environment.execute(this::giveWay);
    }
  }

  /** Acknowledges a forced release. The key goes last, when the work has stopped. */
  private void giveWay() {
    var _ =
        stopAndDelete(null)
            .exceptionally(refusal -> {
              LOG.warn("a forced release cannot be acknowledged: {}", key(), refusal);
              return ReleaseOutcome.ALREADY_LOST;
            });
  }
}
