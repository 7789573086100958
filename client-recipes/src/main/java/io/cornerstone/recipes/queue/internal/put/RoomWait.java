package io.cornerstone.recipes.queue.internal.put;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.watch.WatchBatch;
import io.cornerstone.client.watch.WatchEnd;
import io.cornerstone.client.watch.WatchListener;
import io.cornerstone.client.watch.Watcher;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.Hold;
import io.cornerstone.recipes.internal.contention.Acquirer;
import io.cornerstone.recipes.internal.ephemeral.QueueRule;
import io.cornerstone.recipes.internal.hold.OwnedKey;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.internal.watch.WatchRetry;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The place of a producer in the line of those that wait for room. When an item leaves the queue,
 * the first one tries again at once. The others do so after a pause, since the first may be dead.
 * The line only saves requests; puts are correct without it.
 *
 * <p>Belongs to the executor of the producer: only its steps call these methods.
 */
final class RoomWait {
  private static final Log LOG = Log.of(RoomWait.class);
  private static final Duration TURN_WAIT = Duration.ofMillis(500);

  /** etcd before 3.4.36 and 3.5.18 omits the deletions of a revision that it has just compacted. */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  private final SerialExecutor owner;
  private final Session session;
  private final QueueKeys layout;
  private final CompletableFuture<Hold> turn;
  private @Nullable Wait current;

  /** Joins the line. */
  RoomWait(SerialExecutor owner, Session session, QueueKeys layout) {
    this.owner = owner;
    this.session = session;
    this.layout = layout;
    QueueRule line = new QueueRule.Exclusive(layout.writersInLine(), Bytes.EMPTY, Optional.empty());
    this.turn = new Acquirer<Hold>(session, line, OwnedKey::new).acquire();
    owner.whenDone(
        turn,
        first -> {
          if (current != null && current.hasChanged) {
            current.end();
          }
        },
        failure -> LOG.debug("a producer is not in the line of those that wait", failure));
  }

  /** Runs a step when there may be more room than at a revision, or the session has ended. */
  void await(long revision, Runnable onRoom, Consumer<Throwable> onRefused) {
    Wait wait = new Wait(onRoom, onRefused);
    current = wait;
    wait.parts.add(session.onEnded(last -> owner.execute(wait::end)));
    wait.parts.add(owner.schedule(RECHECK, wait::end));
    Watcher watcher =
        session
            .client()
            .watch()
            .range(layout.backlog())
            .withoutPuts()
            .from(revision + 1)
            .listen(new WatchRetry(session.client(), wait));
    wait.parts.add(watcher::close);
  }

  /** Leaves the line. No step of {@link #await} runs afterwards. */
  void leave() {
    stopWaiting();
    turn.cancel(true);
    owner.whenDone(turn, Hold::release, neverFirst -> {});
  }

  private void stopWaiting() {
    if (current != null) {
      current.parts.forEach(Registration::close);
      current = null;
    }
  }

  private final class Wait implements WatchListener {
    final List<Registration> parts = new ArrayList<>();
    final Runnable onRoom;
    final Consumer<Throwable> onRefused;
    boolean hasChanged;

    Wait(Runnable onRoom, Consumer<Throwable> onRefused) {
      this.onRoom = onRoom;
      this.onRefused = onRefused;
    }

    @Override
    public void onEvents(WatchBatch batch) {
      if (!batch.events().isEmpty()) {
        changed();
      }
    }

    private void changed() {
      owner.execute(() -> {
        if (turn.isDone() && !turn.isCompletedExceptionally()) {
          end();
        } else if (current == this && !hasChanged) {
          hasChanged = true;
          parts.add(owner.schedule(TURN_WAIT, this::end));
        }
      });
    }

    @Override
    public void onClosed(WatchEnd end) {
      KeyWatch.refusal(end)
          .ifPresentOrElse(
              reason -> owner.execute(() -> end(() -> onRefused.accept(reason))), this::changed);
    }

    void end() {
      end(onRoom);
    }

    private void end(Runnable next) {
      if (current == this) {
        stopWaiting();
        next.run();
      }
    }
  }
}
