package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.Reads.await;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import io.cornerstone.recipes.internal.operator.TimerControl;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** The timers with one name. Its calls block. */
public final class TimerList implements Letters {
  private static final GetOptions COUNT = GetOptions.DEFAULT.withCountOnly();

  private final TimerControl store;

  public TimerList(Client client, String name) {
    this.store = new TimerControl(client, new TimerKeys(name));
  }

  /**
   * The timers that a name of dead letters stands for. A queue with the same name comes first, and
   * the timers are then {@code NAME!timers}.
   */
  public static Optional<TimerList> behind(Client client, String name) {
    if (name.endsWith(TimerKeys.SUFFIX)) {
      return Optional.of(
          new TimerList(client, name.substring(0, name.length() - TimerKeys.SUFFIX.length())));
    }
    TimerList timers = new TimerList(client, name);
    return timers.exist()
            && await(Queues.find(client, name).exceptionally(TimerList::noneIfDenied)).isEmpty()
        ? Optional.of(timers)
        : Optional.empty();
  }

  private boolean exist() {
    return hasAny(store.list("", "", 1));
  }

  /** False also for a user who may not read the timers, such as one with a role for a queue. */
  public boolean hasDeadLetters() {
    return hasAny(store.deadLetters("", "", 1));
  }

  private static boolean hasAny(CompletableFuture<List<TimerControl.Entry>> read) {
    return await(
            read.thenApply(page -> page.stream().findAny()).exceptionally(TimerList::noneIfDenied))
        .isPresent();
  }

  private static <T> Optional<T> noneIfDenied(Throwable failure) {
    if (Failures.isDenied(failure)) {
      return Optional.empty();
    }
    throw new CompletionException(Failures.unwrap(failure));
  }

  /** Empty if there are neither timers nor handlers. */
  static CompletableFuture<Optional<Recipe>> read(Client client, RecipeId id, Instant now) {
    TimerKeys keys = new TimerKeys(id.name());
    KeyRange later = keys.queue().usualItems(ItemPart.LATER);
    return client
        .txn()
        .then(
            Op.get(KeyRange.prefix(keys.state("")), COUNT),
            Op.get(keys.allFailed(), COUNT),
            Op.get(later, GetOptions.DEFAULT.withLimit(1)),
            Op.get(keys.allPaused(), COUNT))
        .commit()
        .thenCombine(
            Queues.read(client, new RecipeId(RecipeId.Shape.QUEUE, keys.queueName()), now),
            (found, queue) ->
                found.get(0).count() == 0 && queue.isEmpty()
                    ? Optional.empty()
                    : Optional.of(describe(id, found, queue.map(Recipe.Queue.class::cast))));
  }

  private static Recipe describe(RecipeId id, TxnResult found, Optional<Recipe.Queue> queue) {
    return new Recipe.Timers(
        id,
        found.get(0).count(),
        queue.map(Recipe.Queue::waiting).orElse(0L),
        found.get(1).count(),
        found.get(3).count(),
        found
            .get(2)
            .first()
            .filter(new TimerKeys(id.name()).queue()::isItem)
            .map(kv -> Instant.ofEpochMilli(QueueKeys.dueMillis(kv.key()))),
        queue.map(Recipe::progress).orElse(Progress.NONE),
        queue.map(Recipe::participants).orElse(List.of()),
        found.revision());
  }

  /**
   * A page of the timers whose keys have a prefix, in the order of the keys.
   *
   * @param cursor empty for the first page
   */
  public Page<TimerControl.Entry> list(
      String prefix, boolean onlyFailed, String cursor, int limit) {
    String after = cursor.isEmpty() ? "" : Cursor.decode(cursor).key().utf8();
    int count = Math.min(Inspector.requireLimit(limit), TimerControl.PAGE_MAX);
    List<TimerControl.Entry> page = entries(prefix, onlyFailed, after, count);
    Optional<String> next =
        page.size() < count || entries(prefix, onlyFailed, page.get(count - 1).key(), 1).isEmpty()
            ? Optional.empty()
            : Optional.of(Bytes.of(page.get(count - 1).key()).hex());
    return new Page<>(page, next, List.of());
  }

  private List<TimerControl.Entry> entries(
      String prefix, boolean onlyFailed, String after, int count) {
    return await(
        onlyFailed ? store.deadLetters(prefix, after, count) : store.list(prefix, after, count));
  }

  /** False if there is no such timer. */
  public boolean cancel(String key) {
    return await(store.cancel(key));
  }

  /** False if there is no such timer. */
  public boolean pause(String key) {
    return await(store.pause(key));
  }

  /** False if there is no such timer. */
  public boolean resume(String key) {
    return await(store.resume(key));
  }

  /**
   * False if there is no such timer.
   *
   * @throws IllegalStateException if the run of an earlier such call or of a retry has not ended
   */
  public boolean runNow(String key) {
    return await(store.runNow(key));
  }

  /** False if the timer has no dead letter that can be replayed now. */
  @Override
  public boolean retry(String key) {
    return await(store.replay(key));
  }

  @Override
  public boolean drop(String key) {
    return await(store.get(key)).map(timer -> await(dismiss(timer))).orElse(false);
  }

  /** False if the timer has no dead letter with this due time. */
  public boolean dismiss(String key, Instant scheduledAt) {
    return await(store.dismiss(key, scheduledAt));
  }

  private CompletableFuture<Boolean> dismiss(TimerControl.Entry timer) {
    return timer
        .state()
        .deadLetter()
        .map(time -> store.dismiss(timer.key(), time))
        .orElseGet(() -> CompletableFuture.completedFuture(false));
  }

  @Override
  public long retryAll() {
    return changeAll(timer -> store.replay(timer.key()));
  }

  @Override
  public long dropAll() {
    return changeAll(this::dismiss);
  }

  /** Passes each key once, so it ends although the letters may come back at once. */
  private long changeAll(Function<TimerControl.Entry, CompletableFuture<Boolean>> change) {
    long count = 0;
    List<TimerControl.Entry> page = await(store.deadLetters("", "", TimerControl.PAGE_MAX));
    while (!page.isEmpty()) {
      for (CompletableFuture<Boolean> changed : page.stream().map(change).toList()) {
        count += await(changed) ? 1 : 0;
      }
      page = await(store.deadLetters("", page.getLast().key(), TimerControl.PAGE_MAX));
    }
    return count;
  }
}
