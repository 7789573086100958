package io.cornerstone.server.sim;

import io.cornerstone.server.instance.Host;
import io.cornerstone.server.member.MemberLimits;
import io.cornerstone.server.member.MemberOptions;
import io.cornerstone.server.member.RunningMember;
import io.cornerstone.testkit.simulation.internal.env.SimScheduler;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** The member of a {@link SimInstance}. */
record SimHosted(
    RunningMember member,
    SimScheduler threads,
    CompletableFuture<Void> stopped,
    AtomicBoolean hasEnded)
    implements Host.Hosted {
  static MemberOptions options(String name, String url) {
    return new MemberOptions(
        name,
        List.of(url + "0"),
        Duration.ofMillis(100),
        Duration.ofSeconds(1),
        60,
        10,
        MemberLimits.DEFAULT);
  }

  @Override
  public boolean isServing() {
    return member.ready().isDone();
  }

  @Override
  public void close() {
    if (!hasEnded.getAndSet(true)) {
      member.close();
      threads.close();
    }
  }

  @Override
  public void kill() {
    if (!hasEnded.getAndSet(true)) {
      member.kill();
      threads.close();
    }
  }

  void fail(Throwable cause) {
    kill();
    stopped.completeExceptionally(cause);
  }
}
