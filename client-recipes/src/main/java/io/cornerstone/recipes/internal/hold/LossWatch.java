package io.cornerstone.recipes.internal.hold;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.LossCause;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.plumbing.UrgentReads;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Finds out when a held key is lost: its session ends, it is deleted or replaced, or it has the
 * marker of a {@linkplain ReleaseRequester forced release}. It watches the key, and reads it after
 * each change and each outage.
 */
final class LossWatch implements Registration {
  /** The watcher follows the start after this time, so a shorter hold costs no request. */
  static final Duration WATCH_DELAY = Duration.ofMillis(10);

  /** If the holder is deleting the key at that time, the watcher follows this much later. */
  private static final Duration DELETION_DELAY = Duration.ofSeconds(1);

  /** Receives at most one call, in a step. */
  interface Listener {
    /**
     * @param isForced the key still exists, and the holder has to delete it
     */
    void onLost(LossCause cause, boolean isForced);
  }

  private final Session session;
  private final Client client;
  private final Bytes key;
  private final long createRevision;
  private final Guarantee guarantee;
  private final Listener listener;
  private final SerialExecutor steps;
  private final AtomicReference<State> state = new AtomicReference<>(State.NEW);
  private final Slot keyWatch = new Slot();
  private final Slot sessionEnd = new Slot();
  private final Slot sessionStates = new Slot();
  private volatile boolean isDeletionExpected;

  private enum State {
    NEW,
    WATCHING,
    CLOSED
  }

  LossWatch(Session session, Bytes key, long createRevision, Listener listener) {
    this.session = session;
    this.client = session.client();
    this.key = key;
    this.createRevision = createRevision;
    this.guarantee = new Guarantee(session);
    this.listener = listener;
    this.steps = SerialExecutor.withoutHandOff(Environment.of(client));
  }

  /** Has no effect after the first call, or after {@link #close}. */
  void start() {
    if (state.get() == State.NEW && state.compareAndSet(State.NEW, State.WATCHING)) {
      steps.execute(() -> {
        sessionEnd.put(session.onEnded(last -> steps.execute(() -> lose(LossCause.SESSION_ENDED))));
        sessionStates.put(guarantee.follow(() -> steps.execute(this::readKey)));
        keyWatch.put(steps.schedule(WATCH_DELAY, this::watchFirst));
      });
    }
  }

  /** Postpones a watcher that has not begun, since the holder has begun to delete the key. */
  void expectDeletion() {
    isDeletionExpected = true;
  }

  /** The time for which the key is guaranteed. */
  Duration remaining() {
    return guarantee.remaining();
  }

  /** Whether a read shows the key of this hold. */
  boolean isOwnKey(GetResult read) {
    return read.kvs().stream()
        .anyMatch(
            kv -> kv.createRevision() == createRevision && kv.lease().equals(session.leaseId()));
  }

  @Override
  public void close() {
    state.set(State.CLOSED);
    keyWatch.close();
    sessionEnd.close();
    sessionStates.close();
  }

  private void watchFirst() {
    if (isDeletionExpected) {
      keyWatch.put(steps.schedule(DELETION_DELAY, () -> watch(createRevision + 1)));
    } else {
      watch(createRevision + 1);
    }
  }

  private void watch(long from) {
    if (state.get() == State.WATCHING) {
      KeyWatch next = new KeyWatch(client, new KeyListener());
      keyWatch.put(next);
      next.start(key, from);
    }
  }

  private void readKey() {
    Runnable confirm = guarantee.beforeRead();
    steps.whenDone(
        read(key, GetOptions.DEFAULT),
        read -> {
          Runnable goOn =
              () -> {
                confirm.run();
                watch(read.revision() + 1);
              };
          if (!isOwnKey(read)) {
            loseAfterRead(LossCause.KEY_DELETED);
          } else if (read.kvs().get(0).modRevision() == createRevision) {
            goOn.run(); // A forced release would have written the key.
          } else {
            readMarker(read.revision(), goOn);
          }
        },
        failure -> loseAfterRead(LossCause.ACCESS_REFUSED));
  }

  /** A user who may not read the marker learns of the deletion only. */
  private void readMarker(long revision, Runnable goOn) {
    steps.whenDone(
        read(ReleaseRequests.markerKey(key), GetOptions.DEFAULT.withRevision(revision)),
        marker -> {
          if (ReleaseRequests.isMarked(marker, createRevision)) {
            report(LossCause.KEY_DELETED, true);
          } else {
            goOn.run();
          }
        },
        failure -> {
          if (Failures.is(failure, EtcdError.COMPACTED)
              || Failures.is(failure, EtcdError.FUTURE_REV)) {
            readKey();
          } else {
            goOn.run();
          }
        });
  }

  private CompletableFuture<GetResult> read(Bytes wanted, GetOptions options) {
    return Retry.untilAnswered(
        client,
        () -> UrgentReads.of(client).get(KeyRange.single(wanted), options),
        failure -> state.get() == State.CLOSED || session.state().isFinal());
  }

  private void loseAfterRead(LossCause cause) {
    lose(session.state().isFinal() ? LossCause.SESSION_ENDED : cause);
  }

  private void lose(LossCause cause) {
    report(cause, false);
  }

  private void report(LossCause cause, boolean isForced) {
    if (state.getAndSet(State.CLOSED) == State.WATCHING) {
      close();
      listener.onLost(cause, isForced);
    }
  }

  private final class KeyListener implements KeyWatch.Listener {
    @Override
    public void onChange(boolean isDeleted) {
      steps.execute(isDeleted ? () -> lose(LossCause.KEY_DELETED) : LossWatch.this::readKey);
    }

    @Override
    public void onRefused(EtcdException reason) {
      steps.execute(() -> lose(LossCause.ACCESS_REFUSED));
    }
  }
}
