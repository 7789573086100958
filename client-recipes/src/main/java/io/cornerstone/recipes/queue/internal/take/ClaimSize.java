package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.text.SizeErrors;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.RequestLimit;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import io.cornerstone.recipes.queue.internal.take.ClaimChain.Won;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides how many items the next claim of a consumer takes, and how many more it names as a
 * <i>reserve</i>. If rivals have taken the first items since the read, the same request takes those
 * of the reserve; see {@link ClaimChain}. Belongs to the executor of {@link Takers}.
 *
 * <p><b>The reserve</b> grows quickly when rivals are faster, and shrinks by one with each claim
 * that gets its first candidate. {@link #adapt} has an example.
 *
 * <p><b>A large claim</b> takes more than {@link QueueSpec#BATCH_MAX} items. It is only for timers
 * with a prefetch, whose payloads are bounded. Above 40 items it has no reserve, because {@link
 * ClaimChain#candidatesMax} counts the operations more cautiously than etcd does. etcd itself would
 * accept 55 items with a reserve of 55. Without a reserve, a lost race can waste the whole request.
 * So a consumer sends large claims only while its reserve is at the minimum, which means that it
 * has met no rival lately. It gives them up for good if a limit refuses such a claim or its
 * response.
 */
final class ClaimSize {
  /**
   * The most items of a large claim, which is 55. Two such claims take the timers that one request
   * has made ready.
   */
  static final int LARGE = ItemStateChange.TIMERS_MAX / 2;

  /**
   * Even a consumer that has met no rival names one more item, which costs only one more key to
   * read.
   */
  private static final int SPARE_MIN = 1;

  /**
   * Bounds the keys that each read returns for the reserve. A larger reserve would survive more
   * rivals, but no chain has room for much more: it has at most 121 candidates.
   */
  private static final int SPARE_MAX = 96;

  private final RequestLimit limit;
  private boolean allowsLarge;

  /** The size of the reserve, in items. */
  private int spare = SPARE_MIN;

  ClaimSize(QueueSpec<?> spec) {
    this.limit = new RequestLimit(spec.layout().subject().name());
    this.allowsLarge = spec.layout().isOfTimers() && spec.options().prefetch() > 0;
  }

  /** Returns how many of the wanted items the next claim takes. */
  int count(int wanted) {
    int countMax = allowsLarge && spare == SPARE_MIN ? LARGE : QueueSpec.BATCH_MAX;
    // If the cluster has lower limits, half of the candidates that fit are kept for the reserve.
    int fitting = Math.max(1, limit.itemsMax() / 2);
    return Math.min(wanted, Math.min(countMax, fitting));
  }

  /** Returns how many items other consumers are expected to take between a read and its claim. */
  int spare() {
    return spare;
  }

  /** Returns the first candidates, as many as the cluster may accept in a chain. */
  List<KeyValue> cut(List<KeyValue> candidates) {
    return limit.cut(candidates);
  }

  /** Whether the chain is as long as our own count and the limits of the cluster allow. */
  boolean isFull(ClaimChain chain) {
    return chain.candidates().size()
        == Math.min(limit.itemsMax(), ClaimChain.candidatesMax(chain.slots().size()));
  }

  /**
   * Shrinks the reserve by one, but keeps it at least twice as large as the number of candidates
   * that the claim has lost before its first item. If the claim has won nothing, the rivals may
   * have come much further, so its candidates count double.
   *
   * <p>For example, a claim that wins only its third candidate has lost two, and raises the reserve
   * from 1 to 4. A claim that loses both of its two candidates raises it to 8. Seven claims without
   * a loss then bring it back to 1.
   */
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
    if (chain.slots().size() > QueueSpec.BATCH_MAX && RequestLimit.isTooLong(failure)) {
      allowsLarge = false;
      return true;
    }
    return limit.lowerAfter(failure, chain.candidates().size());
  }
}
