package io.cornerstone.server.boot;

import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.server.ServerConfig;
import io.cornerstone.server.env.ClientMemory;
import io.cornerstone.server.env.ServerLog;
import io.cornerstone.server.member.RunningMember;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Prepares the orderly stop of a member. Clients do not repeat a write of unknown outcome, so each
 * open call should be answered, or refused before it has an effect.
 */
final class Drain {
  private static final ServerLog log = ServerLog.of(Drain.class);
  private static final Duration HAND_OVER_MAX = Duration.ofSeconds(7);
  private static final Duration ROUND_TRIP_MAX = Duration.ofMillis(500);
  private static final Duration SERVING_MAX = Duration.ofSeconds(2);
  private static final Duration LAST_ANSWERS_MAX = Duration.ofSeconds(1);

  private Drain() {}

  /** Blocks until the member may close. */
  static void run(ServerConfig config, RunningMember member, ClientPorts ports) {
    // A transfer is faster than an election after a timeout. Its first attempt may fail.
    final Duration two = config.raft().electionTimeout().multipliedBy(2);
    if (!await(member.handOver(), two.compareTo(HAND_OVER_MAX) < 0 ? two : HAND_OVER_MAX)) {
      log.warnUnlessManaged("leadership not handed over: name={}", config.name());
    }
    ports.leave();
    await(ports.lastCallsArrived(), ROUND_TRIP_MAX); // A paused client does not answer.
    final ClientMemory clients = member.limits().memory().clients();
    final CompletableFuture<Void> idle = member.idle();
    final boolean isDrained = await(idle, SERVING_MAX);
    clients.refuseLargeRequests();
    if (!isDrained && !await(idle, LAST_ANSWERS_MAX)) {
      log.warn("calls are not answered as the member stops: name={}", config.name());
    }
  }

  private static boolean await(CompletableFuture<?> step, Duration timeout) {
    try {
      Waiting.get(step, timeout.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
