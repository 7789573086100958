package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Owner;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The decoded keys of members and owners. This class is pure.
 *
 * <p>Each instance gets an event for each member and each move. After an outage there are hundreds
 * of them, so a key is decoded only when it has changed.
 */
final class Roster {
  private final PartitionKeys keys;
  private final KeyRange ownerKeys;
  private final Map<Bytes, Member> members = new TreeMap<>();
  private final Map<Bytes, Owner> owners = new TreeMap<>();
  private final TreeSet<Bytes> foreignKeys = new TreeSet<>();

  /** Null after a change of the members. */
  private @Nullable List<Member> oldestFirst;

  Roster(PartitionKeys keys) {
    this.keys = keys;
    this.ownerKeys = keys.owners();
  }

  /**
   * @param stored is null if the key does not exist
   */
  void update(Bytes key, @Nullable KeyValue stored) {
    if (ownerKeys.contains(key)) {
      owners.remove(key);
      foreignKeys.remove(key);
      if (stored != null) {
        keys.owner(stored).ifPresentOrElse(one -> owners.put(key, one), () -> foreignKeys.add(key));
      }
    } else {
      oldestFirst = null;
      members.remove(key);
      Optional.ofNullable(stored).flatMap(keys::member).ifPresent(one -> members.put(key, one));
    }
  }

  /** Returns a key in the range of the owners that does not have the form of an owner's key. */
  Optional<Bytes> foreignKey() {
    return foreignKeys.stream().findFirst();
  }

  /** Returns a copy that later updates do not change. */
  Assignment assignment(int count, long revision) {
    if (oldestFirst == null) {
      oldestFirst =
          members.values().stream()
              .sorted(Comparator.comparingLong(Member::createRevision))
              .toList();
    }
    return new Assignment(count, oldestFirst, owners.values(), revision);
  }
}
