package io.cornerstone.server.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.Member;
import io.cornerstone.protocol.wire.MemberAddResponse;
import io.cornerstone.protocol.wire.MemberPromoteRequest;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.protocol.wire.MemberRemoveRequest;
import io.cornerstone.protocol.wire.MemberRemoveResponse;
import io.cornerstone.protocol.wire.MemberUpdateRequest;
import io.cornerstone.protocol.wire.MemberUpdateResponse;
import io.cornerstone.server.env.Invariant;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The replicated member list: current, removed and initial members, stored in the engine. The Raft
 * configuration is derived from it. Changes are therefore validated here, where every member
 * reaches the same result, regardless of earlier checks by the proposer. Written by the apply
 * thread, readable on any. A change that is refused throws {@link RefusedException} and has no
 * effect.
 */
final class MemberRegistry {
  /** etcd's default. Learners add replication load to the leader. */
  private static final int LEARNERS_MAX = 1;

  private static final String BUCKET = "members";
  private static final String REMOVED_BUCKET = "members_removed";
  private static final String FOUNDERS_BUCKET = "founders";
  private static final Comparator<Member> BY_ID =
      Comparator.comparing(Member::getID, Long::compareUnsigned);

  private final Engine engine;
  // Immutable; in unsigned order of the ids.
  private volatile List<Member> members;
  // Immutable.
  private volatile SortedSet<Long> removed;

  private MemberRegistry(Engine engine, List<Member> members, SortedSet<Long> removed) {
    this.engine = engine;
    this.members = members;
    this.removed = Collections.unmodifiableSortedSet(removed);
  }

  static MemberRegistry open(Engine engine) {
    final SortedSet<Long> removed = new TreeSet<>();
    engine.state(REMOVED_BUCKET).keySet().forEach(id -> removed.add(Ids.decode(id)));
    return new MemberRegistry(engine, read(engine.state(BUCKET).values()), removed);
  }

  private static List<Member> read(Collection<ByteString> values) {
    final List<Member> stored = new ArrayList<>();
    for (ByteString value : values) {
      try {
        stored.add(Member.parseFrom(value));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a member in the store cannot be read", e);
      }
    }
    return stored.stream().sorted(BY_ID).toList();
  }

  List<Member> members() {
    return members;
  }

  SortedSet<Long> removed() {
    return removed;
  }

  List<Member> founders() {
    return read(engine.state(FOUNDERS_BUCKET).values());
  }

  void bootstrap(List<Member> founders) {
    Invariant.check(members.isEmpty(), "the cluster already has members");
    for (Member founder : founders) {
      engine.putState(FOUNDERS_BUCKET, Ids.encode(founder.getID()), founder.toByteString());
      store(founder);
    }
  }

  /** Sets a member's name and client URLs. Refused with MEMBER_NOT_FOUND. */
  Member publish(Member told) {
    return change(
        told.getID(),
        member ->
            member.toBuilder()
                .setName(told.getName())
                .clearClientURLs()
                .addAllClientURLs(told.getClientURLsList())
                .build());
  }

  /** Like {@link #add(Member, int)}, with the default limit of one learner. */
  MemberAddResponse add(Member added) {
    return add(added, LEARNERS_MAX);
  }

  /**
   * Adds a member. Refused with MEMBER_NOT_FOUND if the id was removed before, MEMBER_EXIST,
   * PEER_URL_EXIST or TOO_MANY_LEARNERS.
   *
   * @param learnersMax maximum number of learners, including the new one
   */
  MemberAddResponse add(Member added, int learnersMax) {
    checkNotRemoved(added.getID());
    if (find(added.getID()) != null) {
      throw new RefusedException(EtcdError.MEMBER_EXIST);
    }
    checkUrls(added.getID(), added.getPeerURLsList());
    if (added.getIsLearner()
        && members.stream().filter(Member::getIsLearner).count() >= learnersMax) {
      throw new RefusedException(EtcdError.TOO_MANY_LEARNERS);
    }
    store(added);
    return MemberAddResponse.newBuilder().setMember(added).addAllMembers(members).build();
  }

  /** Promotes a learner to voter. Refused with MEMBER_NOT_FOUND or MEMBER_NOT_LEARNER. */
  MemberPromoteResponse promote(MemberPromoteRequest request) {
    checkNotRemoved(request.getID());
    if (!get(request.getID()).getIsLearner()) {
      throw new RefusedException(EtcdError.MEMBER_NOT_LEARNER);
    }
    change(request.getID(), member -> member.toBuilder().setIsLearner(false).build());
    return MemberPromoteResponse.newBuilder().addAllMembers(members).build();
  }

  /** Replaces a member's peer URLs. Refused with MEMBER_NOT_FOUND or PEER_URL_EXIST. */
  MemberUpdateResponse update(MemberUpdateRequest request) {
    checkNotRemoved(request.getID());
    get(request.getID());
    checkUrls(request.getID(), request.getPeerURLsList());
    change(
        request.getID(),
        member ->
            member.toBuilder().clearPeerURLs().addAllPeerURLs(request.getPeerURLsList()).build());
    return MemberUpdateResponse.newBuilder().addAllMembers(members).build();
  }

  /**
   * Removes a member permanently. Refused with MEMBER_NOT_FOUND, or with MEMBER_NOT_ENOUGH_STARTED
   * if no other voter would be left.
   */
  MemberRemoveResponse remove(MemberRemoveRequest request) {
    final long id = request.getID();
    checkNotRemoved(id);
    get(id);
    if (members.stream().noneMatch(member -> !member.getIsLearner() && member.getID() != id)) {
      throw new RefusedException(EtcdError.MEMBER_NOT_ENOUGH_STARTED);
    }
    engine.removeState(BUCKET, Ids.encode(id));
    engine.putState(REMOVED_BUCKET, Ids.encode(id), Ids.encode(id));
    final SortedSet<Long> nextRemoved = new TreeSet<>(removed);
    nextRemoved.add(id);
    removed = Collections.unmodifiableSortedSet(nextRemoved);
    members = members.stream().filter(member -> member.getID() != id).toList();
    return MemberRemoveResponse.newBuilder().addAllMembers(members).build();
  }

  /** Makes a member the only one and a voter, even if it was removed or is not listed yet. */
  void keepOnly(Member survivor) {
    final long id = survivor.getID();
    final SortedSet<Long> others = new TreeSet<>(removed);
    others.remove(id);
    removed = Collections.unmodifiableSortedSet(others);
    engine.removeState(REMOVED_BUCKET, Ids.encode(id));
    store(survivor);
    for (Member other : members) {
      if (other.getID() != id) {
        remove(MemberRemoveRequest.newBuilder().setID(other.getID()).build());
      }
    }
  }

  private void checkNotRemoved(long id) {
    if (removed.contains(id)) {
      throw new RefusedException(EtcdError.MEMBER_NOT_FOUND);
    }
  }

  private void checkUrls(long owner, List<String> peerUrls) {
    final Set<String> wanted = new HashSet<>(peerUrls); // A request can contain thousands of URLs.
    for (Member other : members) {
      if (other.getID() != owner && !Collections.disjoint(other.getPeerURLsList(), wanted)) {
        throw new RefusedException(EtcdError.PEER_URL_EXIST);
      }
    }
  }

  private Member change(long id, UnaryOperator<Member> change) {
    final Member changed = change.apply(get(id));
    store(changed);
    return changed;
  }

  private Member get(long id) {
    final Member member = find(id);
    if (member == null) {
      throw new RefusedException(EtcdError.MEMBER_NOT_FOUND);
    }
    return member;
  }

  private @Nullable Member find(long id) {
    return members.stream().filter(member -> member.getID() == id).findFirst().orElse(null);
  }

  /** Inserts a member or replaces the one with the same id. */
  private void store(Member stored) {
    engine.putState(BUCKET, Ids.encode(stored.getID()), stored.toByteString());
    final List<Member> next = new ArrayList<>(members);
    next.removeIf(member -> member.getID() == stored.getID());
    next.add(stored);
    next.sort(BY_ID);
    members = List.copyOf(next);
  }
}
