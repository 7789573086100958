package io.cornerstone.recipes.pubsub;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchEvent;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Listeners;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the messages of a topic to one subscriber. A topic is one key, and each put of it is a
 * message, so a subscription is a watcher of that key.
 *
 * <p>If the revisions that the watcher needs are compacted, the subscription reads the key. It
 * continues only if the key shows that no message is lost. Suppose that its last message had the
 * version 7. If the key still has that version, nothing was published. With version 8, the key
 * holds the only new message, which is then delivered. With version 9, a message is lost, and the
 * subscription ends. It also ends if the cluster was restored, since the version then proves
 * nothing.
 *
 * <p>While the watcher is disconnected, the cluster can lose its data and use the same revisions
 * for other messages. No header need show that. So after a reconnection, the subscription reads the
 * key at the revision that the watcher resumes after, and ends if it has not received that message.
 * The watcher runs meanwhile.
 *
 * <p>A subscription is a chain of phases, each a watcher or a read. The current phase is the only
 * owner of the state, which is its {@link Position}. Its last act is to start the next phase or to
 * report the end, and {@link #close} only cancels it. The subscriber runs in the calls of the
 * watcher, so a slow one holds the watcher back.
 */
final class Subscription<T> implements Registration {
  private static final Log LOG = Log.of(Topic.class);
  private static final String OTHER_HISTORY =
      "the cluster has another history: its messages differ from those that were received";

  private final Client client;
  private final Bytes key;
  private final Codec<T> codec;
  private final Consumer<KeyValue> onStored;
  private final Topic.Subscriber<? super T> subscriber;
  private final Slot phase = new Slot();
  private volatile boolean isClosed;

  Subscription(
      Client client,
      Bytes key,
      Codec<T> codec,
      Consumer<KeyValue> onStored,
      Topic.Subscriber<? super T> subscriber) {
    this.client = client;
    this.key = key;
    this.codec = codec;
    this.onStored = onStored;
    this.subscriber = requireNonNull(subscriber, "subscriber");
  }

  /** Starts at a position that is not known yet. */
  void start(CompletableFuture<Position> position) {
    await(position, this::watch);
  }

  /** Starts or continues at a position. */
  void watch(Position position) {
    watch(new Events(position));
  }

  private void watch(Events events) {
    // The slot is registered before the watcher starts, since that may start the next phase at
    // once.
    Slot watcher = new Slot();
    phase.put(watcher);
    WatchListener listener = new WatchRetry(client, events, () -> watchAgain(events));
    Watcher started = client.watch().key(key).from(events.position.next()).listen(listener);
    watcher.put(started::close);
    events.watcher = started;
    if (events.isOtherHistory) {
      started.close();
    }
  }

  private void watchAgain(Events events) {
    if (!events.wasRefused) {
      LOG.warn("the cluster has no room for the watcher of topic {}; messages are delayed", key);
    }
    events.wasRefused = true;
    watch(events);
  }

  @Override
  public void close() {
    isClosed = true;
    phase.close();
  }

  private <R> void await(CompletableFuture<R> result, Consumer<R> then) {
    phase.put(() -> result.cancel(false));
    var _ =
        result.whenCompleteAsync(
            (value, failure) -> {
              if (failure == null) {
                then.accept(value);
              } else if (Failures.unwrap(failure) instanceof EtcdException e
                  && e.code() != StatusCode.CANCELLED) {
                end(new WatchEnd.Refused(String.valueOf(e.getMessage()), e.error()));
              } else {
                end(new WatchEnd.Closed());
              }
            },
            client.callbackExecutor());
  }

  /** Continues after a compaction if the key shows that no message is lost. */
  private void recover(Position position, WatchEnd.Compacted compacted, boolean wasLive) {
    CompletableFuture<Void> abandoned = new ParkingFuture<>();
    CompletableFuture<GetResult> reading =
        Retry.untilAnswered(client, () -> client.kv().get(key), failure -> abandoned.isDone());
    var _ = reading.whenComplete((read, failure) -> abandoned.complete(null));
    await(
        reading,
        read -> {
          KeyValue now = read.first().orElse(null);
          // Without an earlier sight of the key, its messages may have been deleted with it.
          boolean isSeen = position.isKnown() || wasLive;
          boolean isNext = now != null && isSeen && position.isFollowedBy(now);
          if (isNext || (position.isCurrent(now) && (isSeen || now != null))) {
            await(
                isRestored(compacted, read.revision()),
                isRestored -> resume(read, isNext, isRestored, compacted));
          } else {
            end(compacted);
          }
        });
  }

  /**
   * Finds out whether the compaction comes from a restore. It does if the revision has gone back. A
   * restore can also raise the revision, and begins a new Raft log. An entry of the log creates at
   * most one revision, so a growth by 1,000,000 with a log of 50 entries shows a restore too. The
   * factor of two is a margin, since the length of the log can come from a member that lags.
   */
  private CompletableFuture<Boolean> isRestored(WatchEnd.Compacted compacted, long revision) {
    long growth = revision - compacted.nextRevision();
    return client
        .maintenance()
        .status()
        .handle((status, failure) ->
            growth < 0
                || (failure == null
                    && status.raft().commitIndex() > 0
                    && growth / 2 > status.raft().commitIndex()));
  }

  private void resume(GetResult read, boolean isNext, boolean isRestored, WatchEnd compacted) {
    if (isRestored) {
      end(compacted);
      return;
    }
    if (isNext) {
      deliver(read.kvs().get(0));
    }
    watch(Position.after(read));
  }

  private void deliver(KeyValue kv) {
    if (isClosed) {
      return; // A closed watcher still finishes its batch.
    }
    onStored.accept(kv);
    T message;
    try {
      message = requireNonNull(codec.decode(kv.value()), "the codec returned null");
    } catch (Throwable e) {
      RuntimeException cause =
          e instanceof RuntimeException unchecked ? unchecked : new IllegalArgumentException(e);
      call(() -> subscriber.onUndecodable(kv.modRevision(), cause));
      return;
    }
    call(() -> subscriber.onMessage(message, kv.modRevision()));
  }

  private void end(WatchEnd end) {
    if (!(end instanceof WatchEnd.Closed)) {
      LOG.warn("the subscription of topic {} has ended: {}", key, end);
    }
    call(() -> subscriber.onEnded(end));
  }

  private static void call(Runnable subscriberCall) {
    Listeners.callLogged(
        LOG, "a subscriber threw; it still receives later messages", subscriberCall);
  }

  private final class Events implements WatchListener {
    private Position position;
    private volatile @Nullable Watcher watcher;
    private volatile boolean isOtherHistory;

    /** Completes when the last check is no longer worth repeating. */
    private CompletableFuture<Void> superseded = new ParkingFuture<>();

    /** Whether the watcher ran until a connection was lost. */
    private boolean wasLive;

    /**
     * Whether the cluster has had no room for the watcher since the last message. It limits the
     * warnings.
     */
    private boolean wasRefused;

    Events(Position position) {
      this.position = position;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      wasRefused = false;
      for (WatchEvent event : batch.events()) {
        KeyValue message = event instanceof WatchEvent.Put put ? put.kv() : null;
        position = Position.after(event.modRevision(), message);
        if (message != null) {
          deliver(message);
        }
      }
    }

    @Override
    public void onConnectionChange(boolean isConnected) {
      wasLive = true;
      Watcher resumed = watcher;
      if (isConnected && resumed != null) {
        check(position, resumed.nextRevision() - 1);
      }
    }

    /** Compares the key with what the watcher has delivered up to a revision. */
    private void check(Position delivered, long revision) {
      if (!delivered.isKnown() && revision < delivered.next()) {
        return; // Nothing was passed over, and the start may lie in the future.
      }
      superseded.complete(null);
      CompletableFuture<Void> own = new ParkingFuture<>();
      superseded = own;
      GetOptions then = GetOptions.DEFAULT.withRevision(revision);
      var _ =
          Retry.untilAnswered(
                  client, () -> client.kv().get(key, then), failure -> isClosed || own.isDone())
              .whenComplete((read, failure) -> {
                // The watcher itself reports a compaction or a refusal that concerns it.
                if (failure == null
                    ? read.first().filter(kv -> !delivered.isCurrent(kv)).isPresent()
                    : Failures.is(failure, EtcdError.FUTURE_REV)) {
                  abandon();
                }
              });
    }

    /** Ends the watcher, so that the end follows its last call. */
    private void abandon() {
      isOtherHistory = true;
      requireNonNull(watcher).close();
    }

    @Override
    public void onClosed(WatchEnd end) {
      superseded.complete(null);
      if (isOtherHistory && !isClosed) {
        end(new WatchEnd.Refused(OTHER_HISTORY, Optional.empty()));
      } else if (end instanceof WatchEnd.Compacted compacted) {
        recover(position, compacted, wasLive);
      } else {
        end(end);
      }
    }
  }
}
