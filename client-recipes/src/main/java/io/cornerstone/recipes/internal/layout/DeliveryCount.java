package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import java.util.function.LongPredicate;

/**
 * The value of an item's key under {@code ready}, {@code later} or {@code dead}. Pure.
 *
 * <p>The value is the decimal number of deliveries, with one leading zero for each unreported
 * delivery. A claim adds a zero, and a worker that reports the end of its delivery removes all
 * zeros. So the zeros of an item that is not taken count the processes that have died with it. A
 * stored count without zeros has no unreported delivery. A shutdown restores the count from before
 * the claim, while the item is still taken.
 *
 * @param unreported how many of the latest deliveries in a row have not reported their end; a
 *     delivery that is in progress is one of them
 */
public record DeliveryCount(long deliveries, int unreported) {
  /** The error of an item whose last delivery has not reported its end. */
  public static final String DEATH =
      "no end was reported; most likely the instance that handled it has died or lost its session";

  /** The worker of that error. Its name has gone with its session. */
  public static final String UNKNOWN_WORKER = "unknown";

  /** A single death is mostly a crash that the item has nothing to do with. */
  private static final int DEATHS_OF_SUSPECT = 2;

  /** This many zeros still show a suspect while a further delivery is in progress. */
  private static final int UNREPORTED_MAX = DEATHS_OF_SUSPECT + 1;

  /** The count of an item whose last delivery, if it had one, has reported its end. */
  public static DeliveryCount reported(long deliveries) {
    return new DeliveryCount(deliveries, 0);
  }

  /** The count of a new item that is a suspect from its first delivery on. */
  public static DeliveryCount ofNewSuspect() {
    return new DeliveryCount(0, DEATHS_OF_SUSPECT);
  }

  /** Reads a value for which {@link QueueKeys#hasCount} is true. */
  public static DeliveryCount of(Bytes value) {
    return new DeliveryCount(Codec.DECIMAL.decode(value), unreportedIn(value));
  }

  /** Counts the leading zeros of a value, without parsing its number. */
  public static int unreportedIn(Bytes value) {
    int zeros = 0;
    while (zeros < value.size() - 1 && value.unsignedAt(zeros) == '0') {
      zeros++;
    }
    return zeros;
  }

  /** The count that a claim writes. */
  public DeliveryCount claimed() {
    return new DeliveryCount(deliveries + 1, Math.min(UNREPORTED_MAX, unreported + 1));
  }

  /**
   * Whether an item that is not taken may be the cause of the deaths of its processes. After one
   * death that is assumed only if the next delivery is the last chance of the item.
   *
   * @param isLast says whether the delivery with a number is the last one
   */
  public boolean isSuspect(LongPredicate isLast) {
    return unreported >= DEATHS_OF_SUSPECT || (unreported > 0 && isLast.test(deliveries + 1));
  }

  public Bytes encode() {
    return Bytes.of("0".repeat(unreported) + deliveries);
  }
}
