package io.cornerstone.recipes.partition.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import org.junit.jupiter.api.Test;

class RosterTest {
  private static final PartitionKeys KEYS = new PartitionKeys("p");
  private static final int COUNT = 4;

  private final Roster roster = new Roster(KEYS);

  private Bytes put(Bytes key, Bytes value, long revision, int lease) {
    roster.update(key, new KeyValue(key, value, revision, revision, 1, new LeaseId(lease)));
    return key;
  }

  private Bytes join(int lease, long revision) {
    Bytes key = KEYS.members().key().concat(Bytes.of(new LeaseId(lease).hex() + "-1"));
    return put(key, PartitionKeys.memberValue(COUNT, "instance " + lease), revision, lease);
  }

  @Test
  void aMemberIsDecodedOnceAndTheOldestComesFirst() {
    join(9, 1);
    Member first = roster.assignment(COUNT, 1).members().get(0);
    Bytes second = join(2, 2);
    join(5, 3);
    roster.update(second, null);

    assertThat(roster.assignment(COUNT, 4).members())
        .satisfiesExactly(
            oldest -> assertThat(oldest).isSameAs(first),
            next -> assertThat(next.instance()).isEqualTo("instance 5"));
  }

  @Test
  void anAssignmentAndItsRosterDoNotChangeEachOther() {
    Bytes key = put(KEYS.ownerKey(COUNT, 3), PartitionKeys.ownerValue("a"), 1, 9);
    Assignment changed = roster.assignment(COUNT, 1);
    changed.remove(changed.owner(3).orElseThrow());
    Assignment before = roster.assignment(COUNT, 1);

    roster.update(key, null);

    assertThat(before.owner(3)).isPresent();
    assertThat(roster.assignment(COUNT, 2).owner(3)).isEmpty();
  }

  @Test
  void aForeignKeyCountsUntilItIsDeleted() {
    Bytes key = put(KEYS.owners().key().concat(Bytes.of("note")), Bytes.EMPTY, 1, 0);
    assertThat(roster.foreignKey()).contains(key);
    roster.update(key, null);
    assertThat(roster.foreignKey()).isEmpty();
  }
}
