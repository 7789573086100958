package io.cornerstone.recipes.partition.internal;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.CheckpointConversion;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Saved;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which checkpoints are current, when there are checkpoints for several counts. This class is
 * pure.
 *
 * <p>Owners with different counts never work at the same time. So the order of the saves splits the
 * checkpoints into generations of one count each, and the last generation is the current one. That
 * needs no bookkeeping, and holds for the saves of every release.
 *
 * <p>The one exception is a conversion that has not ended. Its writes are the newest, but they are
 * not complete. The key of the conversion therefore names the generation that is still current.
 * That holds until an owner with any other count saves a checkpoint.
 *
 * @param revision is the revision at which the checkpoints were read
 * @param current is empty if there are no checkpoints
 * @param earlier is the generation before the current one
 * @param unfinished is a conversion that can be continued, since nothing was saved after it
 */
record Generations(
    long revision,
    Optional<Generation> current,
    Optional<Generation> earlier,
    Optional<CheckpointConversion> unfinished) {

  /**
   * A generation has the checkpoints that owners with one count have saved in a row.
   *
   * @param since is the revision before the generation. Checkpoints up to it are outdated
   * @param partitions are those that have a checkpoint in this generation
   */
  record Generation(int count, long since, Set<Integer> partitions) {}

  /**
   * @param stored has the keys of all checkpoints
   * @param conversion is the key of the conversion, with its value
   */
  static Generations of(
      PartitionKeys keys, List<KeyValue> stored, Optional<KeyValue> conversion, long revision) {
    List<Saved> saves =
        stored.stream()
            .flatMap(kv -> keys.checkpoint(kv).stream())
            .sorted(
                Comparator.comparingLong(Saved::modRevision)
                    .thenComparingInt(Saved::count)
                    .reversed())
            .toList();
    long convertedAt = conversion.map(KeyValue::modRevision).orElse(0L);
    List<Saved> later = saves.stream().filter(one -> one.modRevision() > convertedAt).toList();
    Optional<CheckpointConversion> open =
        conversion
            .flatMap(kv -> CheckpointConversion.decode(kv.value()))
            .filter(progress -> later.stream().allMatch(one -> one.count() == progress.from()));
    Optional<Generation> source =
        open.flatMap(progress -> generation(saves, progress.from(), progress.since()));
    if (source.isPresent()) {
      return new Generations(
          revision, source, Optional.empty(), open.filter(progress -> later.isEmpty()));
    }
    Optional<Generation> last = newest(saves);
    long since = last.map(Generation::since).orElse(0L);
    List<Saved> before = saves.stream().filter(one -> one.modRevision() <= since).toList();
    return new Generations(revision, last, newest(before), Optional.empty());
  }

  private static Optional<Generation> newest(List<Saved> newestFirst) {
    if (newestFirst.isEmpty()) {
      return Optional.empty();
    }
    Saved last = newestFirst.get(0);
    long since =
        newestFirst.stream()
            .filter(one -> one.count() != last.count() && one.modRevision() < last.modRevision())
            .mapToLong(Saved::modRevision)
            .findFirst()
            .orElse(0);
    return generation(newestFirst, last.count(), since);
  }

  private static Optional<Generation> generation(List<Saved> saves, int count, long since) {
    Set<Integer> partitions =
        saves.stream()
            .filter(one -> one.count() == count && one.modRevision() > since)
            .map(Saved::partition)
            .collect(toUnmodifiableSet());
    return partitions.isEmpty()
        ? Optional.empty()
        : Optional.of(new Generation(count, since, partitions));
  }

  /** Returns the current generation, if it has another count than this one. */
  Optional<Generation> foreignTo(int count) {
    return current.filter(generation -> generation.count() != count);
  }
}
