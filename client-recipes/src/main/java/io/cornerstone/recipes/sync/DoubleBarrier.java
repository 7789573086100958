package io.cornerstone.recipes.sync;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.KeyParts;
import io.cornerstone.recipes.internal.Names;
import io.cornerstone.recipes.internal.RangeFollower;
import io.cornerstone.recipes.internal.RecipeKind;
import io.cornerstone.recipes.internal.Retry;
import io.cornerstone.recipes.internal.SessionControl;
import io.cornerstone.recipes.internal.Subject;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.contention.ContenderNames;
import io.cornerstone.recipes.session.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets a fixed number of processes start a computation together, and end it together.
 *
 * <pre>{@code
 * DoubleBarrier step = new DoubleBarrier(session, "barriers/step", 3);
 * step.enter().join(); // Completes once three have entered.
 * compute();
 * step.leave().join(); // Completes once all of them have left.
 * }</pre>
 *
 * <p>A process whose session ends counts as having left, so the others do not wait for it. Each
 * process uses its own object, once per round. A round must not start before all processes have
 * left the previous one. Thread-safe.
 */
public final class DoubleBarrier {
  private final Session session;
  private final Client client;
  private final Bytes prefix;
  private final Subject subject;
  private final Bytes mark;
  private final int members;

  /** The last round that this member has entered and not left; null if there is none. */
  private final AtomicReference<@Nullable Round> round = new AtomicReference<>();

  /** What this member does between entering and leaving. */
  private static final class Round {
    final ContenderKey place;
    final CompletableFuture<Void> entered = new CompletableFuture<>();

    /** Completes once the key of an entry that failed is gone: a member counts once. */
    final CompletableFuture<Void> reverted = new CompletableFuture<>();

    volatile long markedAt; // The revision of the mark that says that all have entered.

    Round(ContenderKey place) {
      this.place = place;
    }

    boolean hasFailed() {
      return entered.isCompletedExceptionally();
    }
  }

  /**
   * Creates a barrier object for a session. Sends no request.
   *
   * @param name what the processes agree on; not empty
   * @param members the number of processes that must enter; at least 1, and the same for all
   */
  public DoubleBarrier(Session session, String name, int members) {
    this.session = requireNonNull(session, "session");
    this.client = session.client();
    this.prefix = Bytes.of(Names.requireName(name) + "/");
    this.mark = prefix.concat(Bytes.of(KeyParts.COMPLETE));
    this.subject = new Subject(RecipeKind.DOUBLE_BARRIER, name);
    if (members < 1) {
      throw new IllegalArgumentException("members must be positive: " + members);
    }
    this.members = members;
  }

  /**
   * Enters the barrier. Completes when all members have entered. Fails with {@link
   * io.cornerstone.recipes.session.SessionExpiredException} when the session has ended. Cancelling
   * the future, or a timeout on it, reverts the entry.
   *
   * @throws IllegalStateException if this object has entered before and has not left
   */
  public CompletableFuture<Void> enter() {
    Round next = new Round(new ContenderKey(session, prefix, subject));
    Round earlier = round.get();
    if ((earlier != null && !earlier.hasFailed()) || !round.compareAndSet(earlier, next)) {
      next.place.abandon();
      throw new IllegalStateException("entered already");
    }
    CompletableFuture<Void> result = next.entered;
    CompletableFuture<Void> reverted =
        earlier == null ? CompletableFuture.completedFuture(null) : earlier.reverted;
    Op count = Op.get(KeyRange.prefix(prefix), GetOptions.DEFAULT.withCountOnly());
    CompletableFuture<TxnResult> entry =
        reverted.thenCompose(
            gone ->
                result.isDone()
                    ? CompletableFuture.failedFuture(new CancellationException())
                    : next.place.enter(List.of(count), failure -> result.isDone()));
    var sessionEnd =
        session.onEnded(last -> result.completeExceptionally(SessionControl.of(session).expired()));
    var unused =
        result.whenComplete(
            (done, failure) -> {
              sessionEnd.close();
              if (failure != null) {
                // Not earlier: a request that is under way may still create the key.
                var unusedEnd =
                    entry
                        .handle((entered, refused) -> next.place)
                        .thenCompose(ContenderKey::abandon)
                        .whenComplete((gone, refused) -> next.reverted.complete(null));
              }
            });
    var unusedEntry =
        entry.whenComplete(
            (entered, failure) -> {
              if (failure != null) {
                result.completeExceptionally(Retry.unwrap(failure));
              } else if (!result.isDone()) {
                awaitOthers(next, entered);
              }
            });
    return result;
  }

  /**
   * Completes the entry when all have entered. Only a member that may be the last one reads the
   * others. If they are complete it leaves a mark, and all others wait for that mark. A mark from
   * before the own entry is a remainder of an earlier round.
   */
  private void awaitOthers(Round own, TxnResult entered) {
    CompletableFuture<Void> result = own.entered;
    long entry = ContenderKey.createRevision(entered);
    boolean mayBeLast = !entered.succeeded() || entered.get(0).count() + 1 >= members;
    var unused =
        (mayBeLast ? areAllPresent(result) : CompletableFuture.completedFuture(false))
            .thenCompose(
                isComplete ->
                    isComplete
                        ? CompletableFuture.<Void>completedFuture(null)
                        : until(
                            result,
                            RangeFollower.await(
                                client, KeyRange.single(mark), keys -> isMarkedAfter(entry, keys))))
            .thenCompose(seen -> mark(own, entry))
            .whenComplete((marked, failure) -> complete(result, failure));
  }

  private CompletableFuture<Boolean> areAllPresent(CompletableFuture<Void> result) {
    return Retry.untilAnswered(
            client, () -> client.kv().get(KeyRange.prefix(prefix)), failure -> result.isDone())
        .thenApply(
            read ->
                read.kvs().stream().filter(kv -> ContenderNames.isContender(prefix, kv)).count()
                    >= members);
  }

  /** Ends a wait when the result is done. */
  private static CompletableFuture<Void> until(
      CompletableFuture<Void> result, CompletableFuture<Void> wait) {
    var unused = result.whenComplete((done, failure) -> wait.cancel(true));
    return wait;
  }

  private static void complete(CompletableFuture<Void> result, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(null);
    } else {
      result.completeExceptionally(Retry.unwrap(failure));
    }
  }

  private CompletableFuture<Void> mark(Round own, long entry) {
    Txn put =
        client
            .txn()
            .when(
                Compare.createRevision(own.place.key(), Relation.EQUAL, entry),
                Compare.modRevision(mark, Relation.LESS, entry))
            .then(Op.put(mark, Bytes.EMPTY))
            .otherwise(Op.get(mark));
    return Retry.untilAnswered(client, put::commit, failure -> session.state().isFinal())
        .thenAccept(
            marked ->
                own.markedAt =
                    marked.succeeded()
                        ? marked.revision()
                        : marked.get(0).first().map(KeyValue::modRevision).orElse(0L));
  }

  private boolean isMarkedAfter(long entry, Map<Bytes, KeyValue> keys) {
    KeyValue kv = keys.get(mark);
    return kv != null && kv.modRevision() > entry;
  }

  /**
   * Leaves the barrier. Completes when all members have left. Has no effect if this object has not
   * entered.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> leave() {
    Round last = round.get();
    if (last != null) {
      last.entered.cancel(true); // Unless all have entered.
    }
    if (last == null || last.hasFailed() || !round.compareAndSet(last, null)) {
      return CompletableFuture.completedFuture(null);
    }
    CompletableFuture<Void> result = new CompletableFuture<>();
    var unused =
        last.place
            .remove()
            .thenCompose(
                removed ->
                    until(result, new Stragglers(client, prefix, mark, last.markedAt).await()))
            .thenCompose(seen -> removeMark(last))
            .whenComplete((done, failure) -> complete(result, failure));
    return result;
  }

  private CompletableFuture<Void> removeMark(Round last) {
    Txn delete =
        client
            .txn()
            .when(Compare.modRevision(mark, Relation.EQUAL, last.markedAt))
            .then(Op.delete(mark));
    return Retry.untilAnswered(client, delete::commit, failure -> session.state().isFinal())
        .thenAccept(done -> {});
  }
}
