package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * What one session says about its failing partitions. Only tools read it. The numbers are stored as
 * a hexadecimal bit mask, so that they need at most 2 KiB. Pure.
 *
 * @param partitions ascending; the session may no longer own some of them
 * @param errors of those that have failed last, newest first
 */
public record PartitionFailures(List<Integer> partitions, List<LastError> errors) {
  public static final int ERRORS_MAX = 10;
  public static final PartitionFailures NONE = new PartitionFailures(List.of(), List.of());

  /**
   * The last failure of a partition.
   *
   * @param failures how often it has failed without a recovery
   * @param since the time of the first of these failures
   */
  public record LastError(int partition, long failures, Instant since, Instant time, String text) {}

  /** Empty for foreign data, and for a later version. */
  public static Optional<PartitionFailures> decode(Bytes value) {
    return Fields.decodeVersioned(
        value, fields -> new PartitionFailures(partitionsOf(fields), errorsOf(fields)));
  }

  private static List<Integer> partitionsOf(Fields fields) {
    if (fields.text("mask").length() > PartitionKeys.COUNT_MAX / 4) {
      throw new IllegalArgumentException("mask");
    }
    BigInteger mask = new BigInteger(fields.text("mask"), 16);
    return IntStream.range(0, mask.bitLength()).filter(mask::testBit).boxed().toList();
  }

  private static List<LastError> errorsOf(Fields fields) {
    List<LastError> errors = new ArrayList<>();
    for (int i = 0; i < ERRORS_MAX && fields.has(i + ".partition"); i++) {
      errors.add(
          new LastError(
              fields.count(i + ".partition"),
              fields.number(i + ".failures"),
              fields.time(i + ".since"),
              fields.time(i + ".time"),
              fields.text(i + ".error")));
    }
    return List.copyOf(errors);
  }

  public Bytes encode() {
    BigInteger mask = BigInteger.ZERO;
    for (int partition : partitions) {
      mask = mask.setBit(partition);
    }
    Fields fields = new Fields().with("mask", mask.toString(16));
    for (int i = 0; i < errors.size(); i++) {
      LastError error = errors.get(i);
      fields
          .with(i + ".partition", error.partition())
          .with(i + ".failures", error.failures())
          .with(i + ".since", error.since())
          .with(i + ".time", error.time())
          .with(i + ".error", error.text());
    }
    return fields.encodeVersioned();
  }

  /** Without the partitions that have moved away. */
  public PartitionFailures among(List<Integer> owned) {
    Set<Integer> own = Set.copyOf(owned);
    return new PartitionFailures(
        partitions.stream().filter(own::contains).toList(),
        errors.stream().filter(error -> own.contains(error.partition())).toList());
  }
}
