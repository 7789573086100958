package io.cornerstone.server.sim;

import io.cornerstone.protocol.EtcdError;
import io.cornerstone.server.refusal.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The clients of a run and the results that they have received. */
final class Workload {
  private static final int KV_CLIENTS = 5;
  private static final int LEASE_CLIENTS = 2;
  private static final int WATCH_CLIENTS = 3;
  private static final long ANSWER_NANOS_MAX = 5 * SimWorld.MILLI;

  private final SimWorld world;
  private final List<WatchClient> watchers = new ArrayList<>();
  private final LeaseBook leases;
  private long acknowledged;
  private long compactRequested;
  private long writes;
  private long reads;
  private boolean isOver;

  Workload(SimWorld world) {
    this.world = world;
    this.leases = new LeaseBook(world);
  }

  void start() {
    for (int i = 0; i < KV_CLIENTS; i++) {
      new KvClient(world, this, i).start();
    }
    for (int i = 0; i < LEASE_CLIENTS; i++) {
      new LeaseClient(world, this, leases).start();
    }
    for (int i = 0; i < WATCH_CLIENTS; i++) {
      final WatchClient client = new WatchClient(world, this);
      watchers.add(client);
      client.start();
    }
  }

  /** Clients start no new calls; watchers continue. */
  void stop() {
    isOver = true;
  }

  boolean isOver() {
    return isOver;
  }

  /** Checks that all watchers have received all events. */
  void checkWatchersAreCurrent() {
    watchers.forEach(WatchClient::checkCurrent);
  }

  LeaseBook leases() {
    return leases;
  }

  List<WatchClient> watchers() {
    return watchers;
  }

  /** The highest revision returned to any client by a write or a linearizable read. */
  long acknowledged() {
    return acknowledged;
  }

  long writes() {
    return writes;
  }

  long reads() {
    return reads;
  }

  /** The highest revision that any client has asked to compact. */
  long compactRequested() {
    return compactRequested;
  }

  void compactRequested(long revision) {
    compactRequested = Math.max(compactRequested, revision);
  }

  void wrote(long revision) {
    writes++;
    acknowledged = Math.max(acknowledged, revision);
  }

  void read(long revision) {
    reads++;
    acknowledged = Math.max(acknowledged, revision);
  }

  /**
   * Checks that a write or linearizable read is not older than {@code before}, which was
   * acknowledged before it began.
   */
  void checkFresh(String what, long revision, long before) {
    world.check(
        revision >= before,
        "%s at revision %d, but %d was acknowledged before",
        what,
        revision,
        before);
  }

  /** Receives the result of a call: a value or an error. */
  interface Answer<T> {
    void accept(@Nullable T value, @Nullable EtcdError error);
  }

  /**
   * Passes a result to its client after a short delay. Fails the run if the failure is not an etcd
   * error.
   */
  <T> void answer(CompletableFuture<T> call, Answer<T> client) {
    call.whenComplete((value, failure) ->
        world
            .events()
            .after(
                world.random().nextLong(ANSWER_NANOS_MAX),
                () -> client.accept(value, failure == null ? null : error(failure))));
  }

  private EtcdError error(Throwable failure) {
    final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RefusedException refused) {
      return refused.error();
    }
    throw world.failure("a client received an error that etcd does not have", cause);
  }
}
