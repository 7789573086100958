package io.cornerstone.recipes.sync.internal.barrier;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows the mark of a double barrier with one watcher, which serves both the entry and the exit
 * of a member. Only the steps of its {@link Round} may call it.
 */
final class MarkWatch {
  private record Wait(long fromRevision, LongPredicate condition, CompletableFuture<Long> result) {}

  private final Client client;
  private final Bytes mark;
  private final SerialExecutor steps;
  private final List<Wait> waits = new ArrayList<>();
  private @Nullable Copy copy; // Null while there is no watcher.

  MarkWatch(Client client, Bytes mark, SerialExecutor steps) {
    this.client = client;
    this.mark = mark;
    this.steps = steps;
  }

  /** Starts the watcher ahead of a wait, unless it runs. */
  void start() {
    if (copy == null) {
      copy = new Copy();
      copy.follower = RangeFollower.start(client, KeyRange.single(mark), copy);
    }
  }

  /**
   * Completes with the mod revision of the mark, or 0 if there is no mark, once that satisfies the
   * condition. States before {@code fromRevision} do not count.
   */
  CompletableFuture<Long> await(long fromRevision, LongPredicate condition) {
    Wait wait = new Wait(fromRevision, condition, new ParkingFuture<>());
    waits.add(wait);
    start();
    completeWaits();
    return wait.result();
  }

  /** Closes the watcher and drops all waits. A later wait starts a new watcher. */
  void stop() {
    if (copy != null) {
      copy.follower.close();
      copy = null;
    }
    waits.clear();
  }

  private void completeWaits() {
    for (Wait wait : waits) {
      if (copy != null
          && copy.revision >= wait.fromRevision()
          && wait.condition().test(copy.markedAt)) {
        wait.result().complete(copy.markedAt);
      }
    }
    waits.removeIf(wait -> wait.result().isDone());
  }

  private final class Copy implements RangeFollower.Listener {
    private Registration follower = () -> {};
    private long nextRevision; // Owned by the follower.
    private long revision = -1;
    private long markedAt;

    @Override
    public boolean needsEachRevision() {
      return true;
    }

    @Override
    public void onRevision(long next) {
      nextRevision = next;
    }

    @Override
    public void onKeys(Map<Bytes, KeyValue> keys) {
      long seenAt = nextRevision;
      long seen = keys.values().stream().mapToLong(KeyValue::modRevision).findAny().orElse(0);
      steps.execute(() -> {
        revision = seenAt;
        markedAt = seen;
        completeWaits();
      });
    }

    @Override
    public void onEnded(EtcdException cause) {
      steps.execute(() -> {
        if (equals(copy)) {
          waits.forEach(wait -> wait.result().completeExceptionally(cause));
          stop();
        }
      });
    }
  }
}
