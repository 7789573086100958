package io.cornerstone.recipes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Registration;
import io.cornerstone.recipes.internal.coordinator.Context;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.partition.internal.PartitionMember;
import io.cornerstone.recipes.partition.internal.PartitionWork;
import java.util.Map;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * The part that this instance takes in work that is split into numbered partitions. Thread-safe.
 *
 * <pre>{@code
 * coordinator.partitions("tenants", 64, (partition, hold) -> serveUntilInterrupted(partition));
 * }</pre>
 *
 * <p>Each partition has at most one owner, and the shares of the instances differ by at most one.
 * When an instance joins or leaves, the fewest partitions move, and the others do not pause. The
 * new owner of a partition starts when the work of the old one has ended. Work that hangs keeps its
 * partition, and blocks a change of the count, until the session of its instance ends.
 */
public final class Partitions implements AutoCloseable {
  private final PartitionMember member;
  private final Registration part;

  /** The work for one partition, on a thread of its own. */
  @FunctionalInterface
  public interface Task {
    /**
     * Serves a partition until the thread is interrupted. If it returns before that, it is called
     * again after a second. If it throws, the pause doubles up to 30 seconds.
     */
    void run(int partition, PartitionHold hold) throws Exception;
  }

  /**
   * Starts and stops the work for partitions, without a thread for each. The calls for one
   * partition alternate. Those for different partitions run at the same time, and may block.
   */
  public interface Listener {
    /**
     * Starts the work for a partition. It is interrupted if the partition is revoked meanwhile. If
     * it throws, {@link #onRevoked} does not follow, and it is called again after a pause. So it
     * must stop what it has started before it throws. That differs from {@link
     * LeaderTask.Listener#onElected}.
     */
    void onAssigned(int partition, PartitionHold hold) throws Exception;

    /**
     * Stops the work for a partition, and returns when it has stopped. It is called before a
     * hand-over, after a loss, and when the session may soon expire.
     */
    void onRevoked(int partition, PartitionHold hold) throws Exception;
  }

  private Partitions(
      Context context,
      Map<String, PartitionMember> members,
      String name,
      int count,
      PartitionWork work) {
    this.member =
        new PartitionMember(context, Arguments.requireName(name), requireCount(count), work);

    this.part = member.start(members);
  }

  static Partitions start(
      Context context, Map<String, PartitionMember> members, String name, int count, Task task) {
    return new Partitions(
        context, members, name, count, PartitionWork.ofTask(context, name, asCode(context, task)));
  }

  static Partitions start(
      Context context,
      Map<String, PartitionMember> members,
      String name,
      int count,
      Listener listener) {
    PartitionWork work =
        PartitionWork.ofCallbacks(
            context,
            name,
            asCode(context, listener::onAssigned),
            asCode(context, listener::onRevoked));
    return new Partitions(context, members, name, count, work);
  }

  private static PartitionWork.Code asCode(Context context, Task task) {
    return owned -> task.run(owned.partition(), new PartitionHold(context.client(), owned));
  }

  /**
   * The partition of a key, such as the id of a customer: the CRC-32 of its UTF-8 bytes, modulo the
   * count. This function never changes.
   */
  public static int partitionOf(String key, int count) {
    CRC32 checksum = new CRC32();
    checksum.update(requireNonNull(key, "key").getBytes(UTF_8));
    return (int) (checksum.getValue() % requireCount(count));
  }

  private static int requireCount(int count) {
    if (count < 1 || count > PartitionKeys.COUNT_MAX) {
      throw new IllegalArgumentException(
          "the count of partitions must be from 1 to %d, not %d; to share more things, map them to"
                  .formatted(PartitionKeys.COUNT_MAX, count)
              + " partitions with Partitions.partitionOf");
    }
    return count;
  }

  /** The partitions that this instance is guaranteed to own at this moment, in ascending order. */
  public Set<Integer> owned() {
    return member.owned();
  }

  /**
   * The count that is in force, as far as this instance knows: that of most instances, or of the
   * oldest one if there is a tie. While it differs from the count of this instance, this instance
   * gets no partitions.
   */
  public int activeCount() {
    return member.activeCount();
  }

  /**
   * Hands all partitions over and leaves for good. Waits for that at most for the close timeout of
   * the coordinator; a call from a task or a callback of these partitions returns at once. A
   * partition whose work still runs is handed over when that work has ended.
   */
  @Override
  public void close() {
    part.close();
  }
}
