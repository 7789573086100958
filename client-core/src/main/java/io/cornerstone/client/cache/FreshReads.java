package io.cornerstone.client.cache;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Keyspace;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.protocol.StatusCode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Reads that wait until the content of a cache is as fresh as requested. The necessary state is
 * determined by a {@link RangeDigest}, which costs one small request.
 */
final class FreshReads<V> {
  private final Keyspace keyspace;
  private final KeyRange range;
  private final Duration timeout;
  private final Proof proof;
  private final Content<V> content;

  /** Completes reads from the content of the cache. */
  interface Content<V> {
    /** The state of the content now. */
    CacheContent.Position position();

    /** Whether the client has noticed another history, even if the cache is not told yet. */
    boolean isHistoryOver();

    /**
     * Completes a read when the content satisfies it.
     *
     * @param mayWait whether the read waits if the current content does not satisfy it
     * @return whether the read was completed at once, also by a failure
     */
    <R> boolean await(
        Predicate<CacheContent<V>> isSatisfied,
        Function<CacheContent<V>, R> answer,
        ClientFuture<R> result,
        boolean mayWait);
  }

  FreshReads(Keyspace keyspace, KeyRange range, Duration timeout, Proof proof, Content<V> content) {
    this.keyspace = keyspace;
    this.range = range;
    this.timeout = timeout;
    this.proof = proof;
    this.content = content;
  }

  /**
   * Reads from the content when it is fresh enough.
   *
   * @param scope the keys that the answer depends on
   */
  <R> CompletableFuture<R> read(
      KeyRange scope, Freshness freshness, Function<CacheContent<V>, R> answer) {
    requireNonNull(freshness, "freshness");
    ClientFuture<R> result = new ClientFuture<>(keyspace.callbackExecutor());
    switch (freshness) {
      case Freshness.Local() -> content.await(c -> true, answer, result, true);
      case Freshness.AtLeast(long least) -> {
        Predicate<CacheContent<V>> isReached =
            c -> c.revision() >= least && !c.awaitsList() && !content.isHistoryOver();
        if (!content.await(isReached, answer, result, false)) {
          requestDigest(
              scope,
              result,
              (digest, isCurrent) ->
                  content.await(
                      c -> isReached.test(c) || (digest.revision() >= least && isCurrent.test(c)),
                      answer,
                      result,
                      true));
        }
      }
      case Freshness.Linearizable() ->
          requestDigest(
              scope, result, (digest, isCurrent) -> content.await(isCurrent, answer, result, true));
    }
    return limited(result);
  }

  /**
   * Passes on a digest, and the test whether the content is as new as that.
   *
   * @param then returns whether the read was completed at once
   */
  private void requestDigest(
      KeyRange scope,
      ClientFuture<?> result,
      BiPredicate<RangeDigest, Predicate<CacheContent<V>>> then) {
    CacheContent.Position atStart = content.position();
    boolean isWhole = scope.equals(range);
    keyspace
        .kv()
        .get(scope, RangeDigest.REQUEST)
        .whenComplete((found, failure) -> {
          if (failure != null) {
            result.completeExceptionally(failure);
          } else {
            RangeDigest digest = RangeDigest.of(scope, found);
            long doubt = proof.doubtOfRead();
            Predicate<CacheContent<V>> isCurrent =
                c ->
                    proof.holds(doubt)
                        && !content.isHistoryOver()
                        && c.isCurrent(atStart, digest, isWhole);
            if (!then.test(digest, isCurrent)) {
              proof.request(doubt, digest);
            }
          }
        });
  }

  /** Fails a read that is not complete after the timeout. */
  private <R> CompletableFuture<R> limited(ClientFuture<R> result) {
    String late =
        "the cache did not reach the requested freshness within " + Durations.text(timeout);
    return result.limit(
        timeout, () -> result.fail(new EtcdException(StatusCode.DEADLINE_EXCEEDED, null, late)));
  }
}
