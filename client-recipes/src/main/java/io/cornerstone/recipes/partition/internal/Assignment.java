package io.cornerstone.recipes.partition.internal;

import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Member;
import io.cornerstone.recipes.internal.layout.PartitionKeys.Owner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The members and owners as one instance knows them, and the plan that follows from them. This
 * class is pure.
 *
 * <p>There is no leader and no stored plan. A member's share depends only on the list of members,
 * so no move changes a share, and each move brings the group closer to its plan. Instances whose
 * knowledge differs may claim the same partition; the cluster then admits one of them.
 */
final class Assignment {
  private final int count;
  private final long revision;

  /** The oldest member is the first. */
  private final List<Member> members;

  private final @Nullable Owner[] owners;

  /**
   * No partition may be claimed while this is true. Either an owner has another count, or a failed
   * claim has shown that this knowledge is outdated.
   */
  private boolean isBlocked;

  /**
   * A share says how many partitions a member should own, and how many it owns.
   *
   * @param due has the free partitions that the member should claim now
   */
  record Share(Member member, int size, int owned, List<Integer> due) {}

  Assignment(int count, List<Member> oldestFirst, Collection<Owner> owners, long revision) {
    this.count = count;
    this.revision = revision;
    this.members = oldestFirst;
    this.owners = new Owner[count];
    owners.forEach(this::put);
  }

  long revision() {
    return revision;
  }

  List<Member> members() {
    return members;
  }

  Optional<Owner> owner(int partition) {
    return Optional.ofNullable(owners[partition]);
  }

  List<Owner> ownedBy(LeaseId lease) {
    return Arrays.stream(owners)
        .filter(Objects::nonNull)
        .filter(owner -> owner.lease().equals(lease))
        .toList();
  }

  /** Adds an owner that a response has shown. The watcher may not have reported it yet. */
  void put(Owner owner) {
    if (owner.count() == count) {
      owners[owner.partition()] = owner;
    } else {
      isBlocked = true;
    }
  }

  /** Stops all claims until the watcher has reported what has changed. */
  void markOutdated() {
    isBlocked = true;
  }

  void remove(Owner owner) {
    if (owner.equals(owners[owner.partition()])) {
      owners[owner.partition()] = null;
    }
  }

  /**
   * Returns the shares of the members with our count. Each has the size 0 while another count is in
   * force.
   */
  List<Share> shares() {
    Map<LeaseId, Integer> owned = new HashMap<>();
    for (Owner owner : owners) {
      if (owner != null) {
        owned.merge(owner.lease(), 1, Integer::sum);
      }
    }
    List<Integer> free =
        isBlocked
            ? List.of()
            : IntStream.range(0, count).filter(each -> owners[each] == null).boxed().toList();
    List<Member> peers = members.stream().filter(member -> member.count() == count).toList();
    boolean isInForce = PartitionKeys.countInForce(members).orElse(0) == count;
    List<Share> shares = new ArrayList<>();
    int from = 0;
    for (Member member : peers) {
      int size = isInForce ? PartitionKeys.share(count, peers.size(), shares.size()) : 0;
      int has = owned.getOrDefault(member.lease(), 0);
      int until = Math.min(free.size(), from + Math.max(0, size - has));
      shares.add(new Share(member, size, has, free.subList(from, until)));
      from = until;
    }
    return shares;
  }
}
