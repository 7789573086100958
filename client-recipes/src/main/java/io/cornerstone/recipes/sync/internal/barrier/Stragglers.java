package io.cornerstone.recipes.sync.internal.barrier;

import com.google.common.collect.Comparators;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Waits until all members of a round of a double barrier have left, without reading them all.
 *
 * <p>The last member that leaves deletes the mark of the round, which wakes the others. A member
 * that dies cannot do that, so each waiter also finds one remaining member, and follows it until it
 * is gone. It pauses before it follows a member, so members that leave together need no further
 * watcher. Each pause is twice as long as the last, up to a limit, which bounds the requests if the
 * members leave one after the other.
 */
public final class Stragglers {
  private static final Duration PAUSE_FIRST = Duration.ofMillis(200);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(1);

  /** An entry may have only a second, and a straggler that does not wait deletes no mark. */
  private static final Duration PAUSE_BEFORE_ENTRY = Duration.ofMillis(50);

  private static final int PAGE_FIRST = 2; // A member, and possibly the mark.

  private final Client client;
  private final Bytes prefix;
  private final Bytes mark;
  private final Duration pauseMax;
  private final SerialExecutor serial;
  private final CompletableFuture<Void> gone = new ParkingFuture<>();
  private @Nullable CompletableFuture<?> markChange;
  private @Nullable CompletableFuture<Void> departure;
  private Duration pause;
  private boolean hasMarkChanged;
  private long markedAt; // Members that entered after this revision belong to the next round.

  private Stragglers(Client client, Bytes prefix, Duration pause, Duration pauseMax) {
    this.client = client;
    this.prefix = prefix;
    this.mark = prefix.concat(Bytes.of(KeyParts.COMPLETE));
    this.pause = pause;
    this.pauseMax = pauseMax;
    this.serial = new SerialExecutor(Environment.of(client));
  }

  /**
   * Completes when all have left. Cancelling the future ends the wait.
   *
   * @param nextMark completes when another round replaces the mark. The caller watches the mark,
   *     and reacts to its deletion itself.
   */
  static CompletableFuture<Void> of(
      Client client, Bytes prefix, long markedAt, CompletableFuture<?> nextMark) {
    Stragglers stragglers = new Stragglers(client, prefix, PAUSE_FIRST, PAUSE_MAX);
    stragglers.serial.execute(() -> {
      stragglers.start(markedAt);
      stragglers.findAfter(nextMark);
    });
    return stragglers.gone;
  }

  /**
   * Completes when all have left a round that the caller has left earlier. Completing the future in
   * another way ends the wait.
   */
  public static CompletableFuture<Void> ofEarlierRound(Client client, String name, long markedAt) {
    Stragglers stragglers =
        new Stragglers(client, Bytes.of(name + "/"), PAUSE_BEFORE_ENTRY, PAUSE_BEFORE_ENTRY);
    stragglers.startWithinStoredMark(markedAt);
    return stragglers.gone;
  }

  /**
   * After a restore, a member that waits for the caller's entry can be older than the remembered
   * revision. It is never older than the stored mark, which would have let it in.
   */
  private void startWithinStoredMark(long remembered) {
    serial.whenDone(
        Retry.untilAnswered(client, () -> client.kv().get(mark), failure -> gone.isDone()),
        read -> start(Math.min(remembered, read.first().map(KeyValue::modRevision).orElse(0L))),
        this::fail);
  }

  private void start(long revision) {
    markedAt = revision;
    if (markedAt == 0) { // The mark was deleted, by the last member or from outside.
      serial.deliver(() -> gone.complete(null));
    } else {
      serial.whenDone(gone, () -> stop());
      find(PAGE_FIRST);
    }
  }

  private void find(long limit) {
    if (gone.isDone()) {
      return;
    }
    GetOptions youngest =
        GetOptions.DEFAULT
            .withCreateRevision(0, markedAt - 1)
            .withSort(GetOptions.SortTarget.CREATE_REVISION, GetOptions.SortOrder.DESCENDING)
            .withLimit(limit);
    serial.whenDone(
        Retry.untilAnswered(
            client,
            () -> client.kv().get(ContenderNames.range(prefix), youngest),
            failure -> gone.isDone()),
        page -> found(page, limit),
        this::fail);
  }

  private void found(GetResult page, long limit) {
    KeyValue member =
        page.kvs().stream()
            .filter(kv -> ContenderNames.isContender(prefix, kv))
            .findFirst()
            .orElse(null);
    if (member == null && page.more()) {
      find(limit * 8);
    } else if (member == null) {
      serial.deliver(() -> gone.complete(null));
    } else if (!gone.isDone()) {
      serial.schedule(hasMarkChanged ? Duration.ZERO : pause, () -> follow(member));
      pause = Comparators.min(pause.multipliedBy(2), pauseMax);
      if (markChange == null) {
        findAfter(changeOf(mark, markedAt));
      }
    }
  }

  private void follow(KeyValue member) {
    if (gone.isDone()) {
      return;
    }
    cancel(departure);
    departure = changeOf(member.key(), member.modRevision());
    serial.whenDone(departure, done -> find(PAGE_FIRST), this::fail);
  }

  private void findAfter(CompletableFuture<?> changeOfMark) {
    markChange = changeOfMark;
    serial.whenDone(
        changeOfMark,
        done -> {
          hasMarkChanged = true;
          find(PAGE_FIRST);
        },
        this::fail);
  }

  private CompletableFuture<Void> changeOf(Bytes key, long modRevision) {
    return RangeFollower.await(
        client,
        KeyRange.single(key),
        keys -> keys.values().stream().noneMatch(kv -> kv.modRevision() == modRevision));
  }

  private void fail(Throwable failure) {
    if (!(failure instanceof CancellationException)) {
      serial.deliver(() -> gone.completeExceptionally(failure));
    }
  }

  private void stop() {
    cancel(markChange);
    cancel(departure);
  }

  private static void cancel(@Nullable CompletableFuture<?> wait) {
    if (wait != null) {
      wait.cancel(false);
    }
  }
}
