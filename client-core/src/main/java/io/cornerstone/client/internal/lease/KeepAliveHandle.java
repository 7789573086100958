package io.cornerstone.client.internal.lease;

import io.cornerstone.client.internal.callback.ClientFuture;
import io.cornerstone.client.internal.callback.SerialTasks;
import io.cornerstone.client.lease.KeepAlive;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.lease.LeaseState.LostCause;
import io.cornerstone.internal.text.Log;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One user's handle of a lease that is kept alive. */
final class KeepAliveHandle implements KeepAlive {
  private static final Log LOG = Log.of(KeepAliveHandle.class);

  private final LeaseId id;
  private volatile Validity validity;
  private final Listener listener;
  private final SuspendDetector clock;
  private final Consumer<KeepAliveHandle> onClose;
  private final Supplier<CompletableFuture<Boolean>> historyCheck;
  private final SerialTasks tasks;
  private final ClientFuture<LeaseState> ended;
  private final AtomicReference<LeaseState> state;
  private volatile @Nullable String lossDetail;
  private boolean isEndTold; // Owned by the tasks.

  KeepAliveHandle(
      LeaseId id,
      Validity validity,
      Listener listener,
      SuspendDetector clock,
      Executor callbacks,
      Consumer<KeepAliveHandle> onClose,
      Supplier<CompletableFuture<Boolean>> historyCheck) {
    this.id = id;
    this.validity = validity;
    this.listener = listener;
    this.clock = clock;
    this.onClose = onClose;
    this.historyCheck = historyCheck;
    this.tasks = new SerialTasks(callbacks);
    this.ended = new ClientFuture<>(callbacks);
    this.state =
        new AtomicReference<>(
            validity.isKnown() ? new LeaseState.Active() : new LeaseState.AtRisk());
  }

  @Override
  public LeaseId id() {
    return id;
  }

  @Override
  public LeaseState state() {
    LeaseState known = current();
    if (known.isFinal()) {
      return known;
    }
    Validity shared = validity;
    if (shared.isOver(clock.now())) {
      moveTo(new LeaseState.Lost(LostCause.NOT_CONFIRMED_IN_TIME));
      return current();
    }
    // The client loop notifies the listener when it processes the suspension.
    return clock.suspendedSince(shared.sentAt()) ? new LeaseState.AtRisk() : known;
  }

  @Override
  public Duration remaining() {
    if (current().isFinal()) {
      return Duration.ZERO;
    }
    Validity shared = validity;
    long now = clock.now();
    if (shared.isOver(now)) {
      moveTo(new LeaseState.Lost(LostCause.NOT_CONFIRMED_IN_TIME));
      return Duration.ZERO;
    }
    return clock.suspendedSince(shared.sentAt())
        ? Duration.ZERO
        : Duration.ofNanos(shared.remainingNanos(now));
  }

  @Override
  public CompletableFuture<LeaseState> ended() {
    return ended.copy();
  }

  @Override
  public Optional<String> lossDetail() {
    return current() instanceof LeaseState.Lost
        ? Optional.ofNullable(lossDetail)
        : Optional.empty();
  }

  @Override
  public CompletableFuture<Boolean> isSameHistory() {
    return historyCheck.get();
  }

  /** Sets the detail of the loss that follows. */
  void explainLoss(String detail) {
    if (!current().isFinal()) {
      lossDetail = detail;
    }
  }

  @Override
  public void close() {
    moveTo(new LeaseState.Closed());
    onClose.accept(this);
  }

  Validity validity() {
    return validity;
  }

  /** Takes over the validity and state of a lease that already has handles. */
  void share(Validity known, LeaseState current) {
    validity = known;
    moveTo(current);
  }

  /** Changes the state and notifies the user, unless the state is final. */
  void moveTo(LeaseState next) {
    LeaseState before;
    do {
      before = current();
      if (before.isFinal() || before.equals(next)) {
        return;
      }
    } while (!state.compareAndSet(before, next));
    tasks.execute(() -> notifyListener(next));
  }

  private LeaseState current() {
    return Objects.requireNonNull(state.get());
  }

  private void notifyListener(LeaseState next) {
    if (isEndTold) {
      return; // Another thread made an earlier change, but queued it later.
    }
    isEndTold = next.isFinal();
    try {
      listener.onState(next);
    } catch (Throwable e) {
      LOG.error(
          "a keep-alive listener threw an exception; it is still called for later changes", e);
    } finally {
      if (next.isFinal()) {
        ended.complete(next);
      }
    }
  }
}
