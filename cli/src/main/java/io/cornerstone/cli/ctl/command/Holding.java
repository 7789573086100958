package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.protocol.EtcdError;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A lease that is kept alive while the command waits for, or holds, a lock or a leadership. */
final class Holding implements AutoCloseable {
  /** Timeout of calls that wait for a lock or a leadership. */
  static final Duration PATIENCE = Duration.ofDays(365);

  private static final long RETRY_MILLIS = 500;

  private final Context context;
  private final KeepAlive keepAlive;
  private final CompletableFuture<Void> stopRequest;

  private Holding(Context context, KeepAlive keepAlive) {
    this.context = context;
    this.keepAlive = keepAlive;
    this.stopRequest = context.console().stopRequest();
  }

  static Holding of(Context context, Duration ttl) {
    return new Holding(
        context, context.await(context.client().leases().grantAndKeepAlive(ttl, state -> {})));
  }

  LeaseId lease() {
    return keepAlive.id();
  }

  /**
   * Waits for a lock or a leadership. Sends the request again if a member is lost; since a lease
   * has a single place in the queue, it keeps that place. Ends the command if the lease is lost or
   * the command is stopped.
   */
  <T> T awaitTurn(Supplier<CompletableFuture<T>> request) {
    while (true) {
      CompletableFuture<T> turn = request.get();
      try {
        CompletableFuture.anyOf(turn, keepAlive.ended(), stopRequest).join();
        if (turn.isDone()) {
          return turn.join();
        }
        turn.cancel(true);
        throw stopRequest.isDone()
            ? new Failure(Failure.ERROR, EtcdError.CONTEXT_CANCELED.message())
            : expired();
      } catch (CompletionException e) {
        if (!mayPass(e) || keepAlive.state().isFinal()) {
          throw context.failure(e);
        }
        CompletableFuture<Void> pause = new CompletableFuture<>();
        pause.completeOnTimeout(null, RETRY_MILLIS, TimeUnit.MILLISECONDS).join();
      }
    }
  }

  private static boolean mayPass(CompletionException e) {
    if (!(e.getCause() instanceof EtcdException failure)) {
      return false;
    }
    return switch (failure.code()) {
      case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> true;
      default -> false;
    };
  }

  /** Waits until the command is stopped; a lost lease or a closed output ends it with an error. */
  void awaitStop() {
    CompletableFuture.anyOf(keepAlive.ended(), stopRequest, context.console().outputClosed())
        .join();
    if (!stopRequest.isDone()) {
      context.endIfOutputClosed();
      throw expired();
    }
  }

  /**
   * Runs an external command and returns its exit code. A lost lease terminates it, and ends this
   * command with an error.
   */
  int run(List<String> command, Map<String, String> variables) throws IOException {
    int exitCode = context.console().run(command, variables, keepAlive.ended());
    if (keepAlive.state().isFinal()) {
      throw expired();
    }
    return exitCode;
  }

  private static Failure expired() {
    return new Failure(Failure.ERROR, "session expired");
  }

  /** Revokes the lease, which releases everything that is attached to it. */
  @Override
  public void close() {
    keepAlive.close();
    try {
      context.client().leases().revoke(lease()).join();
    } catch (CompletionException e) {
      context.debug(e); // The lease expires by itself.
    }
  }
}
