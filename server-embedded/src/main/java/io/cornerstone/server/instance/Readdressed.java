package io.cornerstone.server.instance;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.PeerHandler;
import io.cornerstone.server.peer.PeerHash;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.snapshot.SnapshotSource;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A member's network that prefers the addresses at which the other members were heard to the
 * registered ones. A new address can be registered only by a quorum, which may need it to meet.
 * Thread-safe.
 */
final class Readdressed implements PeerNetwork {
  private final PeerNetwork network;
  private final List<String> ownUrls;
  private final Object lock = new Object();

  @GuardedBy("lock")
  private SortedMap<Long, List<URI>> registered;

  @GuardedBy("lock")
  private Set<Long> removed = Set.of();

  @GuardedBy("lock")
  private Map<Long, String> heard = Map.of();

  Readdressed(PeerIdentity self, PeerNetwork network, String ownUrl) {
    this.network = network;
    this.ownUrls = List.of(ownUrl);
    this.registered = self.peerUrls();
  }

  /** Sets where members were heard, by id. */
  void heard(Map<Long, String> urls) {
    synchronized (lock) {
      if (!urls.equals(heard)) {
        heard = urls;
        apply();
      }
    }
  }

  @Override
  public void update(List<String> own, SortedMap<Long, List<URI>> others, Set<Long> removedIds) {
    synchronized (lock) {
      registered = others;
      removed = removedIds;
      apply();
    }
  }

  @GuardedBy("lock")
  private void apply() {
    final SortedMap<Long, List<URI>> urls = new TreeMap<>(registered);
    for (Map.Entry<Long, String> entry : heard.entrySet()) {
      urls.replace(entry.getKey(), List.of(URI.create(entry.getValue())));
    }
    network.update(ownUrls, urls, removed);
  }

  @Override
  public void start(PeerHandler handler) {
    network.start(handler);
  }

  @Override
  public void send(long to, List<Message> messages) {
    network.send(to, messages);
  }

  @Override
  public CompletableFuture<Void> sendSnapshot(long to, long term, SnapshotSource snapshot) {
    return network.sendSnapshot(to, term, snapshot);
  }

  @Override
  public CompletableFuture<Long> renewLease(long leader, long leaseId, Duration timeout) {
    return network.renewLease(leader, leaseId, timeout);
  }

  @Override
  public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
      long leader, long leaseId, boolean keys, Duration timeout) {
    return network.timeToLive(leader, leaseId, keys, timeout);
  }

  @Override
  public CompletableFuture<PeerHash> hash(long member, long revision, Duration timeout) {
    return network.hash(member, revision, timeout);
  }

  @Override
  public CompletableFuture<MemberPromoteResponse> promote(
      long leader, long memberId, Identity caller, Duration timeout) {
    return network.promote(leader, memberId, caller, timeout);
  }

  @Override
  public CompletableFuture<ClusterIntroduction> introduce(long member, Duration timeout) {
    return network.introduce(member, timeout);
  }

  @Override
  public CompletableFuture<Integer> version(long member, int mark, Duration timeout) {
    return network.version(member, mark, timeout);
  }

  @Override
  public CompletableFuture<Duration> pace(long member, Duration timeout) {
    return network.pace(member, timeout);
  }

  @Override
  public void refuse(long member, List<Long> requestIds, Duration timeout) {
    network.refuse(member, requestIds, timeout);
  }

  @Override
  public boolean isConnected(long member) {
    return network.isConnected(member);
  }

  @Override
  public void close() {
    network.close();
  }
}
