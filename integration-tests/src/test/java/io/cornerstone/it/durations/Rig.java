package io.cornerstone.it.durations;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.client.Client;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.recipes.Coordinator;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.testkit.simulation.SimulatedCluster;
import io.cornerstone.testkit.simulation.SimulatedMember;
import io.cornerstone.testkit.simulation.SimulatedProcess;
import io.cornerstone.testkit.simulation.World;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A simulated member and a process with a client. */
final class Rig {
  /** Longer than the default timeouts, and than the default TTL of a session. */
  static final Duration WHILE = Duration.ofSeconds(15);

  static final Duration YEARS = Duration.ofDays(70 * 365);
  static final String NAME = "name";

  final World world;
  final SimulatedMember member;
  final SimulatedProcess process;
  final Client client;

  interface Action {
    void run() throws Exception;
  }

  Rig(World world) {
    SimulatedCluster cluster = world.cluster(1);
    this.world = world;
    this.member = cluster.awaitLeader();
    this.process = world.process("app");
    this.client = process.connect(cluster);
    await(client.kv().put("key", "value"));
  }

  <T> T await(CompletableFuture<T> future) {
    return world.await(future);
  }

  Session newSession() {
    return await(Session.open(client, Duration.ofSeconds(10)));
  }

  Coordinator newCoordinator() {
    return Coordinator.of(client);
  }

  /** Runs an action that may block on another thread of the process. */
  void inBackground(Action action) {
    Environment.of(client)
        .startThread(
            "background",
            () -> {
              try {
                action.run();
              } catch (Exception e) {
                throw new AssertionError(e);
              }
            });
  }

  /** Blocks the calling thread for {@link #WHILE}. */
  void work() throws InterruptedException {
    boolean _ = Environment.of(client).await(new CompletableFuture<>(), WHILE.toNanos());
  }

  /** Asserts that a call waits until its obstacle is removed, and then returns normally. */
  void assertWaits(Action removal, Action call) throws Exception {
    AtomicBoolean isRemoved = new AtomicBoolean();
    inBackground(() -> {
      work();
      isRemoved.set(true);
      removal.run();
    });
    call.run();
    assertThat(isRemoved).as("the call has waited").isTrue();
  }

  void assertPending(CompletableFuture<?> future) {
    world.advance(WHILE);
    assertThat(future).isNotDone();
  }
}
