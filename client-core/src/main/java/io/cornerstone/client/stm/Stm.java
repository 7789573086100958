package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.stm.StmAccess;
import io.cornerstone.client.txn.Guard;
import io.cornerstone.internal.environment.Environment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Optimistic transactions (software transactional memory). A body reads and writes keys as if it
 * were alone. Its writes are committed in one request, on the condition that nothing it has read
 * has changed. After a conflict the body runs again.
 *
 * <pre>{@code
 * StmKey<Long> stock = StmKey.of("stock/bolts", Codec.DECIMAL);
 * boolean isSold = Stm.of(client).call(tx -> {
 *   long left = tx.get(stock).orElse(0L);
 *   if (left > 0) {
 *     tx.put(stock, left - 1);
 *   }
 *   return left > 0;
 * });
 * }</pre>
 *
 * <p><b>The body</b> may run several times, so it must have no effects except through its
 * transaction. If it throws, the transaction fails with that exception and writes nothing.
 *
 * <p><b>Retries.</b> After a conflict, the body runs again after a random pause, up to {@link
 * StmOptions#attemptsMax()} times. Transactions of one client that conflict with each other take
 * turns, and a turn delays the next one by a second at most. A body that needs longer goes on
 * without turns. A commit of unknown outcome fails with {@link
 * io.cornerstone.client.IndeterminateException} and is never repeated.
 *
 * <p>Immutable and thread-safe.
 */
public final class Stm {
  static {
    StmAccess.register(
        new StmAccess() {
          @Override
          public Call beginCall(Stm stm, @Nullable Body outer) {
            return stm.positionIn(outer);
          }
        });
  }

  private final Keyspace keyspace;
  private final StmOptions options;
  private final ConflictBackoff backoff;
  private final List<Guard> guards;

  /**
   * The body of {@link #call}.
   *
   * @param <T> the result
   * @param <E> the checked exception of the body, which the compiler infers
   */
  @FunctionalInterface
  public interface Body<T extends @Nullable Object, E extends Exception> {
    /** Reads and writes through the transaction. May be called several times. */
    T call(BlockingTransaction transaction) throws E, InterruptedException;
  }

  Stm(Keyspace keyspace, StmOptions options, ConflictBackoff backoff) {
    this(keyspace, options, backoff, List.of());
  }

  private Stm(Keyspace keyspace, StmOptions options, ConflictBackoff backoff, List<Guard> guards) {
    this.guards = guards;
    this.keyspace = keyspace;
    this.options = options;
    this.backoff = backoff;
  }

  /** Transactions on the keys of a client or a view, with {@link StmOptions#DEFAULT}. */
  public static Stm of(Keyspace keyspace) {
    Environment environment = Environment.of(requireNonNull(keyspace, "keyspace"));
    return new Stm(keyspace, StmOptions.DEFAULT, ConflictBackoff.random(environment.random()));
  }

  /** Transactions with other options. */
  public Stm withOptions(StmOptions options) {
    return new Stm(keyspace, requireNonNull(options, "options"), backoff, guards);
  }

  /** Transactions with another isolation. */
  public Stm withIsolation(Isolation isolation) {
    return withOptions(options.withIsolation(isolation));
  }

  /**
   * Transactions that commit only while a guard holds, such as the hold of a lock. Earlier guards
   * apply too.
   *
   * <p>If the guard no longer holds, a transaction is not repeated, and fails with {@link
   * Guard#newRefusal}: for a hold, with {@code HoldLostException}. That includes a transaction
   * without writes. The guard's conditions count towards the server's limits of conditions and of
   * writes.
   */
  public Stm guardedBy(Guard guard) {
    List<Guard> all = new ArrayList<>(guards);
    all.add(requireNonNull(guard, "guard"));
    return new Stm(keyspace, options, backoff, List.copyOf(all));
  }

  /** The options. */
  public StmOptions options() {
    return options;
  }

  /**
   * Runs a transaction on the calling thread, and returns the result of the committed attempt.
   *
   * <p>A call inside the body of another call, on the same thread and with the same client, joins
   * that transaction. It sees the outer writes, and its own are committed with them or not at all.
   * If it throws, only its own writes are dropped, and its reads still count.
   *
   * <p>It cannot join with another namespace, with a guard that the outer call lacks, or with an
   * isolation that the outer one does not give. It then reads in a transaction of its own, and its
   * first write throws {@link IllegalStateException}.
   *
   * <p>A call with another client and a {@link #run} are transactions of their own, and commit in
   * each attempt of the outer body. So is a call that the body reaches through a parallel stream, a
   * {@code ForkJoinTask} that it forks or invokes, a callback, or a stage that is asynchronous or
   * has had to wait, even on the same thread. A direct call of a task's {@code compute()} is a
   * plain method call, and joins.
   *
   * @throws E the body's own exception; nothing was written
   * @throws ContendedException if every attempt had a conflict; nothing was written
   * @throws InterruptedException if the thread was interrupted, and nothing was written
   * @throws io.cornerstone.client.IndeterminateException if the commit may have taken effect. That
   *     includes an interrupt during the commit, after which the thread stays interrupted.
   * @throws io.cornerstone.client.EtcdException if a request has failed
   */
  @CanIgnoreReturnValue
  public <T extends @Nullable Object, E extends Exception> T call(Body<T, E> body)
      throws E, InterruptedException {
    requireNonNull(body, "body");
    CallPosition position = positionIn(null);
    BlockingRun<T, E> blocking = new BlockingRun<>(position, body);
    return position.joins() ? blocking.callInOuter() : blocking.call(newRun());
  }

  /**
   * Runs a transaction whose body composes futures, and returns the result of the committed
   * attempt. If every attempt has a conflict, the future fails with {@link ContendedException}, and
   * nothing was written.
   *
   * <p>All else is as for {@link #run}: the rules for the body, the other failures, and cancelling.
   * Unlike {@link #call}, it never joins an outer transaction.
   */
  public <T extends @Nullable Object> CompletableFuture<T> callAsync(
      Function<? super Transaction, ? extends CompletionStage<T>> body) {
    return new AsyncRun<T>(newRun(), requireNonNull(body, "body")).start(StmResult::orElseThrow);
  }

  /**
   * Runs a transaction whose body composes futures, on the callback executor. If every attempt has
   * a conflict, the future fails with {@link ContendedException}, and nothing was written. Any
   * {@link io.cornerstone.client.CompactedException} of the body counts as a conflict, even if it
   * does not come from a read of the transaction.
   *
   * <p>The body's future must include every write. The body has ended when that future is complete
   * and no read is running its stages. The commit then waits for the open reads that have a stage.
   * If such a stage writes, nothing is written, and the returned future fails with {@link
   * IllegalStateException}. This check misses a forgotten stage that throws, or that runs on
   * another executor. A timeout on a read ends the wait for it; a timeout on its stage does not.
   *
   * <p>On any executor, the body may join a read or a stage that is derived from it. Other futures,
   * such as that of {@code CompletableFuture.allOf}, need a free thread of the executor. Prefer
   * {@link #call} for a body that blocks.
   *
   * <p>If the returned future is cancelled, no further attempt starts. A commit that was already
   * sent may still take effect.
   */
  public <T> CompletableFuture<StmResult<T>> run(
      Function<? super Transaction, ? extends CompletionStage<T>> body) {
    return new AsyncRun<T>(newRun(), requireNonNull(body, "body")).start(Function.identity());
  }

  /**
   * Runs the body once and returns the commit request instead of sending it. Fails like {@link
   * #run}, and with {@link io.cornerstone.client.CompactedException} if the revision of its reads
   * is compacted meanwhile.
   */
  public <T> CompletableFuture<StmPlan<T>> dryRun(
      Function<? super Transaction, ? extends CompletionStage<T>> body) {
    return new AsyncRun<T>(newRun(), requireNonNull(body, "body")).plan();
  }

  private <T> TransactionRun<T> newRun() {
    return new TransactionRun<>(terms(), options, backoff);
  }

  private CallPosition positionIn(StmAccess.@Nullable Body outer) {
    OpenBody around = outer == null ? OpenBody.ofCaller() : (OpenBody) outer;
    return new CallPosition(terms(), options.attemptsMax(), around);
  }

  private Terms terms() {
    return new Terms(keyspace, options.isolation(), guards);
  }
}
