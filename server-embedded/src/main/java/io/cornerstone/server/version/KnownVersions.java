package io.cornerstone.server.version;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What a member knows about versions, shared with its peer network. It is not stored: after a
 * restart, the version of a peer is unknown until that peer calls or answers. Thread-safe.
 */
public final class KnownVersions {
  private final Program program;
  private final AtomicInteger cluster = new AtomicInteger(Program.FIRST);
  private final Map<Long, Integer> peers = new ConcurrentHashMap<>();

  public KnownVersions(Program program) {
    this.program = program;
  }

  public Program program() {
    return program;
  }

  /** The highest cluster version that this member has applied, or that a peer has reported. */
  public int cluster() {
    return cluster.get();
  }

  /** Records a cluster version that is committed. */
  public void clusterHas(int version) {
    cluster.accumulateAndGet(version, Math::max);
  }

  /** The last known version of a peer's program. */
  public OptionalInt of(long member) {
    final Integer version = peers.get(member);
    return version == null ? OptionalInt.empty() : OptionalInt.of(version);
  }

  public void peerRuns(long member, int version) {
    peers.put(member, version);
  }

  public void forget(Set<Long> removed) {
    peers.keySet().removeAll(removed);
  }
}
