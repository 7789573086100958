package io.cornerstone.client.internal.lease;

import io.cornerstone.client.Diagnosis;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.internal.env.Loop;
import io.cornerstone.client.internal.history.History;
import io.cornerstone.client.internal.history.HistoryChange;
import io.cornerstone.client.internal.history.HistoryGate;
import io.cornerstone.client.internal.transport.CallSpec;
import io.cornerstone.client.internal.transport.MessageStream;
import io.cornerstone.client.internal.transport.StreamKeeper;
import io.cornerstone.client.internal.transport.Transport;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.wire.LeaseGrpc;
import io.cornerstone.protocol.wire.LeaseKeepAliveRequest;
import io.cornerstone.protocol.wire.LeaseKeepAliveResponse;
import io.cornerstone.protocol.wire.ResponseHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the keep-alive schedule: connects it to the stream, the clock and the handles of the users.
 *
 * <p>All handles of a lease share its validity and state. When the last one is closed, the lease is
 * no longer kept alive.
 */
public final class LeaseKeeper {
  private static final Log LOG = Log.of(LeaseKeeper.class);
  private static final CallSpec<LeaseKeepAliveRequest, LeaseKeepAliveResponse, Long> RENEW =
      CallSpec.read(LeaseGrpc.getLeaseKeepAliveMethod(), LeaseKeepAliveResponse::getTTL);

  /** Maximum time between two comparisons of the clocks while there are leases. */
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Transport transport;
  private final SuspendDetector clock;
  private final Loop loop;

  // The fields below are accessed on the client loop only.
  private final Map<Long, KeptLease> leases = new HashMap<>();
  private final ScheduleOutput output = new ScheduleOutput();
  private final KeepAliveSchedule schedule = new KeepAliveSchedule(output);
  private final MessageStream<LeaseKeepAliveRequest> stream;
  private final HistoryGate<LeaseKeepAliveResponse> gate;
  private final ProxyProbe probe = new ProxyProbe();
  private final UnansweredRenewals unanswered;
  private Loop.Timer timer = Loop.Timer.NONE;
  private long timerAt;
  private long suspensions; // The number of suspensions that the schedule was notified of.
  private boolean timed;
  private long lost;
  private @Nullable LeaseId lastLost;
  private LeaseState.@Nullable LostCause lastCause;
  private @Nullable String restartReason; // Set while the schedule requests another stream.
  private boolean closed;

  /** A lease with its state and the handles of its users. */
  private static final class KeptLease {
    final LeaseId id;
    final Validity validity;
    final List<KeepAliveHandle> handles = new ArrayList<>(1);
    LeaseState state;
    boolean isRefusalLogged;

    KeptLease(KeepAliveHandle first) {
      id = first.id();
      validity = first.validity();
      state = validity.isKnown() ? new LeaseState.Active() : new LeaseState.AtRisk();
    }

    void moveTo(LeaseState next) {
      state = next;
      handles.forEach(handle -> handle.moveTo(next));
    }
  }

  public LeaseKeeper(Transport transport) {
    this(transport, handler -> transport.stream(LeaseGrpc.getLeaseKeepAliveMethod(), handler));
  }

  /**
   * Creates a keeper with another implementation of the stream.
   *
   * @param streams creates the stream for a handler of its messages
   */
  LeaseKeeper(
      Transport transport,
      Function<StreamKeeper.Handler<LeaseKeepAliveResponse>, MessageStream<LeaseKeepAliveRequest>>
          streams) {
    this.transport = transport;
    this.loop = transport.seams().loop();
    this.clock = new SuspendDetector(transport.seams(), () -> loop.execute(this::tick));
    this.unanswered = new UnansweredRenewals(transport);
    this.stream = streams.apply(new StreamHandler());
    this.gate = new HistoryGate<>(transport.history(), loop, new GatedAnswers());
  }

  /** The send time for {@link #keepGranted}, if a grant is sent now. */
  public long now() {
    return clock.now();
  }

  /** Keeps a lease alive whose remaining lifetime is unknown. */
  public KeepAlive keep(LeaseId id, KeepAlive.Listener listener) {
    return keep(id, Validity.unknown(), listener);
  }

  /** Keeps a lease alive that was granted by a request sent at the given time. */
  public KeepAlive keepGranted(
      LeaseId id, long sentAt, long ttlNanos, KeepAlive.Listener listener) {
    return keep(id, Validity.from(sentAt, ttlNanos), listener);
  }

  private KeepAlive keep(LeaseId id, Validity validity, KeepAlive.Listener listener) {
    KeepAliveHandle handle =
        new KeepAliveHandle(
            id,
            validity,
            listener,
            clock,
            transport.callbacks(),
            this::closedByUser,
            historyCheck());
    loop.execute(() -> add(handle));
    if (transport.isClosed()) {
      handle.moveTo(new LeaseState.Closed()); // The loop may have ended.
    }
    return handle;
  }

  /** Returns a check that compares the cluster with what the client knows at this moment. */
  private Supplier<CompletableFuture<Boolean>> historyCheck() {
    History known = transport.history().current();
    long since = known.revision();
    return () -> {
      CompletableFuture<Boolean> result = new ParkingFuture<>();
      Consumer<Boolean> then =
          isSame -> transport.callbacks().execute(() -> result.complete(isSame));
      loop.execute(() ->
          transport
              .history()
              .checkContinues(known, since, () -> !closed && !result.isDone(), then));
      return result;
    };
  }

  /** The state of the stream. Runs on the client loop. */
  public Diagnosis.Stream diagnose() {
    return stream.diagnose();
  }

  /** Counts of the leases. Runs on the client loop. */
  public Diagnosis.Leases diagnoseLeases() {
    return new Diagnosis.Leases(
        leases.size(),
        schedule.atRisk(),
        lost,
        Optional.ofNullable(lastLost),
        Optional.ofNullable(lastCause));
  }

  /** The leases that are kept alive. Runs on the client loop. */
  public Set<LeaseId> kept() {
    return leases.values().stream().map(kept -> kept.id).collect(Collectors.toSet());
  }

  /** Loses leases, as if their lifetime had ended without a renewal. Runs on the client loop. */
  public void expire(Collection<LeaseId> ended) {
    ended.forEach(lease -> schedule.expire(lease.value()));
    afterStep();
  }

  /** Ends all handles. Runs on the client loop. */
  public void close() {
    closed = true;
    timer.cancel();
    LeaseState over = new LeaseState.Closed();
    for (KeptLease kept : leases.values()) {
      kept.moveTo(over);
      transport.observers().report(o -> o.leaseEnded(kept.id, over));
    }
    leases.clear();
    stream.close();
  }

  private void add(KeepAliveHandle handle) {
    if (closed) {
      handle.moveTo(new LeaseState.Closed());
      return;
    }
    if (handle.state().isFinal()) {
      return; // Closed or expired before the task ran.
    }
    long lease = handle.id().value();
    long now = stepTime();
    schedule.tick(now); // Removes the lease if it has expired, so that its state is not shared.
    KeptLease known = leases.get(lease);
    if (known != null) {
      known.handles.add(handle);
      handle.share(known.validity, known.state);
    } else {
      if (leases.isEmpty()) {
        gate.firstUserAdded();
      }
      KeptLease fresh = new KeptLease(handle);
      fresh.handles.add(handle);
      leases.put(lease, fresh);
      transport.observers().report(o -> o.leaseKept(handle.id()));
      schedule.add(now, lease, handle.validity());
      if (!probe.hasFoundProxy()) {
        stream.ensureOpen();
      }
    }
    afterStep();
  }

  private void closedByUser(KeepAliveHandle handle) {
    loop.execute(() -> {
      long lease = handle.id().value();
      KeptLease kept = leases.get(lease);
      if (kept != null && kept.handles.remove(handle) && kept.handles.isEmpty()) {
        leases.remove(lease);
        schedule.remove(lease);
        transport.observers().report(o -> o.leaseEnded(handle.id(), new LeaseState.Closed()));
      }
    });
  }

  private void tick() {
    schedule.tick(stepTime());
    afterStep();
  }

  /**
   * The time for a step of the schedule. Notifies the schedule first if the machine may have been
   * suspended.
   */
  private long stepTime() {
    long now = clock.now();
    SuspendDetector.Detections detections = clock.detections();
    if (detections.count() != suspensions) {
      suspensions = detections.count();
      schedule.suspended(now, detections.lastAt());
    }
    return now;
  }

  /** Executes what the schedule has requested. Called after each of its steps. */
  private void afterStep() {
    String reason = restartReason;
    if (reason != null) {
      restartReason = null;
      if (stream.diagnose().received() == 0) {
        unanswered.investigate();
      }
      stream.restart(reason); // At once, because a later restart could affect the next stream.
    }
    setTimer();
  }

  private void timerFired() {
    timed = false;
    tick();
  }

  private void setTimer() {
    OptionalLong next = schedule.nextWake();
    if (closed || next.isEmpty()) {
      return;
    }
    long now = clock.now();
    long soon = now + LOOK_NANOS;
    long at = next.getAsLong() - soon < 0 ? next.getAsLong() : soon;
    if (timed && timerAt - at <= 0) {
      return; // The timer fires early enough and is then set again.
    }
    Loop.Timer replaced = timer;
    timer = loop.scheduleRepeatable(Math.max(0, at - now), this::timerFired);
    timed = true; // Only now, since the timer needs heap.
    timerAt = at;
    replaced.cancel();
  }

  private void answeredAlone(long lease, long sentAt, long ttlSeconds) {
    schedule.onAnswerAlone(stepTime(), lease, sentAt, TimeUnit.SECONDS.toNanos(ttlSeconds));
    KeptLease kept = leases.get(lease);
    if (kept != null && kept.isRefusalLogged) {
      kept.isRefusalLogged = false;
      LOG.info("lease {} is renewed again", kept.id);
    }
  }

  private void failedAlone(long lease, long sentAt, Throwable failure) {
    schedule.onFailureAlone(stepTime(), lease, sentAt);
    KeptLease kept = leases.get(lease);
    boolean isRefusal = failure instanceof EtcdException e && !e.isTransient();
    if (kept != null && isRefusal && !kept.isRefusalLogged) {
      kept.isRefusalLogged = true;
      LOG.warn(
          "the renewal of lease {} is refused: {}; trying again", kept.id, failure.getMessage());
    }
  }

  private void endedAlone(
      long lease, long sentAt, @Nullable Long ttl, @Nullable Throwable failure) {
    if (closed) {
      return;
    }
    if (ttl != null) {
      answeredAlone(lease, sentAt, ttl);
    } else {
      failedAlone(lease, sentAt, Objects.requireNonNull(failure));
    }
    afterStep();
  }

  private static LeaseKeepAliveRequest request(long lease) {
    return LeaseKeepAliveRequest.newBuilder().setID(lease).build();
  }

  /** Passes stream events to the schedule. */
  private final class StreamHandler implements StreamKeeper.Handler<LeaseKeepAliveResponse> {
    @Override
    public void onOpened() {
      gate.streamOpened();
      probe.streamOpened();
      schedule.streamOpened(stepTime());
      afterStep();
    }

    @Override
    public void onMessage(LeaseKeepAliveResponse answer) {
      if (!probe.takes(answer)) {
        gate.pass(answer);
      } else if (probe.hasFoundProxy()) {
        stream.replace("a proxy renews the leases of a stream on its own schedule");
        schedule.giveUpStream(stepTime());
        afterStep();
      }
    }

    @Override
    public void onLost() {
      gate.streamEnded();
      schedule.streamLost(stepTime());
      afterStep();
    }

    @Override
    public boolean isUrgent() {
      return true;
    }

    @Override
    public boolean onRefused() {
      return schedule.streamRefused(stepTime());
    }

    @Override
    public int users() {
      return probe.hasFoundProxy() ? 0 : leases.size();
    }
  }

  /** Passes answers to the schedule, and loses all leases when the history changes. */
  private final class GatedAnswers implements HistoryGate.Owner<LeaseKeepAliveResponse> {
    @Override
    public ResponseHeader header(LeaseKeepAliveResponse answer) {
      return answer.getHeader();
    }

    @Override
    public boolean isUrgent(LeaseKeepAliveResponse answer) {
      return answer.getTTL() > 0; // A late renewal could cost the lease.
    }

    @Override
    public boolean hasOrderedHeaders() {
      return true;
    }

    @Override
    public void deliver(LeaseKeepAliveResponse answer) {
      schedule.onAnswer(stepTime(), answer.getID(), TimeUnit.SECONDS.toNanos(answer.getTTL()));
      afterStep();
    }

    /** A restored lease has the keys that it had in the backup, so it must expire too. */
    @Override
    public void historyChanged(HistoryChange change) {
      LeaseState gone = new LeaseState.Lost(LeaseState.LostCause.GONE_AT_SERVER);
      for (KeptLease kept : List.copyOf(leases.values())) {
        kept.handles.forEach(handle -> handle.explainLoss(change.reason()));
        schedule.remove(kept.id.value());
        output.state(kept.id.value(), gone);
      }
    }

    @Override
    public Optional<String> endpoint() {
      return stream.diagnose().endpoint();
    }

    @Override
    public void restart(String reason) {
      stream.restart(reason);
    }

    @Override
    public void replace(String reason) {
      stream.replace(reason);
    }
  }

  /** Passes the output of the schedule to the stream and the handles. */
  private final class ScheduleOutput implements KeepAliveSchedule.Output {
    @Override
    public void send(long lease) {
      stream.send(request(lease));
      probe.sendOnce(stream);
    }

    @Override
    public void sendAlone(long lease, long sentAt, long timeoutNanos) {
      var _ =
          transport
              .callOnLoop(RENEW, request(lease), Duration.ofNanos(timeoutNanos))
              .whenComplete(
                  (ttl, failure) -> loop.execute(() -> endedAlone(lease, sentAt, ttl, failure)));
    }

    @Override
    public void state(long lease, LeaseState state) {
      KeptLease kept = state.isFinal() ? leases.remove(lease) : leases.get(lease);
      if (state instanceof LeaseState.Lost end) {
        lost++;
        lastLost = new LeaseId(lease);
        lastCause = end.cause();
      }
      if (kept != null) {
        if (state instanceof LeaseState.Lost end
            && end.cause() == LeaseState.LostCause.NOT_CONFIRMED_IN_TIME) {
          unanswered.cause().ifPresent(why -> kept.handles.forEach(one -> one.explainLoss(why)));
        }
        kept.moveTo(state);
        if (state.isFinal()) {
          transport.observers().report(o -> o.leaseEnded(new LeaseId(lease), state));
        }
      }
    }

    @Override
    public void restart(String reason) {
      restartReason = reason;
    }
  }
}
