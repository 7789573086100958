package io.cornerstone.recipes.partition.internal;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.hold.AbstractHold;
import io.cornerstone.recipes.internal.hold.WorkGroup;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Owner;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.meters.Meters;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The hold of one partition. Unlike a lock, it has no watcher and does not delete its key. Its
 * {@link Ownership} does both for all partitions together. Thread-safe.
 *
 * <pre>
 * HELD             a hand-over or a release           RELEASING
 * HELD, RELEASING  the key or the session is gone     LOST
 * </pre>
 */
public final class OwnedPartition extends AbstractHold {
  private final Session session;
  private final Client client;
  private final Environment environment;
  private final PartitionStore store;
  private final Owner owner;
  private final Checkpoint checkpoint;
  private final FailureReport failures;
  private final WorkGroup work;
  private final Meters.HoldEnd meter;
  private final Listeners<LossCause> lossListeners;
  private final AtomicReference<State> state = new AtomicReference<>(State.HELD);
  private final CompletableFuture<Void> stopped = new ParkingFuture<>();
  private final CompletableFuture<ReleaseOutcome> gone = new ParkingFuture<>();
  private volatile boolean isReleasedByUser;
  private volatile @Nullable Callback callback; // The one that runs now.

  private record Callback(Thread thread, CompletableFuture<Void> returned) {}

  private enum State {
    HELD,
    RELEASING,
    LOST
  }

  OwnedPartition(
      Session session,
      PartitionStore store,
      PartitionStore.Claimed claimed,
      FailureReport failures,
      CountChange countChange) {
    this.failures = failures;
    this.session = session;
    this.client = session.client();
    this.environment = Environment.of(client);
    this.store = store;
    this.owner = claimed.owner();
    this.checkpoint = new Checkpoint(store, claimed, countChange);
    this.work = new WorkGroup(session);
    this.meter = Meters.hold(client, new Subject(RecipeKind.PARTITIONS, store.name()));
    this.lossListeners = new Listeners<>(environment);
  }

  public int partition() {
    return owner.partition();
  }

  public Checkpoint checkpoint() {
    return checkpoint;
  }

  /** See {@link FailureReport#add}. */
  void reportFailure(Throwable failure, Duration recovery) {
    failures.add(partition(), failure, recovery);
  }

  Owner owner() {
    return owner;
  }

  /** Whether the hand-over has begun, or the partition is lost. */
  boolean isEnding() {
    return state.get() != State.HELD;
  }

  boolean isReleasedByUser() {
    return isReleasedByUser;
  }

  /**
   * Whether work may start now. While the renewals of the session fail, it would soon be
   * interrupted.
   */
  boolean isSafe() {
    return isHeld() && session.state() instanceof LeaseState.Active;
  }

  /**
   * Completes after the hand-over or the loss, when the work has ended. Only after a loss, it also
   * completes if the work has used up its patience.
   */
  CompletableFuture<Void> stopped() {
    return stopped;
  }

  /** Begins the hand-over. Guarded writes succeed until the key is deleted. */
  void giveUp() {
    if (state.compareAndSet(State.HELD, State.RELEASING)) {
      lossListeners.close();
      stopWork();
    }
  }

  /** Reports that the key is gone. The cause is empty if its {@link Ownership} has deleted it. */
  void end(Optional<LossCause> loss) {
    meter.ended(loss);
    work.forfeit();
    if (loss.isPresent() && state.getAndSet(State.LOST) == State.HELD) {
      environment.execute(() -> lossListeners.notifyListeners(loss.get()));
      stopWork();
    }
    environment.execute(() ->
        gone.complete(loss.isEmpty() ? ReleaseOutcome.RELEASED : ReleaseOutcome.ALREADY_LOST));
  }

  /**
   * Stops the work from a callback. A stop spares the work of the calling thread, and a step can
   * run on any thread, also on that of the work.
   */
  private void stopWork() {
    environment.execute(() -> {
      var _ =
          work.stopOthers(store.patience())
              .whenComplete((hasEnded, failure) -> stopped.complete(null));
    });
  }

  /** Calls a listener of the user, who may release this partition from there. */
  void runCallback(PartitionWork.Code code) throws Exception {
    Callback running = new Callback(Thread.currentThread(), new ParkingFuture<>());
    callback = running;
    try {
      code.run(this);
    } finally {
      callback = null;
      running.returned().complete(null);
    }
  }

  private Optional<Callback> callbackOfCaller() {
    return Optional.ofNullable(callback)
        .filter(running -> running.thread().equals(Thread.currentThread()));
  }

  /** Whether the key is known to be gone. */
  boolean isLost() {
    return state.get() == State.LOST || session.state().isFinal();
  }

  @Override
  public Bytes key() {
    return store.keyOf(owner);
  }

  @Override
  public long fencingToken() {
    return owner.fencingToken();
  }

  @Override
  public List<Compare> compares() {
    return store.isPresent(owner);
  }

  @Override
  public boolean isHeld() {
    return !isEnding() && session.isAlive();
  }

  @Override
  public Duration remaining() {
    return isEnding() ? Duration.ZERO : session.remaining();
  }

  @Override
  protected Client client() {
    return client;
  }

  @Override
  protected List<WorkGroup> groups() {
    return List.of(work);
  }

  @Override
  public Optional<String> lossDetail() {
    return session.lossDetail();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    return lossListeners.add(requireNonNull(listener, "listener"));
  }

  /**
   * The listener is never called, because no process asks for a partition. An owner sees by itself
   * that it has too many.
   */
  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    requireNonNull(listener, "listener");
    return () -> {};
  }

  /**
   * A release from {@code onAssigned} must still wait for {@code onRevoked}, so a callback is not
   * detached as a task is. But it may be waiting for the result, so it gets one after the patience.
   * The key still stays until the callbacks have returned.
   */
  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    CompletableFuture<ReleaseOutcome> result = gone.copy();
    Runnable answer = () -> result.complete(ReleaseOutcome.RELEASED);
    callbackOfCaller()
        .ifPresent(own -> Timeouts.limit(client, own.returned(), store.patience(), answer));
    beginRelease();
    return result;
  }

  /** A callback does not wait, because the release waits for it. */
  @Override
  public void close() {
    if (callbackOfCaller().isPresent()) {
      beginRelease();
    } else {
      super.close();
    }
  }

  private void beginRelease() {
    isReleasedByUser = true;
    work.detachCaller();
    giveUp();
  }
}
