package io.cornerstone.client.internal.local;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The channel to whichever member runs in this JVM. It has no thread and no connection. */
public final class LocalChannel extends ManagedChannel {
  static final Status LOST = Status.UNAVAILABLE.withDescription("the local member has stopped");
  private static final Status SHUT_DOWN =
      Status.UNAVAILABLE.withDescription("Channel shutdownNow invoked");

  private final LocalMember member;
  private final Executor loop;
  private volatile boolean isShutdown;

  // Owned by the loop.
  private final Set<LocalCall<?, ?>> calls = new HashSet<>();
  private final Set<LocalPort> ports = new HashSet<>();

  /**
   * @param loop runs one task at a time, and drops none
   */
  public LocalChannel(LocalMember member, Executor loop) {
    this.member = member;
    this.loop = loop;
  }

  @Override
  public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
    return new LocalCall<>(this, loop, method, options);
  }

  /** Returns the port that accepts a new call; null if there is none. */
  @Nullable LocalPort openPort() {
    LocalPort port = isShutdown ? null : member.port();
    return LocalPort.isOpen(port) ? port : null;
  }

  /** Registers a call, or returns why it cannot begin. Runs on the loop. */
  @Nullable Status admit(LocalCall<?, ?> call, LocalPort port) {
    if (isShutdown) {
      return SHUT_DOWN;
    }
    if (ports.add(port)) {
      port.attach(this);
    }
    if (port.isClosed()) {
      portClosed(port);
      return LOST;
    }
    calls.add(call);
    return null;
  }

  /** Runs on the loop. */
  void ended(LocalCall<?, ?> call) {
    calls.remove(call);
  }

  void portClosed(LocalPort port) {
    loop.execute(
        () -> {
          ports.remove(port);
          port.detach(this);
          List.copyOf(calls).stream().filter(c -> c.isAt(port)).forEach(c -> c.abort(LOST));
        });
  }

  /** A member without a leader accepts calls, but is not ready: a write could only time out. */
  @Override
  public ConnectivityState getState(boolean requestConnection) {
    if (isShutdown) {
      return ConnectivityState.SHUTDOWN;
    }
    LocalPort port = openPort();
    if (port == null) {
      return ConnectivityState.TRANSIENT_FAILURE;
    }
    return port.hasLeader() ? ConnectivityState.READY : ConnectivityState.IDLE;
  }

  @Override
  public String authority() {
    return "local";
  }

  /** Like {@link #shutdownNow}: the local endpoint stays until its client closes. */
  @Override
  public ManagedChannel shutdown() {
    return shutdownNow();
  }

  @Override
  public ManagedChannel shutdownNow() {
    isShutdown = true;
    loop.execute(
        () -> {
          ports.forEach(port -> port.detach(this));
          ports.clear();
          List.copyOf(calls).forEach(call -> call.abort(SHUT_DOWN));
        });
    return this;
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  /** The loop ends the calls before it ends itself, so there is nothing to wait for. */
  @Override
  public boolean isTerminated() {
    return isShutdown;
  }

  @Override
  public boolean awaitTermination(long timeout, TimeUnit unit) {
    return isShutdown;
  }
}
