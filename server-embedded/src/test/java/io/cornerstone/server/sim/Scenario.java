package io.cornerstone.server.sim;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.wire.CompactionRequest;
import io.cornerstone.protocol.wire.DeleteRangeRequest;
import io.cornerstone.protocol.wire.PutRequest;
import io.cornerstone.protocol.wire.TxnRequest;
import io.cornerstone.server.apply.CommandKind;
import io.cornerstone.server.apply.Outcome;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.server.mvcc.RangeResult;
import io.cornerstone.server.raft.Role;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A cluster for tests that script each step, under the supervision of the oracles. */
final class Scenario {
  private static final long PATIENCE_NANOS = 30 * SimWorld.SECOND;

  private final SimWorld world;
  private long values;

  /** Starts all members and waits for a leader. */
  Scenario(long seed, int size) {
    this(new SimWorld(seed, size));
    world.members().forEach(SimMember::start);
    awaitLeader();
  }

  private Scenario(SimWorld world) {
    this.world = world;
  }

  /** As the constructor, for a test of an exact count or time. */
  static Scenario withoutRareDelays(long seed, int size) {
    final Scenario story = new Scenario(new SimWorld(seed, size));
    story.world.events().endRareDelays();
    story.world.members().forEach(SimMember::start);
    story.awaitLeader();
    return story;
  }

  /** Creates a scenario in which no member has started yet. */
  static Scenario in(SimWorld world) {
    return new Scenario(world);
  }

  SimWorld world() {
    return world;
  }

  SimMember member(int number) {
    return world.members().get(number);
  }

  RunningMember running(SimMember member) {
    return life(member).member();
  }

  SimMember.Life life(SimMember member) {
    return Objects.requireNonNull(member.life(), member.name());
  }

  void awaitLeader() {
    await("a leader", () -> world.members().stream().anyMatch(this::leads));
  }

  SimMember leader() {
    awaitLeader();
    return world.members().stream().filter(this::leads).findFirst().orElseThrow();
  }

  SimMember follower() {
    awaitLeader();
    return world.members().stream().filter(member -> !leads(member)).findFirst().orElseThrow();
  }

  private boolean leads(SimMember member) {
    final SimMember.Life life = member.life();
    return life != null && life.probe().status().role() == Role.LEADER;
  }

  /** Advances time until the condition holds; fails after 30 s. */
  void await(String what, BooleanSupplier condition) {
    final long end = world.events().now() + PATIENCE_NANOS;
    while (!condition.getAsBoolean()) {
      world.check(world.events().now() < end, "%s: not within 30 s", what);
      world.run(SimWorld.MILLI);
    }
  }

  <T> T await(CompletableFuture<T> call) {
    await("an answer", call::isDone);
    return call.join();
  }

  /** Repeats a call until it succeeds. */
  <T> void insist(String what, Supplier<CompletableFuture<T>> call) {
    final Deque<CompletableFuture<T>> attempts = new ArrayDeque<>(List.of(call.get()));
    await(
        what,
        () -> {
          if (attempts.element().isCompletedExceptionally()) {
            attempts.push(call.get());
          }
          return attempts.element().isDone() && !attempts.element().isCompletedExceptionally();
        });
  }

  /** Adds a learner, starts it and waits until it is ready. */
  SimMember join(String url) {
    final int number = world.members().size();
    insist("add", () -> running(leader()).membership().add(List.of(url), true, Identity.NONE));
    world.startAdded(await(world.network().introduce(leader().id())));
    final SimMember joined = member(number);
    await("the learner is ready", () -> running(joined).ready().isDone());
    return joined;
  }

  /** Waits for a call to be refused and returns the error. */
  EtcdError refusal(CompletableFuture<?> call) {
    await("an answer", call::isDone);
    return refusalOf(call);
  }

  /** Returns the error of a completed call. */
  static EtcdError refusalOf(CompletableFuture<?> ended) {
    try {
      throw new AssertionError("not refused: " + ended.join());
    } catch (CompletionException e) {
      return ((RefusedException) Objects.requireNonNull(e.getCause())).error();
    }
  }

  CompletableFuture<Outcome> beginPut(SimMember at, String key, long lease) {
    final PutRequest request =
        PutRequest.newBuilder()
            .setKey(KvClient.bytes(key))
            .setValue(KvClient.bytes("v" + values++))
            .setLease(lease)
            .build();
    return running(at).propose(CommandKind.PUT, request, Identity.NONE);
  }

  CompletableFuture<Outcome> beginPutOf(SimMember at, String key, ByteString value) {
    return running(at)
        .propose(
            CommandKind.PUT,
            PutRequest.newBuilder().setKey(KvClient.bytes(key)).setValue(value).build(),
            Identity.NONE);
  }

  /** Writes a key and returns the revision. */
  long put(SimMember at, String key) {
    return await(beginPut(at, key, 0)).revision();
  }

  void puts(SimMember at, String key, int count) {
    for (int i = 0; i < count; i++) {
      put(at, key + i % 5);
    }
  }

  long delete(SimMember at, String key) {
    return await(
            running(at)
                .propose(
                    CommandKind.DELETE_RANGE,
                    DeleteRangeRequest.newBuilder().setKey(KvClient.bytes(key)).build(),
                    Identity.NONE))
        .revision();
  }

  CompletableFuture<Outcome> beginCompact(SimMember at, long revision) {
    return running(at)
        .propose(
            CommandKind.COMPACT,
            CompactionRequest.newBuilder().setRevision(revision).build(),
            Identity.NONE);
  }

  void compact(SimMember at, long revision) {
    await(beginCompact(at, revision));
  }

  CompletableFuture<Outcome> txn(SimMember at, TxnRequest request) {
    return running(at).propose(CommandKind.TXN, request, Identity.NONE);
  }

  CompletableFuture<RangeResult> get(SimMember at, String key) {
    return running(at).range(KvClient.rangeOf(key), Identity.NONE);
  }

  /** Cuts all connections of a member in both directions. */
  void isolate(SimMember member) {
    for (SimMember other : world.members()) {
      if (other != member) {
        world.network().setCut(member.id(), other.id(), true);
        world.network().setCut(other.id(), member.id(), true);
      }
    }
  }

  /** Ends all faults and waits until all members have the same revision. */
  void healAndAgree() {
    world.heal();
    await(
        "one revision everywhere",
        () ->
            world.members().stream()
                .allMatch(member -> running(member).currentRevision() == world.ledger().last()));
  }
}
