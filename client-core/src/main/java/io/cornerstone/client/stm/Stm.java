package io.cornerstone.client.stm;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Client;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.callback.Delays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Optimistic transactions (software transactional memory). A body reads and writes keys as if it
 * were alone. Its writes are committed in one request, on the condition that nothing it has read
 * has changed. After a conflict the body runs again.
 *
 * <pre>{@code
 * Stm stm = Stm.of(client);
 * StmKey<Long> stock = StmKey.of("stock/bolts", Codec.DECIMAL);
 * StmResult<Boolean> sold =
 *     stm.<Boolean>run(
 *             tx ->
 *                 tx.get(stock)
 *                     .thenApply(
 *                         left -> {
 *                           if (left.orElse(0L) == 0) {
 *                             return false;
 *                           }
 *                           tx.put(stock, left.get() - 1);
 *                           return true;
 *                         }))
 *         .join();
 * }</pre>
 *
 * <p><b>The body</b> runs on the callback executor, possibly several times. It must have no effects
 * except through its transaction, and must not block: it chains on the futures that it gets. To
 * block, run the work on another thread and return its future, for example {@code
 * CompletableFuture.supplyAsync(() -> work(tx), executor)}. If the body throws or its future fails,
 * the transaction fails with that exception and writes nothing.
 *
 * <p><b>Retries.</b> After a conflict, the body runs again after a random pause, up to {@link
 * StmOptions#attemptsMax()} times. Then the result is {@link StmResult.Contended}, which is not a
 * failure. A commit of unknown outcome fails with {@link
 * io.cornerstone.client.IndeterminateException} and is never repeated.
 *
 * <p>Immutable and thread-safe.
 */
@SuppressWarnings("InlineMeSuggester")
public final class Stm {
  private final Keyspace keyspace;
  private final StmOptions options;
  private final ConflictBackoff backoff;

  Stm(Keyspace keyspace, StmOptions options, ConflictBackoff backoff) {
    this.keyspace = keyspace;
    this.options = options;
    this.backoff = backoff;
  }

  /** Transactions on the keys of a client or a view, with {@link StmOptions#DEFAULT}. */
  public static Stm of(Keyspace keyspace) {
    Executor executor = requireNonNull(keyspace, "keyspace").callbackExecutor();
    return new Stm(keyspace, StmOptions.DEFAULT, ConflictBackoff.random(Delays.random(executor)));
  }

  /** Same as {@link #of(Keyspace)}; for compiled programs that link to this signature. */
  public static Stm of(Client client) {
    return of((Keyspace) requireNonNull(client, "client"));
  }

  /**
   * @deprecated Use {@link #of(Keyspace)}.
   */
  @Deprecated
  public static Stm on(Keyspace keyspace) {
    return of(keyspace);
  }

  /** Transactions with other options. */
  public Stm withOptions(StmOptions options) {
    return new Stm(keyspace, requireNonNull(options, "options"), backoff);
  }

  /** Transactions with another isolation. */
  public Stm withIsolation(Isolation isolation) {
    return withOptions(options.withIsolation(isolation));
  }

  /** The options. */
  public StmOptions options() {
    return options;
  }

  /**
   * Runs a transaction.
   *
   * <p>If the returned future is cancelled, no further attempt starts. A commit that was already
   * sent may still take effect.
   */
  public <T> CompletableFuture<StmResult<T>> run(
      Function<? super Transaction, ? extends CompletionStage<T>> body) {
    return new TransactionRun<T>(keyspace, options, backoff, requireNonNull(body, "body")).start();
  }

  /**
   * Runs the body once and returns the commit request instead of sending it. Fails like {@link
   * #run}, and with {@link io.cornerstone.client.CompactedException} if the revision of its reads
   * is compacted meanwhile.
   */
  public <T> CompletableFuture<StmPlan<T>> dryRun(
      Function<? super Transaction, ? extends CompletionStage<T>> body) {
    return new TransactionRun<T>(keyspace, options, backoff, requireNonNull(body, "body")).plan();
  }
}
