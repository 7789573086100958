package io.cornerstone.recipes.discovery;

import static java.util.Objects.requireNonNull;

import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

/**
 * Chooses an instance of a service for each call. Use one object per consumer and service. The
 * balancers of this interface are thread-safe if their random generator is.
 *
 * @param <T> what describes an instance
 */
@FunctionalInterface
public interface Balancer<T> {
  /**
   * The index of the chosen instance.
   *
   * @param instances at least one
   */
  int choose(List<? extends T> instances);

  /**
   * Chooses the instances in turn. Among those of a {@link ServiceView} it starts at a random one,
   * so that new balancers do not all choose the same. In other lists it starts at the first.
   */
  static <T> Balancer<T> roundRobin() {
    AtomicLong turn = new AtomicLong(-1);
    return instances ->
        Math.floorMod(
            turn.updateAndGet(last -> last < 0 ? Instances.firstTurn(instances) : last + 1),
            instances.size());
  }

  /** Chooses a random instance. */
  static <T> Balancer<T> random(RandomGenerator random) {
    requireNonNull(random, "random");
    return instances -> random.nextInt(instances.size());
  }

  /**
   * Chooses a random instance, with probabilities proportional to the weights, which must be
   * finite. Weights below 0 count as 0; if all are 0, the probabilities are equal.
   */
  static <T> Balancer<T> weighted(ToDoubleFunction<? super T> weight, RandomGenerator random) {
    requireNonNull(weight, "weight");
    requireNonNull(random, "random");
    return instances -> {
      double[] sums = new double[instances.size()];
      double sum = 0;
      Iterator<? extends T> each = instances.iterator();
      for (int i = 0; i < sums.length; i++) {
        sum += Math.max(0, weight.applyAsDouble(each.next()));
        sums[i] = sum;
      }
      if (sum == 0) {
        return random.nextInt(sums.length);
      }
      double drawn = random.nextDouble(sum);
      int chosen = 0;
      while (sums[chosen] <= drawn) {
        chosen++;
      }
      return chosen;
    };
  }

  /**
   * Chooses the instance with the lowest load, which the instances must {@linkplain
   * ServiceRegistration#update report}; the first one if several are equal.
   */
  static <T> Balancer<T> leastLoaded(ToDoubleFunction<? super T> load) {
    requireNonNull(load, "load");
    return instances -> {
      int chosen = 0;
      Iterator<? extends T> each = instances.iterator();
      T best = each.next();
      for (int i = 1; each.hasNext(); i++) {
        T next = each.next();
        if (load.applyAsDouble(next) < load.applyAsDouble(best)) {
          best = next;
          chosen = i;
        }
      }
      return chosen;
    };
  }

  /**
   * Chooses the same instance for the same session, user or key. If an instance leaves, only its
   * callers move to others (rendezvous hashing).
   *
   * <p>The instances of a {@link ServiceView} are identified by their keys, so an {@linkplain
   * ServiceRegistration#update update} moves no caller, and an instance that registers again counts
   * as a new one. The elements of other lists are identified by their hash codes.
   *
   * @param caller identifies the session, user or key
   */
  static <T> Balancer<T> sticky(Object caller) {
    int seed = caller.hashCode();
    return instances -> {
      int chosen = 0;
      long best = Long.MIN_VALUE;
      for (int i = 0; i < instances.size(); i++) {
        long rank = mix(((long) seed << 32) ^ Instances.identity(instances, i));
        if (rank > best) {
          best = rank;
          chosen = i;
        }
      }
      return chosen;
    };
  }

  /** Spreads similar numbers over all numbers (the finalizer of SplitMix64). */
  private static long mix(long number) {
    long mixed = (number ^ (number >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}
