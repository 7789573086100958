package io.cornerstone.recipes.lock;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.ReleaseOutcome;
import io.cornerstone.recipes.ReleaseRequest;
import io.cornerstone.recipes.internal.hold.AbstractHold;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.hold.WorkGroup;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Slot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** One caller's part of a turn of a {@link Cohort}: the hold of the key, up to the own release. */
final class CohortHold extends AbstractHold {
  /** Receives the first release. */
  interface Owner {
    /**
     * @param mayPass false if work still runs, which only a new key would fence off
     */
    void onRelease(boolean mayPass, CompletableFuture<ReleaseOutcome> result);
  }

  private final Client client;
  private final OwnedKey key;
  private final Owner owner;
  private final WorkGroup work;
  private final Listeners<LossCause> lossListeners;
  private final Slot keyLoss = new Slot();
  private final AtomicBoolean followsLoss = new AtomicBoolean();
  private final CompletableFuture<Void> releaseBegun = new ParkingFuture<>();
  private final CompletableFuture<ReleaseOutcome> released = new ParkingFuture<>();

  CohortHold(Client client, OwnedKey key, Owner owner) {
    this.client = client;
    this.key = key;
    this.owner = owner;
    this.work = new WorkGroup(key.session());
    this.lossListeners = new Listeners<>(client.callbackExecutor());
  }

  @Override
  protected Client client() {
    return client;
  }

  @Override
  protected List<WorkGroup> groups() {
    return List.of(work, key.work());
  }

  @Override
  public Bytes key() {
    return key.key();
  }

  @Override
  public long fencingToken() {
    return key.fencingToken();
  }

  @Override
  public List<Compare> compares() {
    return releaseBegun.isDone()
        ? List.of(Compare.version(key(), Relation.LESS, 0)) // Never true.
        : key.compares();
  }

  @Override
  public boolean isHeld() {
    return !releaseBegun.isDone() && key.isHeld();
  }

  @Override
  public Duration remaining() {
    return releaseBegun.isDone() ? Duration.ZERO : key.remaining();
  }

  @Override
  public Optional<String> lossDetail() {
    return key.lossDetail();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    Registration added = lossListeners.add(listener);
    if (!releaseBegun.isDone() && followsLoss.compareAndSet(false, true)) {
      keyLoss.put(key.onLost(lossListeners::notifyListeners));
    }
    return added;
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    Registration added = key.onReleaseRequested(listener);
    var _ = releaseBegun.thenRun(added::close);
    return added;
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    work.detachCaller();
    if (releaseBegun.complete(null)) {
      keyLoss.close();
      lossListeners.close();
      owner.onRelease(work.stopOthers().isDone(), released);
    } else if (released.isCompletedExceptionally()) {
      return key.release(); // The turn is over, and the cluster has refused to delete its key.
    }
    return released.copy();
  }
}
