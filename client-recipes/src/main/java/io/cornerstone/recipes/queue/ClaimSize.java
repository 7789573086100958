package io.cornerstone.recipes.queue;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.recipes.queue.ClaimChain.Won;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How many items the next claim of a consumer takes, and how many more it names as a reserve
 * against rivals. Belongs to the executor of {@link Takers}.
 *
 * <p>A <i>large</i> claim takes more than {@link Claims#BATCH_MAX} items, which leaves no room for
 * a reserve. So a consumer sends none while its reserve is above the minimum. It is only for timers
 * with a prefetch, whose payloads are bounded, and it ends for good if a limit refuses it.
 */
final class ClaimSize {
  /** Two large claims take the timers that one request has made ready. */
  static final int LARGE = ItemStateChange.TIMERS_MAX / 2;

  private static final int SPARE_MIN = 1;
  private static final int SPARE_MAX = 96;

  private final RequestLimit limit;
  private boolean allowsLarge;
  private int spare = SPARE_MIN;

  ClaimSize(QueueSpec<?> spec) {
    this.limit = new RequestLimit(spec.layout().subject().name());
    this.allowsLarge = spec.layout().isOfTimers() && spec.options().prefetch() > 0;
  }

  /** How many of the wanted items the next claim takes. */
  int count(int wanted) {
    int countMax = allowsLarge && spare == SPARE_MIN ? LARGE : Claims.BATCH_MAX;
    int fitting = Math.max(1, limit.itemsMax() / 2); // Two blocks must fit.
    return Math.min(wanted, Math.min(countMax, fitting));
  }

  /** How many items other consumers are expected to take between a read and its claim. */
  int spare() {
    return spare;
  }

  /** Returns the first candidates, as many as the cluster may accept in a chain. */
  List<KeyValue> cut(List<KeyValue> candidates) {
    return limit.cut(candidates);
  }

  /** Whether no longer chain fits into a transaction. */
  boolean isFull(ClaimChain chain) {
    return chain.candidates().size()
        == Math.min(limit.itemsMax(), ClaimChain.candidatesMax(chain.slots().size()));
  }

  /** Chains grow quickly with the competition, and shrink slowly. */
  void adapt(ClaimChain chain, List<Won> won) {
    int lost =
        won.isEmpty()
            ? 2 * chain.candidates().size()
            : chain.candidates().indexOf(won.get(0).entry());
    spare = Math.min(SPARE_MAX, Math.max(2 * lost, Math.max(SPARE_MIN, spare - 1)));
  }

  /** Ends the large claims if a response was too large, since each would need a recovery. */
  void noteDoubt(@Nullable IndeterminateException doubt) {
    if (doubt != null && SizeErrors.isResponseTooLarge(doubt)) {
      allowsLarge = false;
    }
  }

  /** Makes the next claims smaller if this one was too long, and returns whether it has. */
  boolean lowerAfter(Throwable failure, ClaimChain chain) {
    if (chain.slots().size() > Claims.BATCH_MAX && RequestLimit.isTooLong(failure)) {
      allowsLarge = false;
      return true;
    }
    return limit.lowerAfter(failure, chain.candidates().size());
  }
}
