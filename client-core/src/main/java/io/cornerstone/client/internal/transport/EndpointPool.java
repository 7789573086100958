package io.cornerstone.client.internal.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.env.ChannelWrapper;
import io.cornerstone.client.internal.env.ClientClock;
import io.cornerstone.client.internal.env.Network;
import io.cornerstone.client.internal.retry.Failure;
import io.cornerstone.client.internal.retry.FailureKind;
import io.cornerstone.client.internal.tls.OwnCertificate;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.protocol.StatusCode;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The endpoints of a client. Calls use the healthy ones in turn; if there is none, the one whose
 * pause ends first. So a call never fails only because all endpoints have failed before. A member
 * in this JVM gets all calls while it is healthy.
 *
 * <p>An address may stand for several members. So when no endpoint is healthy, one that fails tries
 * a new connection, as often as the {@link RedialLimit} allows.
 *
 * <p>Thread-safe. The lock protects changes; readers use an immutable list.
 */
final class EndpointPool {
  private static final long CLOSE_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

  /**
   * An endpoint is avoided for longer than a call pauses between attempts: the pause of the first
   * failure is that of the fourth attempt.
   */
  private static final int FAILURES_HEAD_START = 3;

  /** Receives changes of health, on any thread. */
  interface Listener {
    /** An avoided endpoint needs a probe. */
    void onDue(Endpoint endpoint);

    /** An endpoint has failed and is avoided from now on. */
    void onFailed();

    /** A connection needs a {@link Redial}. Called with the pool's lock held. */
    void onRedial(Connection old);
  }

  private final ClientConfig config;
  private final ClientClock clock;
  private final BackoffPolicy backoff;
  private final @Nullable Network network;
  private final Listener listener;
  private final RedialLimit redials;
  private final NameCacheHint nameCache = new NameCacheHint();
  private final AtomicInteger next = new AtomicInteger();
  private final Object lock = new Object();
  private volatile List<Endpoint> endpoints = List.of();
  private volatile ConfiguredEndpoints configured = ConfiguredEndpoints.NONE;
  private volatile Set<String> excluded = Set.of();
  private volatile Set<Endpoint> withheld = Set.of();
  private volatile ChannelWrapper wrapper = ChannelWrapper.NONE;
  private volatile @Nullable ManagedChannel local;
  private volatile Map<Address, ChannelCredentials> peerTls = Map.of();

  /** The pool that this one is a view of; see {@link #only}. */
  private volatile EndpointPool owner = this;

  /** False for the endpoint of a single call, which would log with each call. */
  private volatile boolean isLogged = true;

  /**
   * Endpoints that calls may still use although they are not in the list: removed ones, and those
   * of a single call.
   */
  @GuardedBy("lock")
  private final List<Endpoint> unlisted = new ArrayList<>();

  /** Created with the first channel over a socket. Set with the lock held. */
  private volatile @Nullable NetworkThreads threads;

  @GuardedBy("lock")
  private boolean closed;

  /**
   * Creates an empty pool.
   *
   * @param network replaces the sockets; null to use them
   */
  EndpointPool(
      ClientConfig config,
      ClientClock clock,
      BackoffPolicy backoff,
      @Nullable Network network,
      Listener listener) {
    this.config = config;
    this.clock = clock;
    this.backoff = backoff;
    this.network = network;
    this.listener = listener;
    this.redials = new RedialLimit(clock.nanos());
  }

  /** Sets the wrapper of the channels, before the first address is used. */
  void setWrapper(ChannelWrapper wrapper) {
    this.wrapper = wrapper;
  }

  /** Sets the endpoints of the configuration, before the first address is used. */
  void setConfigured(ConfiguredEndpoints configured) {
    this.configured = configured;
  }

  /** Sets the channel of {@link Address#LOCAL}, before that address is used. */
  void setLocal(ManagedChannel local) {
    this.local = local;
  }

  /** Sets the credentials for addresses that are peer ports. Call it before they are added. */
  void setPeerTls(Map<Address, ChannelCredentials> peerTls) {
    this.peerTls = peerTls;
  }

  /** A pool with this endpoint only. */
  EndpointPool only(Endpoint endpoint) {
    EndpointPool one = new EndpointPool(config, clock, backoff, network, listener);
    one.endpoints = List.of(endpoint);
    one.owner = this;
    one.isLogged = endpoints.contains(endpoint);
    return one;
  }

  /**
   * Replaces the addresses. Endpoints that stay keep their channel and health. Calls in progress at
   * a removed endpoint continue.
   *
   * @throws IllegalArgumentException if the platform does not support one of the addresses
   */
  void set(Collection<Address> addresses) {
    synchronized (lock) {
      if (closed) {
        return;
      }
      List<Endpoint> before = endpoints;
      List<Endpoint> after = endpoints(addresses);
      endpoints = after;
      unlisted.removeIf(Endpoint::isTerminated);
      for (Endpoint endpoint : before) {
        if (!after.contains(endpoint)) {
          endpoint.retire();
          unlisted.add(endpoint);
        }
      }
    }
  }

  /**
   * Creates an endpoint for one call to an address that is not in the list. It is closed by {@link
   * #close} or with the pool.
   *
   * @throws IllegalArgumentException if the platform does not support the address
   */
  Endpoint open(Address address) {
    synchronized (lock) {
      Endpoint endpoint = newEndpoint(address);
      unlisted.add(endpoint);
      if (closed) {
        endpoint.shutdownNow();
      }
      return endpoint;
    }
  }

  /** Closes an endpoint that {@link #open} has created. */
  void close(Endpoint endpoint) {
    synchronized (lock) {
      unlisted.remove(endpoint);
    }
    endpoint.shutdownNow();
  }

  @GuardedBy("lock")
  private Endpoint newEndpoint(Address address) {
    OwnCertificate own = new OwnCertificate();
    Dialer dialer = dialerOf(address, own);
    return new Endpoint(
        address,
        peerTls.containsKey(address),
        failed -> wrapper.wrap(address.toString(), dialer.dial(failed)),
        own,
        configured.workedMark(address),
        clock);
  }

  @GuardedBy("lock")
  private Dialer dialerOf(Address address, OwnCertificate own) {
    if (address instanceof Address.Local) {
      return failed -> Objects.requireNonNull(local, "local");
    }
    Network simulated = network;
    return simulated == null
        ? Channels.dialer(address, threads(), config, peerTls.get(address), own)
        : failed -> simulated.connect(address.toString());
  }

  @GuardedBy("lock")
  private NetworkThreads threads() {
    NetworkThreads own = threads;
    if (own == null) {
      own = new NetworkThreads();
      threads = own;
      if (closed) {
        own.endSoon();
      }
    }
    return own;
  }

  @GuardedBy("lock")
  private List<Endpoint> endpoints(Collection<Address> addresses) {
    List<Endpoint> made = new ArrayList<>();
    List<Endpoint> all = new ArrayList<>();
    try {
      for (Address address : new LinkedHashSet<>(addresses)) {
        Optional<Endpoint> known = find(address);
        if (known.isEmpty()) {
          made.add(newEndpoint(address));
        }
        all.add(known.orElseGet(() -> made.getLast()));
      }
    } catch (IllegalArgumentException e) {
      made.forEach(Endpoint::shutdownNow);
      throw e;
    }
    return List.copyOf(all);
  }

  List<Endpoint> listed() {
    return endpoints;
  }

  int size() {
    return endpoints.size();
  }

  boolean isEmpty() {
    return endpoints.isEmpty();
  }

  /** Chooses the endpoint for the next attempt. The pool must not be empty. */
  Endpoint pick() {
    List<Endpoint> all = usable();
    return pick(all, all.size() == 1 || hasLocal(all) ? 0 : next.getAndIncrement());
  }

  /** Like {@link #pick()}. Consecutive turns reach every endpoint, whatever other calls do. */
  Endpoint pick(int turn) {
    return pick(usable(), turn);
  }

  private Endpoint pick(List<Endpoint> all, int turn) {
    long now = clock.nanos();
    Endpoint picked = all.size() == 1 ? all.get(0) : pickHealthy(all, firstChoice(all, turn), now);
    picked.wake(now);
    return picked;
  }

  /** Sets the endpoints that belong to another cluster. They are used only if no other is left. */
  void exclude(Set<String> foreign) {
    excluded = foreign;
  }

  /** Sets the endpoints that are about to name their cluster. They count as excluded. */
  void withhold(Set<Endpoint> pending) {
    withheld = pending;
  }

  private List<Endpoint> usable() {
    List<Endpoint> all = endpoints;
    Set<Endpoint> pending = withheld; // First, since an endpoint moves from here to the excluded.
    Set<String> foreign = excluded;
    if (foreign.isEmpty() && pending.isEmpty()) {
      return all;
    }
    List<Endpoint> own =
        all.stream()
            .filter(one -> !pending.contains(one) && !foreign.contains(one.toString()))
            .toList();
    return own.isEmpty() ? all : own;
  }

  private Endpoint pickHealthy(List<Endpoint> all, int start, long now) {
    int size = all.size();
    Endpoint best = all.get(start);
    for (int i = 0; i < size; i++) {
      Endpoint candidate = all.get((start + i) % size);
      if (!candidate.isAvoided()) {
        return candidate;
      }
      if (candidate.retryAt(now) - best.retryAt(now) < 0) {
        best = candidate;
      }
      if (candidate.claimProbe(now, config.connectTimeout().toNanos())) {
        listener.onDue(candidate);
      }
    }
    return best;
  }

  /** A local member comes last while it is not ready. */
  private static int firstChoice(List<Endpoint> all, int turn) {
    int first = hasLocal(all) && !all.get(0).isConnected() ? 1 : 0;
    return first + Math.floorMod(turn, all.size() - first);
  }

  private static boolean hasLocal(List<Endpoint> all) {
    return all.get(0).address() instanceof Address.Local;
  }

  /** Whether a member in this JVM gets the calls. */
  boolean prefersLocal() {
    List<Endpoint> all = endpoints;
    return !all.isEmpty() && hasLocal(all) && all.get(0).isConnected() && !all.get(0).isAvoided();
  }

  /** The endpoints that take a call for which the picked one has no room. */
  List<Endpoint> alternativesTo(Endpoint picked) {
    return size() == 1 || picked.address() instanceof Address.Local
        ? List.of()
        : usable().stream()
            .filter(one -> one != picked && !one.isAvoided())
            .filter(one -> !(one.address() instanceof Address.Local))
            .toList();
  }

  boolean hasHealthy() {
    return usable().stream().anyMatch(endpoint -> !endpoint.isAvoided());
  }

  /** Reports the failure of a call or a stream that began at the given time. */
  void failed(Connection connection, Failure failure, long startedAt) {
    if (!connection.isCurrent()) {
      return;
    }
    Endpoint endpoint = connection.endpoint();
    if (failure.blamesEndpoint()) {
      int failures = endpoint.countFailure();
      long pause = backoff.steadyPauseNanos(failures + FAILURES_HEAD_START);
      long since = endpoint.avoid(failures, startedAt, clock.nanos() + pause, failure);
      endpoint.resolveIfConnected();
      boolean isConnectFailure = isConnectFailure(endpoint, failure);
      log(endpoint, failure, isConnectFailure);
      // A simulated network does not ask the JVM for names.
      if (isConnectFailure && isLogged && network == null && !owner.hasHealthy()) {
        owner.nameCache.unreachable(endpoint, owner.configured);
      }
      owner.redial(connection, since);
      listener.onFailed();
    } else if (failure.kind() == FailureKind.REFUSED) {
      endpoint.succeeded(); // The member answered, so it works.
    }
  }

  private void redial(Connection failed, long failingSince) {
    Endpoint endpoint = failed.endpoint();
    // A channel without a connection dials by itself, and tries each address.
    if (!(endpoint.address() instanceof Address.Tcp) || !endpoint.isConnected() || hasHealthy()) {
      return;
    }
    synchronized (lock) {
      boolean isInUse = !closed && endpoints.contains(endpoint);
      boolean isDue = endpoint.redial == null && failed.isCurrent();
      if (isInUse && isDue && redials.tryAcquire(clock.nanos(), failingSince)) {
        listener.onRedial(failed);
      }
    }
  }

  /** Reports the failure of a request that the member has left unanswered for this time. */
  void silent(Connection connection, Failure failure, long nanos) {
    if (connection.isCurrent()
        && failure.blamesEndpoint()
        && nanos >= config.connectTimeout().toNanos()) {
      log(connection.endpoint(), failure, true);
    }
  }

  /** Whether no connection could be opened. A deadline may just have been too short for that. */
  private static boolean isConnectFailure(Endpoint endpoint, Failure failure) {
    return failure.kind() == FailureKind.NOT_APPLIED
        && failure.error() == null
        && failure.code() != StatusCode.DEADLINE_EXCEEDED
        && !endpoint.isConnected();
  }

  private void log(Endpoint endpoint, Failure failure, boolean isOutage) {
    if (isLogged) {
      endpoint.log(clock.nanos(), failure, isOutage);
    }
  }

  /** The endpoint with this address, if it is in the list. */
  Optional<Endpoint> find(Address address) {
    return endpoints.stream().filter(e -> e.address().equals(address)).findFirst();
  }

  /** The addresses, in the given order. */
  List<Address> addresses() {
    return endpoints.stream().map(Endpoint::address).toList();
  }

  /** All endpoints with their last failures, for error messages. */
  String describe() {
    return endpoints.stream().map(Endpoint::describe).collect(Collectors.joining("; "));
  }

  List<Diagnosis.Endpoint> diagnose() {
    return endpoints.stream().map(Endpoint::diagnose).toList();
  }

  /**
   * Closes all channels and ends their threads. Calls in progress fail, and later ones are
   * rejected. Waits for that for a limited time, except on one of these threads.
   *
   * @param endUsers runs before the threads end, after which a write to a call would throw
   */
  void shutdownNow(Runnable endUsers) {
    synchronized (lock) {
      closed = true;
    }
    // Without the lock, because calls may end on this thread and run their callbacks.
    all().forEach(Endpoint::shutdownNow);
    NetworkThreads own = threads;
    boolean isTerminated = (own == null || !own.isCurrent()) && awaitTermination();
    endUsers.run();
    if (own != null && isTerminated) {
      own.end();
    } else if (own != null) {
      own.endSoon();
    }
  }

  /** The endpoints in the list, and the others whose channels may be open. */
  private List<Endpoint> all() {
    synchronized (lock) {
      List<Endpoint> all = new ArrayList<>(endpoints);
      all.addAll(unlisted);
      return all;
    }
  }

  /** Waits until the calls at all endpoints have ended, since they may end on other threads. */
  private boolean awaitTermination() {
    long until = clock.nanos() + CLOSE_WAIT_NANOS;
    try {
      for (Endpoint endpoint : all()) {
        endpoint.awaitTermination(until - clock.nanos());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return all().stream().allMatch(Endpoint::isTerminated);
  }
}
