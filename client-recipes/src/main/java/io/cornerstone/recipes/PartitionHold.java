package io.cornerstone.recipes;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.partition.internal.OwnedPartition;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The hold of one of the {@link Partitions}, with the checkpoint of that partition.
 *
 * <p>When a hand-over begins, {@link #isHeld} becomes false. Guarded writes still succeed until the
 * task or the callback has ended. An interrupt does not abort {@link #saveCheckpoint} or {@link
 * #write}, and stays set, so both can store the last state of a task that was interrupted.
 *
 * <p>A release gives the partition up; it is then assigned again, usually to the same instance. In
 * a callback of a {@link Partitions.Listener}, use {@link #close}, which returns at once there. The
 * partition moves only when that callback has returned. If the callback waits for {@link #release},
 * that future completes after the close timeout, before the move. Listeners for release requests
 * are never called.
 */
public final class PartitionHold extends CoordinatedHold {
  private final Function<Optional<Conversion>, Optional<Bytes>> reader;
  private final Consumer<Bytes> saver;

  /** Computes checkpoints after the count of partitions has changed. */
  @FunctionalInterface
  public interface Conversion {
    /** Discards the earlier checkpoints, so that all partitions start without one. */
    Conversion START_EMPTY = (partition, earlierCount, earlier) -> Optional.empty();

    /**
     * Returns the first checkpoint of a partition, of at most 16 KiB; empty for none. One owner
     * calls it for all partitions, also for those of other instances, and a call can be repeated.
     * So the result should depend only on the arguments. It must not read a checkpoint itself.
     *
     * @param partition of the present count
     * @param earlier the checkpoints of the earlier count, by partition. A partition that had no
     *     checkpoint is absent.
     */
    Optional<Bytes> convert(int partition, int earlierCount, Map<Integer, Bytes> earlier);
  }

  PartitionHold(Client client, OwnedPartition partition) {
    this(
        ops -> Blocking.getUninterruptibly(client, commit(client, partition, ops)),
        partition,
        conversion -> partition.checkpoint().value(partition, conversion),
        value -> partition.checkpoint().save(partition, value));
  }

  PartitionHold(
      Writer writer,
      Hold hold,
      Function<Optional<Conversion>, Optional<Bytes>> reader,
      Consumer<Bytes> saver) {
    super(writer, hold, true);
    this.reader = reader;
    this.saver = saver;
  }

  /**
   * The last checkpoint that this owner or an earlier one has saved. It came with the partition.
   *
   * @throws IllegalStateException if the count of partitions has changed since the last checkpoints
   *     were saved; see {@link #checkpointOrConvert(Conversion)}
   */
  public Optional<Bytes> checkpoint() {
    return reader.apply(Optional.empty());
  }

  /**
   * As {@link #checkpoint()}, but converts the checkpoints if the count of partitions has changed.
   * The results are stored for all partitions, and the earlier checkpoints are then deleted. If the
   * conversion throws, so does this method, and the earlier checkpoints stay the current ones.
   *
   * @throws HoldLostException if the hold has ended during a conversion
   */
  public Optional<Bytes> checkpointOrConvert(Conversion conversion) {
    return reader.apply(Optional.of(requireNonNull(conversion, "conversion")));
  }

  /**
   * Stores the value that the next owner starts with. Transient failures are retried for the
   * client's call timeout.
   *
   * @param value at most 16 KiB
   * @throws HoldLostException if the hold has ended; nothing was written
   * @throws io.cornerstone.client.IndeterminateException if it is unknown whether the value was
   *     stored; it never replaces a later one
   */
  public void saveCheckpoint(Bytes value) {
    saver.accept(requireNonNull(value, "value"));
  }
}
