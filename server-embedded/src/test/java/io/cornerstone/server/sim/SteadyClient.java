package io.cornerstone.server.sim;

import static io.cornerstone.server.sim.SimWorld.MILLI;
import static io.cornerstone.server.sim.SimWorld.SECOND;

import io.cornerstone.protocol.wire.LeaseGrantRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A client of one member that keeps a session with the default TTL, and measures its longest call.
 * Like the real client, it repeats a call that fails, and a renewal without an answer after a third
 * of the TTL.
 */
final class SteadyClient {
  private static final long TTL_SECONDS = 10;
  private static final long TTL_NANOS = TTL_SECONDS * SECOND;
  private static final long PAUSE_NANOS = 200 * MILLI;

  private final SimWorld world;
  private final SimMember member;
  private final long leaseId;
  private long validUntil;
  private boolean wasLeaseGone;
  private long longestNanos;
  private long callSince = -1; // The start of the running write or read; -1 if there is none.
  private long values;
  private boolean isOver;

  private SteadyClient(SimWorld world, SimMember member) {
    this.world = world;
    this.member = member;
    this.leaseId = 1 + world.random().nextLong(Long.MAX_VALUE - 1);
  }

  /** Returns a client that has a session and only renews it. */
  static SteadyClient of(Scenario story, SimMember member) {
    final SteadyClient client = new SteadyClient(story.world(), member);
    final LeaseGrantRequest grant =
        LeaseGrantRequest.newBuilder().setID(client.leaseId).setTTL(TTL_SECONDS).build();
    final long sent = client.now();
    story.await(client.running().propose(CommandKind.LEASE_GRANT, grant, Identity.NONE));
    client.renewed(sent);
    return client;
  }

  /** Begins to write and read in turn. */
  SteadyClient working() {
    insist(this::put, () -> insist(this::get, this::working));
    return this;
  }

  void stop() {
    isOver = true;
  }

  boolean hasSession() {
    return !wasLeaseGone && now() < validUntil;
  }

  /** The longest write or read with all its attempts, including the one that is running. */
  long longestCallNanos() {
    return Math.max(longestNanos, callSince < 0 ? 0 : now() - callSince);
  }

  String name() {
    return member.name();
  }

  private void renewed(long sent) {
    validUntil = sent + TTL_NANOS;
    world.events().at(sent + TTL_NANOS / 3, this::renew);
  }

  private void renew() {
    if (isOver || !hasSession()) {
      return;
    }
    final long sent = now();
    final CompletableFuture<Long> renewal = running().renewLease(leaseId);
    world.events().after(TTL_NANOS / 3, () -> renewal.cancel(false));
    var _ =
        renewal.whenComplete((ttl, failure) -> {
          if (failure != null) {
            world.events().after(MILLI, this::renew);
          } else if (ttl > 0 && hasSession()) {
            renewed(sent);
          } else {
            wasLeaseGone = true;
          }
        });
  }

  private void insist(Supplier<CompletableFuture<?>> call, Runnable next) {
    if (isOver) {
      return;
    }
    callSince = callSince < 0 ? now() : callSince;
    var _ =
        call.get()
            .whenComplete((answer, failure) -> {
              if (failure == null) {
                longestNanos = longestCallNanos();
                callSince = -1;
              }
              world.events().after(PAUSE_NANOS, failure == null ? next : () -> insist(call, next));
            });
  }

  private CompletableFuture<?> put() {
    final PutRequest put =
        PutRequest.newBuilder()
            .setKey(KvClient.bytes("steady"))
            .setValue(KvClient.bytes(leaseId + "-" + values++))
            .build();
    return running().propose(CommandKind.PUT, put, Identity.NONE);
  }

  private CompletableFuture<?> get() {
    return running().range(KvClient.rangeOf("steady"), Identity.NONE);
  }

  private RunningMember running() {
    return Objects.requireNonNull(member.life()).member();
  }

  private long now() {
    return world.events().now();
  }
}
