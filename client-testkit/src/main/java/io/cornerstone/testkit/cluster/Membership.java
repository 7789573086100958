package io.cornerstone.testkit.cluster;

import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.client.cluster.Member;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.testkit.wire.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Changes which members a cluster has, and which of them leads. Repeats what the cluster refuses
 * for the moment, for instance because it has just started.
 */
final class Membership {
  /** While the leader changes, etcd may lose a change without an answer. */
  private static final Duration ATTEMPT_MAX = Duration.ofSeconds(5);

  private static final Duration CHANGE_MAX = Duration.ofSeconds(60);
  private static final CompletableFuture<Boolean> DONE = ParkingFuture.completedFuture(true);

  private final TestCluster cluster;
  private final Lanes lanes;

  Membership(TestCluster cluster, Lanes lanes) {
    this.cluster = cluster;
    this.lanes = lanes;
  }

  /** Replaces a member whose data is lost. */
  void replace(TestMember member) {
    List<TestMember> members = cluster.members();
    if (members.size() == 1) {
      member.recover(); // A new cluster.
      cluster.protect();
      return;
    }
    leave(member); // Also ends it, if the test has restarted it without its data.
    join(member, members.indexOf(member));
  }

  /**
   * Adds a member without data to the cluster, starts it, and waits until it serves clients.
   *
   * @param index its place in the list of members
   */
  void join(TestMember member, int index) {
    until(
        "the cluster to accept " + member.name(),
        () ->
            registered(member)
                .thenCompose(found ->
                    found.isPresent()
                        ? DONE
                        : again(client().memberAdd(List.of(member.peerUrl())))));
    awaitApplied();
    cluster.change(members -> {
      if (!members.contains(member)) {
        members.add(Math.min(index, members.size()), member);
      }
    });
    Map<String, String> peerUrls = new TreeMap<>();
    cluster.members().forEach(each -> peerUrls.put(each.name(), each.peerUrl()));
    member.join(peerUrls);
    member.awaitReady();
  }

  /** Removes a member from the cluster, stops it, and deletes its data. */
  void leave(TestMember member) {
    remove(member);
    member.kill();
    member.deleteData();
    cluster.change(members -> members.remove(member));
    awaitApplied();
  }

  /**
   * A member that lags gives an old member list to a joining member, and in etcd 3.4 also to
   * clients.
   */
  private void awaitApplied() {
    cluster
        .leader()
        .ifPresent(
            leader -> cluster.awaitApplied(member -> ClusterTime.reaches(lanes, leader, member)));
  }

  private void remove(TestMember member) {
    until(
        "the cluster to remove " + member.name(),
        () ->
            registered(member)
                .thenCompose(found ->
                    found.isEmpty() ? DONE : again(client().memberRemove(found.get().id()))));
  }

  /**
   * Returns the new leader. After a failed transfer, as to an isolated member, it tries the next.
   */
  TestMember moveLeader(List<TestMember> candidates) {
    Maintenance maintenance = cluster.admin().maintenance().withTimeout(ATTEMPT_MAX);
    AtomicInteger failures = new AtomicInteger();
    Supplier<TestMember> chosen = () -> candidates.get(failures.get() % candidates.size());
    until(
        candidates.stream().map(TestMember::name).collect(Collectors.joining(" or ")) + " to lead",
        () ->
            cluster.leader().filter(leader -> leader == chosen.get()).isPresent()
                ? DONE
                : again(
                    maintenance
                        .status(chosen.get().ownEndpoint())
                        .thenCompose(s -> maintenance.moveLeader(s.header().memberId()))
                        .whenComplete(
                            (moved, failure) -> failures.addAndGet(failure == null ? 0 : 1))));
    return chosen.get();
  }

  /** The cluster must show the change before it counts. */
  private static CompletableFuture<Boolean> again(CompletableFuture<?> change) {
    return change.thenApply(done -> false);
  }

  /**
   * Repeats an attempt until it returns true. If the time is over, the exception has the reason of
   * the last refusal.
   */
  private void until(String what, Supplier<CompletableFuture<Boolean>> attempt) {
    AtomicReference<@Nullable Throwable> last = new AtomicReference<>();
    try {
      cluster.await(
          CHANGE_MAX,
          what,
          () ->
              Waiting.join(
                  attempt
                      .get()
                      .exceptionally(failure -> {
                        last.set(failure);
                        return false;
                      })));
    } catch (IllegalStateException e) {
      Throwable reason = last.get();
      if (reason != null) {
        e.addSuppressed(reason);
      }
      throw e;
    }
  }

  /** Returns the member as the cluster knows it; a member that has never started has no name. */
  private CompletableFuture<Optional<Member>> registered(TestMember member) {
    return client()
        .memberList()
        .thenApply(list ->
            list.members().stream()
                .filter(known -> known.peerUrls().contains(member.peerUrl()))
                .findFirst());
  }

  private Cluster client() {
    return cluster.admin().cluster().withTimeout(ATTEMPT_MAX);
  }
}
