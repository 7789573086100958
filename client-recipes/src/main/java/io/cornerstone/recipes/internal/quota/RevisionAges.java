package io.cornerstone.recipes.internal.quota;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.Fields;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Some revisions of the store, each with an age that it has at least. The ages are sums of times
 * that instances have waited, so no wall clock can falsify them. Pure.
 *
 * @param samples oldest first
 */
record RevisionAges(List<Sample> samples) {
  static final RevisionAges NONE = new RevisionAges(List.of());

  /** In a sample, this value stands for the revision of the write that stores the sample. */
  static final long THIS_WRITE = 0;

  /** Samples are about this fraction of the span apart, which bounds their number. */
  private static final int STEPS = 8;

  record Sample(long revision, long ageMillis) {}

  /**
   * Foreign data, a later format and a copy from another cluster count as no samples, which can
   * only delay a compaction.
   */
  static RevisionAges decode(KeyValue stored, long clusterId) {
    return Fields.decodeVersioned(
            stored.value(),
            fields -> fields.number("cluster") == clusterId ? parse(fields.text("ages")) : NONE)
        .filter(
            ages -> ages.samples.stream().allMatch(one -> one.revision() < stored.modRevision()))
        .orElse(NONE)
        .writtenAt(stored.modRevision());
  }

  private static RevisionAges parse(String text) {
    List<Sample> samples = new ArrayList<>();
    for (String sample : Splitter.on(' ').omitEmptyStrings().split(text)) {
      String[] parts = sample.split(":", 2);
      checkArgument(parts.length == 2, "no age");
      samples.add(new Sample(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
    }
    return new RevisionAges(samples);
  }

  Bytes encode(long clusterId) {
    String text =
        samples.stream()
            .map(one -> one.revision() + ":" + one.ageMillis())
            .collect(Collectors.joining(" "));
    return new Fields().with("cluster", clusterId).with("ages", text).encodeVersioned();
  }

  RevisionAges writtenAt(long revision) {
    return new RevisionAges(
        samples.stream()
            .map(one -> one.revision() == THIS_WRITE ? new Sample(revision, one.ageMillis()) : one)
            .toList());
  }

  RevisionAges after(Duration time) {
    return new RevisionAges(
        samples.stream()
            .map(one -> new Sample(one.revision(), one.ageMillis() + time.toMillis()))
            .toList());
  }

  /**
   * Adds a sample for the present revision. If the last two samples are both recent, it replaces
   * the newer one, so that the samples stay about a step apart.
   */
  RevisionAges withPresent(Duration span) {
    List<Sample> next = new ArrayList<>(samples);
    if (next.size() > 1 && next.get(next.size() - 2).ageMillis() <= span.toMillis() / STEPS) {
      next.removeLast();
    }
    next.add(new Sample(THIS_WRITE, 0));
    return new RevisionAges(next);
  }

  /** The newest revision that is as old as the span. */
  OptionalLong olderThan(Duration span) {
    return samples.stream()
        .filter(one -> one.ageMillis() >= span.toMillis())
        .mapToLong(Sample::revision)
        .max();
  }

  /** Returns these ages without the samples before a revision. */
  RevisionAges from(long revision) {
    return new RevisionAges(samples.stream().filter(one -> one.revision() >= revision).toList());
  }
}
