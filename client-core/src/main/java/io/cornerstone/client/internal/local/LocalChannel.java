package io.cornerstone.client.internal.local;

import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.protocol.wire.KVGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The channel to whichever member runs in this JVM. It has no thread and no connection. */
public final class LocalChannel extends ManagedChannel {
  static final Status LOST = Status.UNAVAILABLE.withDescription("the local member has stopped");
  private static final String GET = KVGrpc.getRangeMethod().getFullMethodName();
  private static final Status SHUT_DOWN =
      Status.UNAVAILABLE.withDescription("Channel shutdownNow invoked");

  private final LocalMember member;
  private final Executor loop;
  private final boolean mayUseCaller;
  private volatile boolean isShutdown;

  // A call enters these before it checks for an end, and an end is set before it visits them.
  private final Set<LocalCall<?, ?>> calls = ConcurrentHashMap.newKeySet();
  private final Set<LocalPort> ports = ConcurrentHashMap.newKeySet();

  /**
   * @param loop runs one task at a time, and drops none
   * @param mayUseCaller whether a get may end on the caller's thread. With a callback executor that
   *     runs tasks directly, a chain of such gets would overflow the stack.
   */
  public LocalChannel(LocalMember member, Executor loop, boolean mayUseCaller) {
    this.member = member;
    this.loop = loop;
    this.mayUseCaller = mayUseCaller;
  }

  @Override
  public <Q, P> ClientCall<Q, P> newCall(MethodDescriptor<Q, P> method, CallOptions options) {
    boolean usesCaller = mayUseCaller && method.getFullMethodName().equals(GET);
    return new LocalCall<>(
        this, usesCaller ? new SerialTasks(new CallerFirst()) : loop, method, options);
  }

  /**
   * Lets a get begin on the caller's thread, where most gets also end. Its handler changes no
   * state, and leaves all that waits or takes long to the member's threads.
   */
  private final class CallerFirst implements Executor {
    private boolean hasBegun; // One run follows the other.

    @Override
    public void execute(Runnable run) {
      if (hasBegun) {
        loop.execute(run);
      } else {
        hasBegun = true;
        run.run();
      }
    }
  }

  /** Returns the port that accepts a new call; null if there is none. */
  @Nullable LocalPort openPort() {
    LocalPort port = isShutdown ? null : member.port();
    return LocalPort.isOpen(port) ? port : null;
  }

  /** Registers a call until it has {@link #ended}. Returns why it cannot begin, if so. */
  @Nullable Status admit(LocalCall<?, ?> call, LocalPort port) {
    calls.add(call);
    if (!ports.contains(port)) {
      port.attach(this);
      ports.add(port);
    }
    if (isShutdown || port.isClosed()) {
      leave(port);
      return isShutdown ? SHUT_DOWN : LOST;
    }
    return null;
  }

  void ended(LocalCall<?, ?> call) {
    calls.remove(call);
  }

  void portClosed(LocalPort port) {
    leave(port);
    calls.stream().filter(call -> call.isAt(port)).forEach(call -> call.abortLater(LOST));
  }

  private void leave(LocalPort port) {
    ports.remove(port);
    port.detach(this);
  }

  /** A member that is not ready accepts calls, but a write could only time out. */
  @Override
  public ConnectivityState getState(boolean requestConnection) {
    if (isShutdown) {
      return ConnectivityState.SHUTDOWN;
    }
    LocalPort port = openPort();
    if (port == null) {
      return ConnectivityState.TRANSIENT_FAILURE;
    }
    return port.isReady() ? ConnectivityState.READY : ConnectivityState.IDLE;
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
    ports.forEach(this::leave);
    calls.forEach(call -> call.abortLater(SHUT_DOWN));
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
