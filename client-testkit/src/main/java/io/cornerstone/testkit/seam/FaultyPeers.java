package io.cornerstone.testkit.seam;

import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimerThread;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.PeerHandler;
import io.cornerstone.server.peer.PeerHash;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.snapshot.SnapshotSource;
import io.cornerstone.testkit.wire.Lane;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The network of a member, with the faults of its lanes. It affects what the member sends; the
 * other members do the same.
 */
final class FaultyPeers implements PeerNetwork {
  /** The lanes between this member and another one. */
  record Pair(Lane there, Lane back) {
    boolean isClear() {
      return there.isClear() && back.isClear();
    }

    boolean isCut() {
      return there.isDown() || back.isDown();
    }
  }

  private final PeerNetwork network;
  private final LongFunction<Pair> lanes;
  private final Map<Long, Long> lastDue = new ConcurrentHashMap<>(); // By member; after a delay.
  private volatile @Nullable PeerHandler handler;

  /**
   * @param lanes finds the lanes by the id of the other member
   */
  FaultyPeers(PeerNetwork network, LongFunction<Pair> lanes) {
    this.network = network;
    this.lanes = lanes;
  }

  @Override
  public void start(PeerHandler handler) {
    this.handler = handler;
    network.start(handler);
  }

  @Override
  public void update(List<String> own, SortedMap<Long, List<URI>> others, Set<Long> removed) {
    network.update(own, others, removed);
  }

  @Override
  public void send(long to, List<Message> messages) {
    Pair pair = lanes.apply(to);
    if (pair.isClear() && lastDue.isEmpty()) {
      network.send(to, messages);
    } else if (pair.isCut()) {
      PeerHandler started = handler;
      if (started != null) {
        started.unreachable(to);
      }
    } else if (!pair.there().deliversNothing()) {
      sendLater(to, pair.there(), messages);
    }
  }

  /** Keeps the order of the messages, also when a delay ends. */
  private void sendLater(long to, Lane lane, List<Message> messages) {
    List<Message> left = messages.stream().filter(message -> !lane.losesNext()).toList();
    long now = System.nanoTime();
    long wanted = now + lane.delayNanos();
    long before = lastDue.getOrDefault(to, now);
    long due = wanted - before > 0 ? wanted : before;
    if (due - now <= 0) {
      lastDue.remove(to);
      network.send(to, left);
    } else {
      lastDue.put(to, due);
      later(due - now, () -> network.send(to, left));
    }
  }

  private static void later(long nanos, Runnable task) {
    TimerThread.schedule(Duration.ofNanos(nanos), task);
  }

  @Override
  public CompletableFuture<Void> sendSnapshot(long to, long term, SnapshotSource snapshot) {
    Pair pair = lanes.apply(to);
    if (pair.isCut() || pair.there().deliversNothing()) {
      snapshot.close();
      return ParkingFuture.failedFuture(new IOException("the connection is cut"));
    }
    return network.sendSnapshot(to, term, snapshot);
  }

  @Override
  public CompletableFuture<Long> renewLease(long leader, long leaseId, Duration timeout) {
    return call(leader, timeout, () -> network.renewLease(leader, leaseId, timeout));
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
      long leader, long leaseId, boolean keys, Duration timeout) {
    return call(leader, timeout, () -> network.timeToLive(leader, leaseId, keys, timeout));
  }

  @Override
  public CompletableFuture<PeerHash> hash(long member, long revision, Duration timeout) {
    return call(member, timeout, () -> network.hash(member, revision, timeout));
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(
      long leader, long memberId, Identity caller, Duration timeout) {
    return call(leader, timeout, () -> network.promote(leader, memberId, caller, timeout));
  }

  @Override
  public CompletableFuture<ClusterIntroduction> introduce(long member, Duration timeout) {
    return call(member, timeout, () -> network.introduce(member, timeout));
  }

  @Override
  public CompletableFuture<Integer> version(long member, int mark, Duration timeout) {
    return call(member, timeout, () -> network.version(member, mark, timeout));
  }

  @Override
  public CompletableFuture<Duration> pace(long member, Duration timeout) {
    return call(member, timeout, () -> network.pace(member, timeout));
  }

  @Override
  public void refuse(long member, List<Long> requestIds, Duration timeout) {
    Pair pair = lanes.apply(member);
    if (!pair.isCut()) {
      pass(pair.there(), () -> network.refuse(member, requestIds, timeout));
    }
  }

  private <T> CompletableFuture<T> call(
      long to, Duration timeout, Supplier<CompletableFuture<T>> call) {
    Pair pair = lanes.apply(to);
    if (pair.isClear()) {
      return call.get();
    }
    if (pair.isCut()) {
      return ParkingFuture.failedFuture(new IOException("the connection is cut"));
    }
    CompletableFuture<T> result = new ParkingFuture<>();
    TimerThread.orTimeout(result, timeout);
    pass(
        pair.there(),
        () ->
            call.get()
                .whenComplete((answer, failure) ->
                    pass(
                        pair.back(),
                        () -> {
                          if (failure == null) {
                            result.complete(answer);
                          } else {
                            result.completeExceptionally(failure);
                          }
                        })));
    return result;
  }

  private static void pass(Lane lane, Runnable delivery) {
    if (!lane.deliversNothing() && !lane.losesNext()) {
      later(lane.delayNanos(), delivery);
    }
  }

  @Override
  public boolean isConnected(long member) {
    return !lanes.apply(member).isCut() && network.isConnected(member);
  }

  @Override
  public void close() {
    network.close();
  }
}
