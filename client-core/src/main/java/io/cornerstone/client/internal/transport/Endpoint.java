package io.cornerstone.client.internal.transport;

import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.tls.OwnCertificate;
import io.cornerstone.protocol.StatusCode;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The address of a member or of a balancer, with its current connection and its health.
 *
 * <p>A failed endpoint is avoided until it has answered a request. After a pause, which doubles
 * with each consecutive failure, the client sends a probe, so that no user request has to find out
 * whether the member works again. Thread-safe: health is a hint, so a lost update does no harm.
 */
public final class Endpoint {
  private static final long WAKE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final int FAILURES_COUNTED_MAX = 30;

  private final Address address;
  private final boolean isInstance;
  private final Dialer dialer;
  private final OwnCertificate ownCertificate;
  private final AtomicBoolean hasWorked;
  private final ClientClock clock;
  private final OutageLog outages;
  private final AtomicLong lastWake = new AtomicLong();
  private final AtomicReference<@Nullable Trouble> trouble = new AtomicReference<>();
  private volatile @Nullable String lastFailure;
  private volatile boolean wasCalled;
  private volatile boolean isRetired;
  private volatile Connection connection;
  volatile @Nullable Redial redial; // In progress. Set with the pool's lock held.

  /** The current channel, a candidate, and earlier ones that may still have calls. */
  private final List<ManagedChannel> channels = new CopyOnWriteArrayList<>();

  private final Map<CallKind, CallWindow> windows = new ConcurrentHashMap<>();

  /**
   * The consecutive failures since the last success.
   *
   * @param since when the earliest of the failed calls began
   * @param retryAt when the pause after the last failure ends
   * @param askAt when the next probe may be sent
   * @param cause the last failure that was no timeout; null if there is none
   */
  private record Trouble(
      int failures, long since, long retryAt, long askAt, String last, @Nullable String cause) {
    Trouble withAskAt(long next) {
      return new Trouble(failures, since, retryAt, next, last, cause);
    }

    String text() {
      return cause == null || cause.equals(last) ? last : last + "; before that: " + cause;
    }
  }

  Endpoint(
      Address address,
      boolean isInstance,
      Dialer dialer,
      OwnCertificate ownCertificate,
      AtomicBoolean hasWorked,
      ClientClock clock) {
    this.address = address;
    this.isInstance = isInstance;
    this.dialer = dialer;
    this.ownCertificate = ownCertificate;
    this.hasWorked = hasWorked;
    this.clock = clock;
    this.outages = new OutageLog(address);
    this.connection = dial(null);
  }

  Connection dial(@Nullable SocketAddress failed) {
    ManagedChannel channel = dialer.dial(failed);
    channels.removeIf(ManagedChannel::isTerminated);
    channels.add(channel);
    return new Connection(this, channel, clock);
  }

  /** Returns whether the winner has replaced the connection. Runs on the client loop. */
  boolean endRedial(Connection winner) {
    boolean replaces = winner != connection && !isRetired;
    if (replaces) {
      connection = winner;
    }
    redial = null;
    return replaces;
  }

  Address address() {
    return address;
  }

  /** Whether this is the peer port of an instance, which serves clients while its member runs. */
  boolean isInstance() {
    return isInstance;
  }

  OwnCertificate ownCertificate() {
    return ownCertificate;
  }

  ManagedChannel channel() {
    return connection.channel();
  }

  CallWindow window(CallKind kind) {
    CallWindow known = windows.get(kind); // Unlike the call below, this never takes a lock.
    return known != null ? known : windows.computeIfAbsent(kind, _ -> new CallWindow());
  }

  /** The connection for new calls. */
  Connection connection() {
    return connection;
  }

  void called() {
    if (!wasCalled) {
      wasCalled = true;
    }
  }

  boolean wasCalled() {
    return wasCalled;
  }

  /** Records that a server has completed the handshakes of a connection. */
  void worked() {
    if (!hasWorked.get()) {
      hasWorked.set(true);
    }
  }

  /** Whether a connection has ever worked, which proves that the scheme and the port are right. */
  boolean hasWorked() {
    return hasWorked.get();
  }

  boolean isRetired() {
    return isRetired;
  }

  boolean isConnected() {
    return channel().getState(false) == ConnectivityState.READY;
  }

  /**
   * Ends the channel's own reconnect pause, which can grow to two minutes and would delay the
   * return of a recovered member, and resolves the host again. Called before each attempt.
   */
  void wake(long now) {
    if (channel().getState(false) != ConnectivityState.TRANSIENT_FAILURE) {
      return;
    }
    long last = lastWake.get();
    if (now - last > WAKE_INTERVAL_NANOS && lastWake.compareAndSet(last, now)) {
      channel().resetConnectBackoff();
    }
  }

  /**
   * Resolves the host again although there is a connection: a host that has disappeared closes
   * none. The channel connects anew only if the name no longer has the address in use.
   */
  void resolveIfConnected() {
    if (isConnected()) {
      channel().resetConnectBackoff();
    }
  }

  /** Whether calls use it only if there is no healthy endpoint. */
  boolean isAvoided() {
    return trouble.get() != null;
  }

  /** When it may be tried again; now if it is healthy. */
  long retryAt(long now) {
    Trouble current = trouble.get();
    return current == null ? now : current.retryAt;
  }

  /** Whether the caller must send a probe. Returns true to one caller per probe interval. */
  boolean claimProbe(long now, long probeNanos) {
    Trouble current = trouble.get();
    return current != null
        && current.askAt - now <= 0
        && trouble.compareAndSet(current, current.withAskAt(now + probeNanos));
  }

  void succeeded() {
    if (trouble.get() != null) {
      trouble.set(null);
    }
    outages.succeeded();
  }

  /** Logs a failure if it is the start of an outage; see {@link OutageLog#failed}. */
  void log(long now, Failure failure, boolean isOutage) {
    if (!isRetired) {
      outages.failed(now, failure, isOutage);
    }
  }

  /** The number of consecutive failures, including a new one. */
  int countFailure() {
    Trouble current = trouble.get();
    return current == null ? 1 : Math.min(current.failures + 1, FAILURES_COUNTED_MAX);
  }

  /**
   * Records the failure of a call, and returns since when the endpoint fails. A timeout names no
   * cause, so the one before it is kept.
   */
  long avoid(int failures, long startedAt, long until, Failure failure) {
    Trouble before = trouble.get();
    long since = before != null && before.since - startedAt < 0 ? before.since : startedAt;
    String known = before == null ? null : before.cause;
    String cause = failure.code() == StatusCode.DEADLINE_EXCEEDED ? known : failure.text();
    Trouble after = new Trouble(failures, since, until, until, failure.text(), cause);
    trouble.set(after);
    lastFailure = after.text();
    return since;
  }

  /** The address and the last failure, for error messages. */
  String describe() {
    Trouble current = trouble.get();
    return current == null ? address.toString() : address + ": " + current.text();
  }

  Diagnosis.Endpoint diagnose() {
    Trouble current = trouble.get();
    return new Diagnosis.Endpoint(
        address.toString(),
        isConnected(),
        isAvoided(),
        current == null ? 0 : current.failures,
        Optional.ofNullable(lastFailure));
  }

  /** Accepts no new calls. Calls in progress continue. Runs on the client loop. */
  void retire() {
    isRetired = true;
    connection.retire();
  }

  void shutdownNow() {
    isRetired = true;
    channels.forEach(ManagedChannel::shutdownNow);
  }

  boolean isTerminated() {
    return channels.stream().allMatch(ManagedChannel::isTerminated);
  }

  void awaitTermination(long nanos) throws InterruptedException {
    long until = clock.nanos() + nanos;
    for (ManagedChannel channel : channels) {
      channel.awaitTermination(until - clock.nanos(), TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public String toString() {
    return address.toString();
  }
}
