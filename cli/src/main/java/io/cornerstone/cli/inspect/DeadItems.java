package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.Reads.await;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.FailureFormat;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.internal.layout.StoredFailure;
import io.cornerstone.recipes.queue.DeadLetter;
import io.cornerstone.recipes.queue.DeadLetters;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The dead letters of one queue. Its calls block. Reading writes nothing; each change opens a
 * session for its duration, as the queue's own classes need one.
 */
public final class DeadItems implements Letters {
  /** An id ends in two hexadecimal digits, so this many can share all but the last character. */
  private static final int SIBLINGS_MAX = 16;

  private static final int LETTERS_PER_TIMEOUT = 1_000;
  private static final Duration SESSION_TTL = Duration.ofSeconds(10);

  private final Client client;
  private final String queue;
  private final QueueKeys keys;

  DeadItems(Client client, String queue) {
    this.client = client;
    this.queue = queue;
    this.keys = new QueueKeys(queue);
  }

  /**
   * A page in the order of the queue.
   *
   * @param cursor empty for the first page
   */
  public Page<DeadItem> list(String cursor, int limit) {
    KeyRange all = keys.items(ItemPart.DEAD);
    Bytes from = cursor.isEmpty() ? all.key() : KeyOrder.successor(Cursor.decode(cursor).key());
    if (!all.contains(from)) {
      throw new IllegalArgumentException("the cursor belongs to another list: " + cursor);
    }
    GetOptions page = GetOptions.DEFAULT.withLimit(Inspector.requireLimit(limit));
    GetResult found = await(client.kv().get(KeyRange.between(from, all.rangeEnd()), page));
    GetOptions then = GetOptions.DEFAULT.withRevision(found.revision());
    List<CompletableFuture<Optional<DeadItem>>> reads =
        found.kvs().stream()
            .filter(keys::isDeadLetter)
            .flatMap(kv -> Queues.item(kv).stream())
            .map(item -> read(item, then))
            .toList();
    List<DeadItem> letters = new ArrayList<>();
    reads.forEach(read -> await(read).ifPresent(letters::add));
    Optional<String> next =
        found.more() ? Optional.of(found.kvs().getLast().key().hex()) : Optional.empty();
    return new Page<>(List.copyOf(letters), next, List.of());
  }

  CompletableFuture<Optional<DeadItem>> read(Recipe.Item item, GetOptions then) {
    return client
        .txn()
        .then(
            Op.get(KeyRange.single(keys.body(item.id())), then),
            Op.get(KeyRange.single(keys.lastError(item.id())), then))
        .commit()
        .thenApply(found -> {
          Optional<StoredFailure> failure =
              found.get(1).first().flatMap(kv -> FailureFormat.decode(kv.value()));
          return found.get(0).first().map(body -> DeadItem.of(item, body.value(), failure));
        });
  }

  /** Returns a letter to the queue. False if there is no such letter. */
  @Override
  public boolean retry(String itemId) {
    return change(itemId, DeadLetters::replay);
  }

  /** Deletes a letter with its payload. False if there is no such letter. */
  @Override
  public boolean drop(String itemId) {
    return change(itemId, DeadLetters::delete);
  }

  /** Returns the present letters to the queue, each once, and tells their number. */
  @Override
  public long retryAll() {
    return retryFirst(Long.MAX_VALUE);
  }

  /** As {@link #retryAll}, but stops after a number of letters. */
  public long retryFirst(long countMax) {
    GetOptions counting = GetOptions.DEFAULT.withCountOnly();
    long count = await(client.kv().get(keys.items(ItemPart.DEAD), counting)).count();
    long calls = 1 + Math.min(count, countMax) / LETTERS_PER_TIMEOUT;
    return withLetters(letters -> await(limited(letters.replayFirst(countMax), calls)));
  }

  /** Deletes the present letters, and tells their number. */
  @Override
  public long dropAll() {
    return withLetters(letters -> {
      long count = 0;
      List<DeadLetter<Bytes>> page = await(letters.first(DeadLetters.LIST_MAX));
      while (!page.isEmpty()) {
        page.stream().map(one -> limited(letters.delete(one), 1)).toList().forEach(Reads::await);
        count += page.size();
        page = await(letters.after(page.getLast().itemId(), DeadLetters.LIST_MAX));
      }
      return count;
    });
  }

  private interface Change
      extends BiFunction<DeadLetters<Bytes>, DeadLetter<Bytes>, CompletableFuture<Void>> {}

  /** Throws {@link IllegalArgumentException} if no item can have this id. */
  public static void requireId(String itemId) {
    ItemIds.requireId(itemId);
  }

  private boolean change(String itemId, Change change) {
    requireId(itemId);
    String before = itemId.substring(0, itemId.length() - 1);
    return withLetters(letters -> {
      Optional<DeadLetter<Bytes>> letter =
          await(letters.after(before, SIBLINGS_MAX)).stream()
              .filter(one -> one.itemId().equals(itemId))
              .findFirst();
      letter.ifPresent(one -> await(limited(change.apply(letters, one), 1)));
      return letter.isPresent();
    });
  }

  /** The queue repeats a write until the cluster answers, and an operator cannot wait for that. */
  private <T> CompletableFuture<T> limited(CompletableFuture<T> write, long calls) {
    return write.orTimeout(
        2 * calls * client.config().callTimeout().toMillis(), TimeUnit.MILLISECONDS);
  }

  private <T> T withLetters(Function<DeadLetters<Bytes>, T> work) {
    try (SessionKeeper sessions = SessionKeeper.start(client, SESSION_TTL);
        WorkQueue<Bytes> items = new WorkQueue<>(sessions, queue, Codec.BYTES)) {
      return work.apply(items.deadLetters());
    }
  }
}
