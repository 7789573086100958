package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.plumbing.Arguments;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/** Reads who owns a partition, for a process that need not know the count. */
public final class Owners {
  private Owners() {}

  /**
   * Returns the instance that owns a partition.
   *
   * @param partitionFor gives the partition for the count, which all owners have in common
   */
  public static Optional<String> read(Client client, String name, IntUnaryOperator partitionFor)
      throws InterruptedException {
    PartitionKeys keys = new PartitionKeys(Arguments.requireName(name));
    Optional<PartitionKeys.Owner> any =
        Blocking.get(client, client.kv().get(keys.owners(), GetOptions.DEFAULT.withLimit(1)))
            .first()
            .flatMap(keys::owner);
    if (any.isEmpty()) {
      return Optional.empty();
    }
    int count = any.get().count();
    int partition = partitionFor.applyAsInt(count);
    return partition >= count
        ? Optional.empty()
        : Blocking.get(client, client.kv().get(keys.ownerKey(count, partition)))
            .first()
            .map(PartitionKeys::instanceOf);
  }
}
