package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.context.WorkContext;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.work.RunningWork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Hold} that a {@link Coordinator} passes to work, and releases when the work has ended.
 * The caller must close one that {@link CoordinatedAccess#acquire} has returned.
 */
public sealed class CoordinatedHold implements Hold permits PartitionHold {
  private final Writer writer;
  private final Hold hold;
  private final Ending ending;

  /** Whether the program has called any method. It then takes care of a loss itself. */
  private final AtomicBoolean isUsed = new AtomicBoolean();

  /** This is set if the coordinator does not otherwise know which threads work under the hold. */
  private final @Nullable RunningWork visited;

  /**
   * Work that needs a hold.
   *
   * @param <E> the checked exception of the work, which the compiler infers
   */
  @FunctionalInterface
  public interface Work<E extends Exception> {
    /** Does the work. It must end soon after an interrupt. */
    void run(CoordinatedHold hold) throws E, InterruptedException;
  }

  /**
   * Work that needs a hold and has a result.
   *
   * @param <T> the result
   * @param <E> the checked exception of the work, which the compiler infers
   */
  @FunctionalInterface
  public interface Computation<T extends @Nullable Object, E extends Exception> {
    /** Does the work. It must end soon after an interrupt. */
    T call(CoordinatedHold hold) throws E, InterruptedException;
  }

  /** Runs a transaction that the hold guards. */
  interface Writer {
    TxnResult write(Op[] ops) throws InterruptedException;
  }

  /**
   * What {@link #release} and {@link #close} do.
   *
   * @param closeUnused replaces {@code close} if that is the first call of the hold
   */
  record Ending(
      Supplier<CompletableFuture<ReleaseOutcome>> release, Runnable close, Runnable closeUnused) {
    private static final Ending REFUSED =
        new Ending(
            () ->
                ParkingFuture.failedFuture(
                    new IllegalStateException("this hold is released when its work returns")),
            () -> {});

    Ending(Supplier<CompletableFuture<ReleaseOutcome>> release, Runnable close) {
      this(release, close, close);
    }

    private static Ending of(Hold hold, boolean canRelease) {
      return canRelease ? new Ending(hold::release, hold::close) : REFUSED;
    }
  }

  CoordinatedHold(Client client, Hold hold) {
    this(client, hold, true);
  }

  CoordinatedHold(Client client, Hold hold, boolean canRelease) {
    this(writerOf(client, hold), hold, canRelease);
  }

  /**
   * Creates a hold that belongs to no thread. Closing treats the code in its {@link #call} as
   * running work.
   */
  CoordinatedHold(Context context, Hold hold, Ending ending) {
    this(writerOf(context.client(), hold), hold, ending, context.work());
  }

  CoordinatedHold(Writer writer, Hold hold, boolean canRelease) {
    this(writer, hold, Ending.of(hold, canRelease), null);
  }

  private CoordinatedHold(Writer writer, Hold hold, Ending ending, @Nullable RunningWork visited) {
    this.visited = visited;
    this.ending = ending;
    this.writer = writer;
    this.hold = hold;
  }

  /**
   * Wraps any hold. Only {@link #write} uses the client. The caller releases the hold. For a test
   * without a cluster, see {@link StandIn}.
   */
  public static CoordinatedHold of(Client client, Hold hold) {
    return new CoordinatedHold(requireNonNull(client, "client"), requireNonNull(hold, "hold"));
  }

  /**
   * Runs operations in one transaction, if the cluster still has this hold.
   *
   * @throws HoldLostException if the hold has ended; nothing was written
   * @throws io.cornerstone.client.IndeterminateException if it is unknown whether the transaction
   *     ran
   */
  @CanIgnoreReturnValue
  public TxnResult write(Op... ops) throws InterruptedException {
    isUsed.set(true);
    TxnResult result = writer.write(ops);
    if (!result.succeeded()) {
      throw newRefusal();
    }
    return result;
  }

  private static Writer writerOf(Client client, Hold hold) {
    return ops -> Blocking.get(client, commit(client, hold, ops));
  }

  static CompletableFuture<TxnResult> commit(Client client, Hold hold, Op[] ops) {
    return client.txn().guardedBy(hold).then(ops).commit();
  }

  /** Runs work under the watchdog of {@link Hold#call}, with the exceptions of the work. */
  @SuppressWarnings("unchecked") // Hold.call throws only what the work throws, or unchecked ones.
  <T extends @Nullable Object, E extends Exception> T perform(Computation<T, E> work)
      throws E, InterruptedException {
    List<T> result = new ArrayList<>(1);
    try {
      hold.call(() -> result.add(work.call(this)));
    } catch (InterruptedException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw (E) e;
    }
    return result.get(0);
  }

  @Override
  public Bytes key() {
    return used().key();
  }

  @Override
  public long fencingToken() {
    return used().fencingToken();
  }

  @Override
  public boolean isHeld() {
    return used().isHeld();
  }

  @Override
  public Duration remaining() {
    return used().remaining();
  }

  @Override
  public CompletableFuture<LossCause> lost() {
    return used().lost();
  }

  @Override
  public Optional<String> lossDetail() {
    return used().lossDetail();
  }

  @Override
  public Registration onLost(Consumer<? super LossCause> listener) {
    return used().onLost(listener);
  }

  @Override
  public Registration onReleaseRequested(Consumer<? super ReleaseRequest> listener) {
    return used().onReleaseRequested(listener);
  }

  @Override
  @CanIgnoreReturnValue
  public CompletableFuture<ReleaseOutcome> release() {
    isUsed.set(true);
    return ending.release().get();
  }

  /**
   * {@inheritDoc}
   *
   * @throws HoldLostException if {@link CoordinatedAccess#acquire} or {@code tryAcquire} has
   *     returned this hold for a lock, the lock was lost or no longer guaranteed, and no method of
   *     the hold was called before
   */
  @Override
  public void close() {
    (isUsed.getAndSet(true) ? ending.close() : ending.closeUnused()).run();
  }

  @Override
  public <T> T call(Callable<? extends T> work) throws Exception {
    Registration visit = visit();
    try (visit) {
      return used().call(work);
    }
  }

  @Override
  public <T> CompletableFuture<T> callAsync(Supplier<? extends CompletableFuture<T>> work) {
    Registration visit = visit();
    try (visit) {
      return used().callAsync(work);
    }
  }

  private Hold used() {
    isUsed.set(true);
    return hold;
  }

  private Registration visit() {
    return visited == null ? () -> {} : WorkContext.current().with(visited).enter();
  }

  @Override
  public List<Compare> compares() {
    return used().compares();
  }
}
