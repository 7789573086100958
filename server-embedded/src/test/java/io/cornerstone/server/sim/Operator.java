package io.cornerstone.server.sim;

import io.cornerstone.protocol.wire.Member;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.membership.MembershipApi;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Changes the membership between one and five members during all faults: one call after another, at
 * any member. Added members are started and join.
 */
final class Operator {
  /** The types of changes. */
  enum Change {
    ADD_VOTER,
    ADD_LEARNER,
    PROMOTE,
    REMOVE,
    REPLACE,
    UPDATE,
    MOVE_LEADER
  }

  static final int MEMBERS_MAX = 5;
  private static final long PAUSE_NANOS_MAX = 3 * SimWorld.SECOND;
  private static final long JOIN_NANOS_MAX = SimWorld.SECOND;

  private final SimWorld world;
  private final Workload workload;
  private final RandomGenerator random;
  private final Map<Change, Long> counts = new EnumMap<>(Change.class);
  private int urls;
  private boolean isOver;

  Operator(SimWorld world, Workload workload) {
    this.world = world;
    this.workload = workload;
    this.random = world.random();
  }

  void start() {
    next();
    startJoiners();
  }

  /** Like {@link #start}, but first replaces this member, once its peers have refused it. */
  void startByReplacing(SimMember lost) {
    removeWhenRefused(
        lost,
        world.oracles().members().stream()
            .filter(one -> one.getID() == lost.id())
            .findFirst()
            .orElseThrow()
            .getPeerURLsList());
    startJoiners();
  }

  /** Goes on after {@link #stop}, since the cluster is not whole before. */
  private void removeWhenRefused(SimMember lost, List<String> peerUrls) {
    final boolean isRemoved = world.oracles().isRemoved(lost.id());
    final SimMember at = world.anyRunning();
    if (at != null && lost.isRefused()) {
      final MembershipApi changes = Objects.requireNonNull(at.life()).member().membership();
      if (isRemoved) {
        if (!isOver) {
          add(changes, Change.REPLACE, peerUrls);
        }
        return;
      }
      world.trace("removal of %s at %s", lost.name(), at.name());
      var _ = changes.remove(lost.id(), Identity.NONE);
    }
    world.events().after(random.nextLong(JOIN_NANOS_MAX), () -> removeWhenRefused(lost, peerUrls));
  }

  /** Stops further changes. Members that were already added still start and join. */
  void stop() {
    isOver = true;
  }

  /** The number of acknowledged changes of each type. */
  Map<Change, Long> counts() {
    return counts;
  }

  private void next() {
    world.events().after(random.nextLong(PAUSE_NANOS_MAX), this::step);
  }

  private void step() {
    if (isOver) {
      return;
    }
    final SimMember at = world.anyRunning();
    final List<Member> members = world.oracles().members();
    if (at == null || members.isEmpty()) {
      next();
      return;
    }
    final Member member = members.get(random.nextInt(members.size()));
    final Change change = Change.values()[random.nextInt(Change.values().length)];
    final MembershipApi changes = Objects.requireNonNull(at.life()).member().membership();
    world.trace("%s at %s, of %x", change, at.name(), member.getID());
    switch (change) {
      case ADD_VOTER, ADD_LEARNER -> {
        if (members.size() < MEMBERS_MAX) {
          add(changes, change, List.of("http://new" + urls++ + ":1"));
        } else {
          next();
        }
      }
      case PROMOTE -> promote(changes, learnerOr(member, members).getID());
      case REMOVE -> remove(changes, change, member, this::next);
      case REPLACE ->
          remove(changes, change, member, () -> add(changes, change, member.getPeerURLsList()));
      case UPDATE -> update(changes, member);
      case MOVE_LEADER -> {
        final CompletableFuture<Void> moved =
            Objects.requireNonNull(at.life()).member().moveLeader(member.getID());
        acknowledge(change, moved, done -> next());
      }
    }
  }

  private static Member learnerOr(Member other, List<Member> members) {
    return members.stream().filter(Member::getIsLearner).findFirst().orElse(other);
  }

  private void add(MembershipApi changes, Change change, List<String> peerUrls) {
    acknowledge(
        change,
        changes.add(peerUrls, change != Change.ADD_VOTER, Identity.NONE),
        response -> {
          final long id = response.getMember().getID();
          world.check(
              world.oracles().wasAdded(id), "%x was added, but no member has applied it", id);
          next();
        });
  }

  private void promote(MembershipApi changes, long id) {
    acknowledge(
        Change.PROMOTE,
        changes.promote(id, Identity.NONE),
        response -> {
          world.check(
              world.oracles().members().stream()
                  .noneMatch(member -> member.getID() == id && member.getIsLearner()),
              "%x was promoted, but is a learner",
              id);
          next();
        });
  }

  private void remove(MembershipApi changes, Change change, Member member, Runnable then) {
    acknowledge(
        change,
        changes.remove(member.getID(), Identity.NONE),
        response -> {
          world.check(
              world.oracles().isRemoved(member.getID()),
              "%x was removed, but is still a member",
              member.getID());
          then.run();
        });
  }

  /**
   * Adds a peer URL to a member that has joined. A joining member is identified by its original
   * URLs.
   */
  private void update(MembershipApi changes, Member member) {
    if (member.getName().isEmpty()) {
      next();
      return;
    }
    acknowledge(
        Change.UPDATE,
        changes.update(
            member.getID(),
            List.of(member.getPeerURLs(0), "http://moved" + urls++ + ":1"),
            Identity.NONE),
        response -> next());
  }

  /**
   * Counts an acknowledged change and continues. A change that was refused may still take effect
   * later.
   */
  private <T> void acknowledge(Change change, CompletableFuture<T> call, Consumer<T> then) {
    workload.answer(
        call,
        (response, error) -> {
          if (error == null) {
            counts.merge(change, 1L, Long::sum);
            then.accept(response);
          } else {
            world.trace("%s refused: %s", change, error);
            next();
          }
        });
  }

  /**
   * Periodically asks a member for the member list and starts the members that have no process. The
   * list can be outdated, so a started member may already be removed.
   */
  private void startJoiners() {
    world.events().after(random.nextLong(JOIN_NANOS_MAX), this::startJoiners);
    final SimMember at = world.anyRunning();
    if (at != null) {
      world
          .network()
          .introduce(at.id())
          .thenAccept(cluster -> world.events().after(0, () -> world.startAdded(cluster)));
    }
  }
}
