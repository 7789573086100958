package io.cornerstone.testkit.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.Client;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.internal.GrpcClient;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks members for their state, with a client of its own that is created for the first question.
 */
final class StatusProbe implements AutoCloseable {
  private final Supplier<ClientConfig> config;

  @GuardedBy("this")
  private @Nullable Client client;

  @GuardedBy("this")
  private boolean isClosed;

  StatusProbe(Supplier<ClientConfig> config) {
    this.config = config;
  }

  /** Asks all members at the same time. Takes the whole timeout if one does not answer. */
  List<MemberStatus> ask(List<TestMember> members, Duration timeout) {
    List<CompletableFuture<MemberStatus>> asked =
        members.stream().map(member -> ask(member, timeout)).toList();
    return asked.stream().map(Waiting::join).toList();
  }

  private CompletableFuture<MemberStatus> ask(TestMember member, Duration timeout) {
    if (!member.isRunning()) {
      return ParkingFuture.completedFuture(MemberStatus.missing(member, member.absence()));
    }
    return client()
        .maintenance()
        .withTimeout(timeout)
        .status(member.ownEndpoint())
        .handle((status, failure) ->
            failure == null
                ? MemberStatus.of(member, status)
                : MemberStatus.missing(member, "does not answer: " + failure.getMessage()));
  }

  /** Returns the client, which no fault of a link affects. */
  synchronized Client client() {
    if (isClosed) {
      throw new IllegalStateException("the cluster is closed");
    }
    Client current = client;
    if (current == null) {
      // A test may block the callbacks of its clients, or run them itself.
      current = GrpcClient.start(config.get().withCallbackExecutor(Runnable::run));
      client = current;
    }
    return current;
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    if (client != null) {
      client.close();
    }
  }
}
