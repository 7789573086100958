package io.cornerstone.cli.inspect;

import static io.cornerstone.cli.inspect.Reads.await;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys.ItemPart;
import io.cornerstone.recipes.queue.WorkQueue;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The items of one queue that wait for a time: after a delayed put, or a failure. Its calls block.
 */
public final class DelayedItems {
  private static final int KEYS_PER_SEARCH = 10_000;
  private static final Duration SESSION_TTL = Duration.ofSeconds(10);

  private final Client client;
  private final String queue;
  private final QueueKeys keys;

  /** A delayed item. Its content is shown as that of a dead letter is. */
  public record Delayed(Instant dueAt, DeadItem content) {}

  public DelayedItems(Client client, String queue) {
    this.client = client;
    this.queue = queue;
    this.keys = new QueueKeys(queue);
  }

  /**
   * A page in the order of the times.
   *
   * @param deduplicationKey lists only the item that has it; empty for all
   * @param cursor empty for the first page
   */
  public Page<Delayed> list(String deduplicationKey, String cursor, int limit) {
    KeyRange all = keys.items(ItemPart.LATER);
    Bytes from = cursor.isEmpty() ? all.key() : KeyOrder.successor(Cursor.decode(cursor).key());
    if (!all.contains(from)) {
      throw new IllegalArgumentException("the cursor belongs to another list: " + cursor);
    }
    KeyRange rest = KeyRange.between(from, all.rangeEnd());
    if (deduplicationKey.isEmpty()) {
      return page(rest, Inspector.requireLimit(limit), id -> true);
    }
    Optional<String> id =
        await(client.kv().get(keys.unique(ItemIds.hash(deduplicationKey))))
            .first()
            .map(kv -> kv.value().utf8());
    return id.map(one -> find(one, rest))
        .orElse(new Page<>(List.of(), Optional.empty(), List.of()));
  }

  /** The id tells the time of a delayed put, but not that of a retry. */
  private Page<Delayed> find(String id, KeyRange rest) {
    Page<Delayed> first =
        page(KeyRange.single(keys.later(ItemIds.firstDueMillis(id), id)), 1, id::equals);
    return first.items().isEmpty() ? page(rest, KEYS_PER_SEARCH, id::equals) : first;
  }

  private Page<Delayed> page(KeyRange range, int limit, Predicate<String> isWanted) {
    GetResult found = await(client.kv().get(range, GetOptions.DEFAULT.withLimit(limit)));
    GetOptions then = GetOptions.DEFAULT.withRevision(found.revision());
    DeadItems contents = new DeadItems(client, queue);
    List<CompletableFuture<Optional<Delayed>>> reads = new ArrayList<>();
    for (KeyValue kv : found.kvs()) {
      if (keys.isItem(kv) && isWanted.test(ItemIds.idOf(kv.key()))) {
        Instant dueAt = Instant.ofEpochMilli(QueueKeys.dueMillis(kv.key()));
        reads.add(
            contents
                .read(Queues.item(kv).orElseThrow(), then)
                .thenApply(content -> content.map(one -> new Delayed(dueAt, one))));
      }
    }
    Optional<String> next =
        found.more() ? Optional.of(found.kvs().getLast().key().hex()) : Optional.empty();
    return new Page<>(
        reads.stream().flatMap(read -> await(read).stream()).toList(), next, List.of());
  }

  /** False if the item is taken, a dead letter, or gone. */
  public boolean cancel(String itemId) {
    ItemIds.requireId(itemId);
    long timeoutMillis = 2 * client.config().callTimeout().toMillis();
    try (SessionKeeper sessions = SessionKeeper.start(client, SESSION_TTL);
        WorkQueue<Bytes> items = new WorkQueue<>(sessions, queue, Codec.BYTES)) {
      return await(items.cancel(itemId).orTimeout(timeoutMillis, TimeUnit.MILLISECONDS));
    }
  }
}
