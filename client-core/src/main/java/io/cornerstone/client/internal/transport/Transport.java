package io.cornerstone.client.internal.transport;

import com.google.protobuf.MessageLite;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.address.Address;
import io.cornerstone.client.internal.address.DnsNames;
import io.cornerstone.client.internal.address.EndpointSpec;
import io.cornerstone.client.internal.address.Names;
import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.env.ClientSeams;
import io.cornerstone.client.internal.history.HistoryTracker;
import io.cornerstone.client.internal.local.LocalChannel;
import io.cornerstone.client.internal.local.LocalMember;
import io.cornerstone.client.internal.observe.Observers;
import io.cornerstone.internal.environment.BackoffPolicy;
import io.cornerstone.internal.environment.CallBacklog;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.TimeLimits;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends single calls and streams to the endpoints of the cluster. */
public final class Transport {
  private final ClientConfig config;
  private final ClientSeams seams;
  private final Executor callbacks;
  private final Observers observers;
  private final BackoffPolicy backoff;
  private final Deadlines deadlines;
  private final CallLines lines = new CallLines(this);
  private final EndpointPool pool;
  private final Discovery discovery;
  private final MemberSync memberSync;
  private final @Nullable LocalSync localSync;
  private final Tokens tokens;
  private final Pauses pauses;
  private final HistoryTracker history;

  /** Null if there is nothing to choose. Not replaced after the start. */
  private @Nullable ClusterChoice choice;

  private volatile boolean closed;

  public Transport(ClientConfig config, ClientSeams seams, Executor callbacks) {
    this(config, seams, callbacks, null);
  }

  /**
   * @param local the member in this JVM, which replaces the configured endpoints; null for none
   */
  public Transport(
      ClientConfig config, ClientSeams seams, Executor callbacks, @Nullable LocalMember local) {
    this.config = config;
    this.seams = seams;
    this.callbacks = callbacks;
    this.observers = new Observers(callbacks);
    this.deadlines = new Deadlines(seams.clock(), seams.loop());
    this.backoff = new BackoffPolicy(config.backoffFirst(), config.backoffMax(), seams.random());
    this.pauses = new Pauses(seams.loop());
    this.pool =
        new EndpointPool(config, seams.clock(), backoff, seams.network(), new HealthListener());
    pool.setWrapper(seams.wrapper());
    // Parses all endpoints before a channel is opened, so that a malformed one leaks nothing.
    List<EndpointSpec> specs =
        local != null
            ? List.of(new EndpointSpec.Fixed(Address.LOCAL))
            : config.endpoints().stream()
                .map(text -> EndpointSpec.parse(text, config.tls()))
                .toList();
    pool.setConfigured(new ConfiguredEndpoints(specs));
    if (local != null) {
      pool.setLocal(new LocalChannel(local, seams.loop(), config.callbackExecutor().isEmpty()));
    }
    this.localSync = local == null ? null : new LocalSync(this, local);
    this.discovery = new Discovery(seams, backoff, pool, specs, names(seams));
    this.tokens = new Tokens(this);
    this.history = new HistoryTracker(seams.loop(), new HistoryProbes(this));
    this.memberSync = new MemberSync(this, specs);
    if (specs.size() > 1 || !(specs.getFirst() instanceof EndpointSpec.Fixed)) {
      this.choice = new ClusterChoice(this);
    }
  }

  /** Lets calls go to any endpoint, even if those disagree on the cluster. Call it before start. */
  public void skipClusterChoice() {
    choice = null;
  }

  private static Names names(ClientSeams seams) {
    return seams.network() instanceof Names simulated ? simulated : new DnsNames();
  }

  /**
   * Starts to resolve names and, if configured, to read the member list. Called once, before any
   * call.
   */
  public void start() {
    discovery.start();
    if (localSync != null) {
      localSync.update(); // Before the loop runs, so that the first call knows all endpoints.
      seams.loop().execute(localSync::start);
      return;
    }
    seams.loop().execute(memberSync::start);
    if (seams.network() == null) { // A simulated client has no address that could be mistyped.
      IdleCheck.schedule(this);
    }
  }

  /** Calls any one endpoint, with retries. In a burst, the call waits in a {@link CallLine}. */
  public <Q, P, R> ClientFuture<R> call(CallSpec<Q, P, R> spec, Q request, CallTimeout timeout) {
    return call(spec, request, timeout, 0);
  }

  /** Calls any one endpoint. A {@code CompactedException} reports the given revision. */
  public <Q, P, R> ClientFuture<R> call(
      CallSpec<Q, P, R> spec, Q request, CallTimeout timeout, long revision) {
    return new UnaryCall<>(this, pool, spec, request, revision).startInLine(timeout);
  }

  /**
   * Calls any one endpoint, and tells from when on the request can have had an effect.
   *
   * @param beforeSending runs before each attempt, until one may have been applied
   */
  public <Q, P, R> ClientFuture<R> call(
      CallSpec<Q, P, R> spec, Q request, CallTimeout timeout, Runnable beforeSending) {
    return new UnaryCall<>(this, pool, spec, request, 0)
        .beforeSending(beforeSending)
        .startInLine(timeout);
  }

  /** Calls any one endpoint, and lets a fallback take over if the response is too large. */
  public <Q, P, R> ClientFuture<R> call(
      CallSpec<Q, P, R> spec,
      Q request,
      CallTimeout timeout,
      long revision,
      Fallback<R> ifTooLarge) {
    return new UnaryCall<>(this, pool, spec, request, revision)
        .ifTooLarge(ifTooLarge)
        .startInLine(timeout);
  }

  /** Gets the result of a call in another way. */
  public interface Fallback<R> {
    /** Completes the future later, or fails it. Runs on a thread of the network. */
    void start(ClientFuture<R> result, long deadlineNanos, EtcdException refusal);
  }

  /**
   * Makes a call for the client itself. It waits in no line, and completes on the client loop, so
   * user code that blocks the callback executor does not delay it.
   */
  public <Q, P, R> ClientFuture<R> callOnLoop(CallSpec<Q, P, R> spec, Q request, Duration timeout) {
    return new UnaryCall<>(this, pool, spec, request, 0).onLoop().start(timeout);
  }

  /**
   * Makes one of several calls that serve one call of the user. It waits in a line, and completes
   * on the client loop. A {@code CompactedException} reports the given revision.
   */
  public <Q, P, R> ClientFuture<R> callPart(
      CallSpec<Q, P, R> spec, Q request, CallTimeout timeout, long revision) {
    return new UnaryCall<>(this, pool, spec, request, revision).onLoop().startInLine(timeout);
  }

  /** Runs a task on the client loop after the pause of a retry, or when the client is closed. */
  public void afterPause(int failures, Duration max, Runnable task) {
    long nanosMax = Math.max(0, TimeLimits.nanos(max));
    seams
        .loop()
        .execute(() -> pauses.begin(Math.min(backoff.pauseNanos(failures), nanosMax), task));
  }

  /** The login call, which has no token. It completes on the client loop. */
  <Q, P, R> ClientFuture<R> callWithoutToken(CallSpec<Q, P, R> spec, Q request) {
    return new UnaryCall<>(this, pool, spec, request, 0)
        .onLoop()
        .startWithoutToken(config.callTimeout());
  }

  /**
   * Makes a call that a token supplier may need, so it does not wait for that supplier. Only a
   * server that demands a user gets the call again with a token.
   */
  public <Q, P, R> CompletableFuture<R> callForIssuer(
      CallSpec<Q, P, R> spec, Q request, CallTimeout timeout) {
    if (config.tokenSupplier().isEmpty()) {
      return call(spec, request, timeout);
    }
    long deadline = seams.clock().nanos() + TimeLimits.nanos(timeout.duration());
    return new UnaryCall<>(this, pool, spec, request, 0)
        .startWithoutToken(timeout.duration())
        .exceptionallyCompose(failure ->
            Tokens.demandsUser(failure)
                ? call(spec, request, until(deadline))
                : ParkingFuture.failedFuture(failure));
  }

  /** The timeout that ends at this time of the client's clock. */
  public CallTimeout until(long deadlineNanos) {
    return CallTimeout.hard(Duration.ofNanos(deadlineNanos - seams.clock().nanos()));
  }

  /** Calls the member at this endpoint only. */
  public <Q, P, R> ClientFuture<R> callAt(
      String endpoint, CallSpec<Q, P, R> spec, Q request, Duration timeout) {
    return at(endpoint, one -> new UnaryCall<>(this, one, spec, request, 0).start(timeout));
  }

  /**
   * Sends one request that is answered by a finite stream.
   *
   * @param at the only endpoint to call; null for any
   * @param silenceMax how long the server may send nothing
   */
  public <Q, P, R> ClientFuture<R> receive(
      @Nullable String at,
      MethodDescriptor<Q, P> method,
      Q request,
      Duration silenceMax,
      Receiver<P, R> receiver) {
    if (at == null) {
      return receive(pool, method, request, silenceMax, receiver);
    }
    return at(at, one -> receive(one, method, request, silenceMax, receiver));
  }

  /**
   * Sends one request that is answered by an endless stream, and sends it again whenever the member
   * fails. The future fails if the request is refused, the listener throws or the client is closed.
   *
   * @param accessCheck reads the same data. etcd ends a stream that it refuses without an error, so
   *     only this call tells the reason, or renews a rejected token
   * @param listener called on the callback executor, one call at a time
   */
  public <Q, P> CompletableFuture<Void> follow(
      MethodDescriptor<Q, P> method,
      Q request,
      Supplier<CompletableFuture<?>> accessCheck,
      Consumer<P> listener) {
    return Download.endless(this, method, accessCheck, listener).start(request);
  }

  /** Calls one endpoint. If it is not in the pool, it is opened for this call. */
  private <R> ClientFuture<R> at(String endpoint, Function<EndpointPool, ClientFuture<R>> call) {
    Address address = addressOf(endpoint);
    Optional<Endpoint> known = pool.find(address);
    if (known.isPresent()) {
      return call.apply(pool.only(known.get()));
    }
    Endpoint own = pool.open(address);
    ClientFuture<R> future = call.apply(pool.only(own));
    CompletableFuture<R> _ = future.whenComplete((result, failure) -> pool.close(own));
    return future;
  }

  /**
   * Prefers an address of the pool: the text of one that DNS has resolved lacks the name that the
   * member's certificate is valid for.
   */
  private Address addressOf(String endpoint) {
    return pool.addresses().stream()
        .filter(address -> address.toString().equals(endpoint))
        .findFirst()
        .orElseGet(
            () -> EndpointSpec.parseAddress(EndpointSpec.withScheme(endpoint, config.tls())));
  }

  /** Reacts to changes of health. */
  private final class HealthListener implements EndpointPool.Listener {
    @Override
    public void onDue(Endpoint endpoint) {
      Probe.send(Transport.this, endpoint);
    }

    @Override
    public void onRedial(Connection old) {
      Connection candidate = old.endpoint().dial(old.remote());
      Redial redial = new Redial(Transport.this, old, candidate, new Pauses(seams.loop()));
      old.endpoint().redial = redial;
      seams.loop().execute(redial::start);
    }

    @Override
    public void onFailed() {
      discovery.memberFailed();
      if (localSync != null) {
        seams.loop().execute(localSync::update);
      }
    }
  }

  private <Q, P, R> ClientFuture<R> receive(
      EndpointPool from,
      MethodDescriptor<Q, P> method,
      Q request,
      Duration silenceMax,
      Receiver<P, R> receiver) {
    return new Download<>(this, from, method, receiver, TimeLimits.nanos(silenceMax))
        .start(request);
  }

  /** Receives the messages of a stream, on the callback executor, one call at a time. */
  public interface Receiver<P, R> {
    /** Receives a message. An exception ends the stream and fails the future. */
    void onMessage(P message);

    /**
     * Receives a message and requests the next one by running {@code next}, at any time and on any
     * thread. The limit for the server's silence applies from then on.
     */
    default void onMessage(P message, Runnable next) {
      onMessage(message);
      next.run();
    }

    /** Returns the result after the normal end of the stream. */
    R onEnd();

    /** Called if the stream failed or the receiver threw an exception. */
    void onFailed();
  }

  /** A stream that is opened again after a loss. */
  public <Q, P extends MessageLite> StreamKeeper<Q, P> stream(
      MethodDescriptor<Q, P> method, StreamKeeper.Handler<P> handler) {
    StreamKeeper<Q, P> keeper = new StreamKeeper<>(this, method, handler);
    tokens.onRenewed(keeper::tokenRenewed);
    return keeper;
  }

  /** The configured endpoints; for a client of a local member, the ones that replace them. */
  public List<String> endpoints() {
    return localSync == null
        ? config.endpoints()
        : pool.addresses().stream().map(Address::toString).toList();
  }

  /** The state of the endpoints. */
  public List<Diagnosis.Endpoint> diagnose() {
    return pool.diagnose();
  }

  public ClientConfig config() {
    return config;
  }

  public ClientSeams seams() {
    return seams;
  }

  public Executor callbacks() {
    return callbacks;
  }

  public Observers observers() {
    return observers;
  }

  public HistoryTracker history() {
    return history;
  }

  public CallBacklog backlog() {
    return lines;
  }

  Tokens tokens() {
    return tokens;
  }

  Deadlines deadlines() {
    return deadlines;
  }

  CallLines lines() {
    return lines;
  }

  BackoffPolicy backoff() {
    return backoff;
  }

  EndpointPool pool() {
    return pool;
  }

  Discovery discovery() {
    return discovery;
  }

  /** The choice that requests to any one endpoint must wait for; null if there is none. */
  @Nullable ClusterChoice openChoice() {
    ClusterChoice own = choice;
    return own == null || own.isMade() ? null : own;
  }

  Pauses pauses() {
    return pauses;
  }

  /** Whether {@link #close} was called. */
  public boolean isClosed() {
    return closed;
  }

  /**
   * Closes the connections and ends the loop. Calls in progress fail; no further request is sent.
   */
  public void close() {
    closed = true;
    lines.close();
    seams
        .loop()
        .execute(() -> {
          tokens.close();
          memberSync.close();
          if (localSync != null) {
            localSync.close();
          }
          discovery.close();
          pauses.close();
        });
    pool.shutdownNow(seams.loop()::end);
  }
}
