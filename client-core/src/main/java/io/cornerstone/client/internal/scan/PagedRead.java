package io.cornerstone.client.internal.scan;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.OpResult;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Completions;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * A get or a read-only transaction whose response was too large, read again in pages at one
 * revision. The result is the one that the server would have given at that revision. If the
 * revision is compacted or the cluster is restored meanwhile, the read starts again. It also does,
 * after a pause, if others leave it too little of the {@link JoinBudget}.
 *
 * <p>One request is under way at a time.
 */
public final class PagedRead<R> {
  private final Source source;
  private final ClientFuture<R> result;
  private final JoinBudget budget;
  private final JoinBudget.Claim claim;
  private long bytesOfEarlierGets;
  private int restarts;
  private int waits;

  /** Sends single requests. They share the deadline of the call. */
  public interface Source {
    CompletableFuture<GetResult> get(KeyRange range, GetOptions options);

    CompletableFuture<TxnResult> txn(Op.Nested txn);

    /** Runs a task after a pause that grows with the attempts, at the deadline at the latest. */
    void afterPause(int attempts, Runnable task);

    /** An object that is replaced when the cluster has another history. */
    Object history();
  }

  /** The revision that this read has chosen cannot be read any more. */
  private static final class RevisionLostException extends RuntimeException {
    private static final long serialVersionUID = 1;

    RevisionLostException() {
      super(null, null, false, false);
    }
  }

  /** Other reads and revisions hold the part of the budget that this read needs. */
  private static final class NoRoomException extends RuntimeException {
    private static final long serialVersionUID = 1;

    NoRoomException() {
      super(null, null, false, false);
    }
  }

  private PagedRead(Source source, ClientFuture<R> result, JoinBudget budget) {
    this.source = source;
    this.result = result;
    this.budget = budget;
    this.claim = budget.claim();
  }

  /** Completes the future of a get. */
  public static void get(
      Source source, Op.Get get, JoinBudget budget, ClientFuture<GetResult> result) {
    PagedRead<GetResult> read = new PagedRead<>(source, result, budget);
    read.run(() -> read.pages(new PagedRange(get.range(), get.options(), 0)));
  }

  /**
   * Completes the future of several gets, which name their revisions. The pages are linearizable,
   * since a member may lack these revisions so far.
   *
   * @param history the revisions belong to this {@link Source#history}; in another one, it fails
   */
  public static void gets(
      Source source,
      List<Op.Get> gets,
      Object history,
      JoinBudget budget,
      ClientFuture<List<GetResult>> result) {
    PagedRead<List<GetResult>> read = new PagedRead<>(source, result, budget);
    read.run(() ->
        history.equals(source.history())
            ? read.each(gets)
            : ParkingFuture.failedFuture(
                new EtcdException(StatusCode.ABORTED, null, "the cluster has another history")));
  }

  /**
   * Completes the future of a read-only transaction. The transaction runs with counts in place of
   * its gets, which decides the branches and the revision. The gets follow at that revision.
   */
  public static void txn(
      Source source, Op.Nested txn, JoinBudget budget, ClientFuture<TxnResult> result) {
    PagedRead<TxnResult> read = new PagedRead<>(source, result, budget);
    read.run(() ->
        source
            .txn(counting(txn))
            .thenCompose(counts -> read.filled(txn, counts, counts.revision())));
  }

  /** Whether less data may be served. */
  static boolean isTooLarge(Throwable failure) {
    return Completions.unwrap(failure) instanceof EtcdException e
        && SizeErrors.isResponseTooLarge(e);
  }

  static boolean is(Throwable failure, EtcdError error) {
    return Completions.unwrap(failure) instanceof EtcdException e
        && e.error().orElse(null) == error;
  }

  private void run(Supplier<CompletableFuture<R>> read) {
    Object history = source.history();
    bytesOfEarlierGets = 0;
    CompletableFuture<R> _ =
        read.get()
            .whenComplete((value, failure) -> {
              claim.release();
              if (failure != null && Completions.unwrap(failure) instanceof NoRoomException) {
                source.afterPause(++waits, () -> run(read));
              } else if (failure != null
                  && !(Completions.unwrap(failure) instanceof RevisionLostException)) {
                result.fail(explained(Completions.unwrap(failure)));
              } else if (failure != null || !history.equals(source.history())) {
                restarts++;
                run(read);
              } else {
                result.succeed(value);
              }
            });
  }

  /** The failure of the last page names only the time that was left for it. */
  private Throwable explained(Throwable failure) {
    if (!(failure instanceof EtcdException e) || e.code() != StatusCode.DEADLINE_EXCEEDED) {
      return failure;
    }
    String text =
        "the result is too large for one response, and its pages were not read within the timeout"
            + " of the call; restarts after a compaction or a restore: %s%s; last page: %s";
    String waited = waits == 0 ? "" : "; it has waited for a part of " + budget.describe();
    return new EtcdException(
        e.code(), e.error().orElse(null), text.formatted(restarts, waited, e.getMessage()));
  }

  private CompletableFuture<List<GetResult>> each(List<Op.Get> gets) {
    List<GetResult> results = new ArrayList<>();
    CompletableFuture<Void> all = ParkingFuture.completedFuture(null);
    for (Op.Get get : gets) {
      PagedRange range = new PagedRange(get.range(), get.options(), 0);
      range.makeLinearizable();
      all = all.thenCompose(done -> pages(range)).thenAccept(results::add);
    }
    return all.thenApply(done -> results);
  }

  private CompletableFuture<GetResult> pages(PagedRange range) {
    if (result.isDone()) {
      return ParkingFuture.failedFuture(new CancellationException());
    }
    return source
        .get(range.rest(), range.nextPage())
        .handle((page, failure) -> failure == null ? add(range, page) : recover(range, failure))
        .thenCompose(isComplete ->
            isComplete ? ParkingFuture.completedFuture(range.result()) : pages(range));
  }

  /** Returns whether the page was the last one. */
  private boolean add(PagedRange range, GetResult page) {
    boolean isLast = range.add(page);
    long bytes = bytesOfEarlierGets + range.bytes();
    if (!claim.resize(bytes)) {
      throw budget.fitsAlone(bytes)
          ? new NoRoomException()
          : new EtcdException(
              StatusCode.RESOURCE_EXHAUSTED,
              null,
              "the read exceeds " + budget.describe() + "; use scan");
    }
    bytesOfEarlierGets += isLast ? range.bytes() : 0;
    return isLast;
  }

  /** Returns false if another request for the page may succeed, and throws otherwise. */
  private static boolean recover(PagedRange range, Throwable failure) {
    boolean isFuture = is(failure, EtcdError.FUTURE_REV);
    if ((isTooLarge(failure) && range.shrinkPage()) || (isFuture && range.makeLinearizable())) {
      return false;
    }
    if (range.hasChosenRevision() && (isFuture || is(failure, EtcdError.COMPACTED))) {
      throw new RevisionLostException();
    }
    throw new CompletionException(Completions.unwrap(failure));
  }

  private static Op.Nested counting(Op.Nested txn) {
    return new Op.Nested(txn.compares(), counting(txn.then()), counting(txn.otherwise()));
  }

  private static List<Op> counting(List<Op> reads) {
    return reads.stream()
        .map(op ->
            op instanceof Op.Get get
                ? Op.get(get.range(), get.options().withCountOnly())
                : counting((Op.Nested) op))
        .toList();
  }

  /** Replaces the counts of the branch that ran by the results of its gets. */
  private CompletableFuture<TxnResult> filled(Op.Nested txn, TxnResult counts, long revision) {
    List<Op> reads = counts.succeeded() ? txn.then() : txn.otherwise();
    List<OpResult> results = new ArrayList<>();
    CompletableFuture<Void> all = ParkingFuture.completedFuture(null);
    for (Op op : reads) {
      all =
          all.thenCompose(done -> filled(op, counts.results().get(results.size()), revision))
              .thenAccept(results::add);
    }
    return all.thenApply(
        done -> new TxnResult(counts.header(), counts.succeeded(), List.copyOf(results)));
  }

  private CompletableFuture<OpResult> filled(Op read, OpResult count, long revision) {
    if (!(read instanceof Op.Get get)) {
      return filled((Op.Nested) read, ((OpResult.Nested) count).result(), revision)
          .thenApply(OpResult.Nested::new);
    }
    GetResult counted = ((OpResult.Get) count).result();
    if (get.options().countOnly() || counted.count() == 0) {
      return ParkingFuture.completedFuture(count);
    }
    return pages(new PagedRange(get.range(), get.options(), revision))
        .thenApply(found ->
            new OpResult.Get(
                new GetResult(counted.header(), found.kvs(), found.more(), found.count())));
  }
}
