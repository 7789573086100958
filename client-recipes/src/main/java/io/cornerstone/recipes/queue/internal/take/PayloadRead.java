package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.Client;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.queue.internal.take.ClaimChain.Won;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the payloads of the items that a claim has taken, after its response was lost.
 *
 * <p>On a slow link, that response may have been too large for the call timeout, and one read of
 * all payloads would then be too. So each timeout halves the payloads in a request, down to one.
 * For example, if a claim of 55 has timed out, its payloads are read 27 at a time, and 13 at a time
 * after a further timeout.
 *
 * <p>The requests follow one another, so the fields need no lock.
 */
final class PayloadRead {
  private final Client client;
  private final QueueKeys layout;
  private final List<Won> won;
  private final Predicate<Throwable> shouldAbort;
  private final List<Won> done = new ArrayList<>();
  private int payloadsMax;

  PayloadRead(Client client, QueueKeys layout, List<Won> won, Predicate<Throwable> shouldAbort) {
    this.client = client;
    this.layout = layout;
    this.won = won;
    this.shouldAbort = shouldAbort;
    this.payloadsMax = won.size();
  }

  /**
   * Completes with the items and their payloads, in the same order.
   *
   * @param claimFailure why the response to the claim was lost, if that is known
   */
  CompletableFuture<List<Won>> start(@Nullable Throwable claimFailure) {
    halveAfter(claimFailure, won.size());
    return readRest();
  }

  private CompletableFuture<List<Won>> readRest() {
    if (done.size() == won.size()) {
      return ParkingFuture.completedFuture(done);
    }
    return Retry.untilAnswered(client, this::request, shouldAbort)
        .thenCompose(answer -> {
          for (int i = 0; i < answer.results().size(); i++) {
            done.add(won.get(done.size()).with(answer.get(i)));
          }
          return readRest();
        });
  }

  private CompletableFuture<TxnResult> request() {
    List<Op> reads =
        won.stream()
            .skip(done.size())
            .limit(payloadsMax)
            .<Op>map(item -> Op.get(layout.content(ItemIds.idOf(item.entry().key()))))
            .toList();
    return client
        .txn()
        .then(reads)
        .commit()
        .whenComplete((answer, failure) -> halveAfter(failure, reads.size()));
  }

  private void halveAfter(@Nullable Throwable failure, int payloads) {
    if (failure != null && Failures.isTimeout(failure)) {
      payloadsMax = Math.max(1, payloads / 2);
    }
  }
}
