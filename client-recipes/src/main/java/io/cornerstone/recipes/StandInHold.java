package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Header;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.DeleteResult;
import io.cornerstone.client.kv.PutResult;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.hold.HeldWork;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.partition.internal.Checkpoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The hold of a {@link StandIn}, and what was written under it. Thread-safe. */
final class StandInHold implements Hold {
  private static final Bytes KEY = Bytes.of("stand-in");

  // The default limits of a cluster for one transaction.
  private static final int OPS_MAX = 128;
  private static final int BYTES_MAX = 1536 * 1024;

  private final long fencingToken;
  private final Listeners<LossCause> lossListeners = new Listeners<>(Runnable::run);

  @GuardedBy("this")
  private final List<Op> writes = new ArrayList<>();

  @GuardedBy("this")
  private Optional<Bytes> checkpoint = Optional.empty();

  @GuardedBy("this")
  private boolean isComplete;

  @GuardedBy("this")
  private State state = State.HELD;

  private enum State {
    HELD,
    RELEASED,
    LOST
  }

  StandInHold(long fencingToken) {
    this.fencingToken = fencingToken;
  }

  synchronized TxnResult write(Op[] ops) {
    requireValid(List.of(ops), 0);
    requireHeld();
    List<OpResult> results = Stream.of(ops).map(StandInHold::resultOf).toList();
    writes.addAll(List.of(ops));
    return new TxnResult(Header.NONE, true, results);
  }

  private static OpResult resultOf(Op op) {
    return switch (op) {
      case Op.Put _ -> new OpResult.Put(new PutResult(Header.NONE, Optional.empty()));
      case Op.Delete _ -> new OpResult.Delete(new DeleteResult(Header.NONE, 0, List.of()));
      case Op.Get _, Op.Nested _ ->
          throw new UnsupportedOperationException(
              "a stand-in has no keys to read or compare; test this with @WithCluster or @AutoConfigureTestCluster");
    };
  }

  /** Refuses what a cluster would. */
  private static void requireValid(List<Op> ops, int ownOps) {
    refuseIf(ops.size() + ownOps > OPS_MAX, EtcdError.TOO_MANY_OPS);
    long bytes = 0;
    for (Op op : ops) {
      if (op instanceof Op.Put put) {
        long changes = ops.stream().filter(other -> changes(other, put.key())).count();
        refuseIf(changes > 1, EtcdError.DUPLICATE_KEY);
        bytes += (long) put.key().size() + put.value().size();
      }
    }
    refuseIf(bytes > BYTES_MAX, EtcdError.REQUEST_TOO_LARGE);
  }

  private static boolean changes(Op op, Bytes key) {
    return switch (op) {
      case Op.Put put -> put.key().equals(key);
      case Op.Delete delete -> delete.range().contains(key);
      case Op.Get _, Op.Nested _ -> false;
    };
  }

  private static void refuseIf(boolean isWrong, EtcdError error) {
    if (isWrong) {
      throw new EtcdException(error.wireCode(), error, error.message());
    }
  }

  /**
   * Returns false, and records nothing, if the work was complete before.
   *
   * @param ownOps how many operations the real recipe adds to the transaction, at least
   */
  synchronized boolean complete(List<Op> ops, int ownOps) {
    if (isComplete) {
      return false;
    }
    requireValid(ops, ownOps);
    requireHeld();
    writes.addAll(ops);
    isComplete = true;
    return true;
  }

  synchronized void save(Bytes value) {
    Checkpoint.requireSmall(value);
    requireHeld();
    checkpoint = Optional.of(value);
  }

  private void requireHeld() {
    if (!isHeld()) {
      throw new HoldLostException("nothing was written, because the hold has ended: " + KEY);
    }
  }

  synchronized List<Op> writes() {
    return List.copyOf(writes);
  }

  synchronized Optional<Bytes> checkpoint() {
    return checkpoint;
  }

  synchronized boolean isComplete() {
    return isComplete;
  }

  void lose() {
    if (end(State.LOST) == State.LOST) {
      lossListeners.notifyListeners(LossCause.SESSION_ENDED);
    }
  }

  /** Only the first end counts. Returns it. */
  private synchronized State end(State next) {
    state = state == State.HELD ? next : state;
    return state;
  }

  @Override
  public Bytes key() {
    return KEY;
  }

  @Override
  public long fencingToken() {
    return fencingToken;
  }

  @Override
  public synchronized boolean isHeld() {
    return state == State.HELD;
  }

  @Override
  public Duration remaining() {
    return isHeld() ? Duration.ofDays(1) : Duration.ZERO;
  }

  @Override
  public CompletableFuture<LossCause> lost() {
    CompletableFuture<LossCause> lost = new ParkingFuture<>();
    Registration _ = onLost(lost::complete);
    return lost;
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    return lossListeners.add(requireNonNull(listener, "listener"));
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    requireNonNull(listener, "listener");
    return () -> {};
  }

  @Override
  public CompletableFuture<ReleaseOutcome> release() {
    return ParkingFuture.completedFuture(
        end(State.RELEASED) == State.LOST ? ReleaseOutcome.ALREADY_LOST : ReleaseOutcome.RELEASED);
  }

  @Override
  public void close() {
    var _ = release();
  }

  @Override
  public <T> CompletableFuture<T> callAsync(Supplier<? extends CompletableFuture<T>> work) {
    return HeldWork.callAsync(Runnable::run, this, List.of(), work);
  }

  /** After the end they contradict each other, so that a real transaction has no effect. */
  @Override
  public List<Compare> compares() {
    return isHeld() ? List.of() : List.of(Compare.exists(KEY), Compare.missing(KEY));
  }
}
