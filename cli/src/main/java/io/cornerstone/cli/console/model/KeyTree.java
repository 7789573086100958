package io.cornerstone.cli.console.model;

import static java.util.Objects.requireNonNull;

import io.cornerstone.cli.inspect.RecipeKeys;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.CompactedException;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.internal.keys.KeyOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of the keys under a prefix, without their values: one level of the tree, or the
 * matches of a search. A listing jumps over the content of folders. A page ends early when its time
 * is used up, since a range request of etcd takes longer the more keys follow.
 */
public final class KeyTree {
  private static final int ENTRIES_MAX = 100;
  private static final int LIST_BATCH = 200;
  private static final int SEARCH_BATCH = 5000;
  private static final int SEARCHED_MAX = 50_000;
  private static final long BUDGET_MILLIS = 400;

  /**
   * A key, or a folder: the keys that start with the same text up to a slash.
   *
   * @param keys the number of readable keys in a folder; 0 for a key
   * @param purpose what the recipes keep in a folder
   */
  public record Entry(
      Bytes key, long keys, long modRevision, boolean hasLease, Optional<String> purpose) {
    static Entry folder(Bytes name, long keys) {
      return new Entry(name, keys, 0, false, RecipeKeys.purposeOf(name));
    }

    Entry withLease() {
      return new Entry(key, keys, modRevision, true, purpose);
    }
  }

  /**
   * A page.
   *
   * @param next where the next page starts; null after the last
   * @param searched the number of keys that a search has compared
   * @param purpose what the recipes keep under the prefix
   */
  public record Page(
      List<Entry> entries, @Nullable Bytes next, long searched, Optional<String> purpose) {}

  /** The first keys of a span, and the number of all, at a revision. */
  private record Batch(Span span, GetResult result, long revision) {}

  private final Viewer viewer;
  private final Bytes prefix;
  private final List<Span> spans;
  private final long deadline;
  private final List<Entry> entries = new ArrayList<>();
  private @Nullable Batch ahead; // Read to count the folder before it.

  /** Prepares one call of {@link #list} or {@link #search}. */
  public KeyTree(Viewer viewer, Bytes prefix) {
    this.viewer = viewer;
    this.prefix = prefix;
    this.spans = viewer.readable(Span.prefix(prefix));
    this.deadline = viewer.clock().millis() + BUDGET_MILLIS;
  }

  /** Lists the keys and folders directly under the prefix, from a key on. */
  public Page list(Bytes from) {
    Bytes next = from;
    for (Span rest = rest(next); rest != null; rest = rest(next)) {
      if (!entries.isEmpty() && isOver()) {
        return page(rest.from(), 0);
      }
      next = addLevel(ahead != null && ahead.span.equals(rest) ? ahead : read(rest, LIST_BATCH, 0));
    }
    return page(null, 0);
  }

  /** Adds the entries of a batch, and returns the key to continue at; null at the end. */
  private @Nullable Bytes addLevel(Batch batch) {
    List<KeyValue> kvs = batch.result.kvs();
    int at = 0;
    while (at < kvs.size()) {
      KeyValue kv = kvs.get(at);
      if (entries.size() == ENTRIES_MAX) {
        return kv.key();
      }
      Bytes folder = folderOf(kv.key());
      if (folder == null) {
        entries.add(entry(kv));
        at++;
        continue;
      }
      int first = at;
      while (at < kvs.size() && kvs.get(at).key().startsWith(folder)) {
        at++;
      }
      if (at == kvs.size()) { // The folder may continue in later batches and spans.
        return addLastFolder(folder, batch, first);
      }
      entries.add(Entry.folder(folder, at - first));
    }
    return after(batch);
  }

  /** Adds the folder that a batch ends in, and returns the key to continue at; null at the end. */
  private @Nullable Bytes addLastFolder(Bytes folder, Batch batch, int keysBefore) {
    Span inside = Span.prefix(folder);
    Bytes end = requireNonNull(inside.until());
    Span behind = batch.span.startingAt(end).orElse(null);
    long keys = batch.result.count() - keysBefore;
    Bytes next = end;
    if (behind == null) {
      Bytes until = requireNonNull(batch.span.until());
      keys += inside.startingAt(until).map(this::count).orElse(0L);
    } else if (!batch.result.more()) {
      next = batch.span.until();
    } else {
      try { // Each read counts all keys that follow, so a difference spares counting them again.
        ahead = read(behind, LIST_BATCH, batch.revision);
        keys -= ahead.result.count();
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof CompactedException)) {
          throw e;
        }
        keys = count(inside);
      }
    }
    entries.add(Entry.folder(folder, Math.max(1, keys)));
    return next;
  }

  private @Nullable Bytes folderOf(Bytes key) {
    for (int at = prefix.size(); at < key.size(); at++) {
      if (key.unsignedAt(at) == '/') {
        return Bytes.of(Arrays.copyOf(key.toByteArray(), at + 1));
      }
    }
    return null;
  }

  private long count(Span within) {
    GetOptions counting = GetOptions.DEFAULT.withCountOnly();
    return viewer.readable(within).stream()
        .mapToLong(span -> viewer.client().kv().get(span.range(), counting).join().count())
        .sum();
  }

  /**
   * Finds the keys that contain a text, ignoring case, from a key on. All keys contain the prefix,
   * so only a text with a slash, which may be a whole path, is also compared with that.
   */
  public Page search(String text, Bytes from) {
    String wanted = text.toLowerCase(Locale.ROOT);
    int start = text.contains("/") ? 0 : prefix.size();
    long searched = 0;
    Bytes next = from;
    for (Span rest = rest(next); rest != null; rest = rest(next)) {
      if (searched > 0 && (isOver() || searched >= SEARCHED_MAX)) {
        return page(rest.from(), searched);
      }
      Batch batch = read(rest, SEARCH_BATCH, 0);
      for (KeyValue kv : batch.result.kvs()) {
        if (entries.size() == ENTRIES_MAX) {
          return page(kv.key(), searched);
        }
        searched++;
        String name = KeyText.format(kv.key().substring(start));
        if (name.toLowerCase(Locale.ROOT).contains(wanted)) {
          entries.add(entry(kv));
        }
      }
      next = after(batch);
    }
    return page(null, searched);
  }

  private Page page(@Nullable Bytes next, long searched) {
    List<Bytes> keys = entries.stream().filter(entry -> entry.keys == 0).map(Entry::key).toList();
    if (!keys.isEmpty() && entries.stream().noneMatch(Entry::hasLease)) {
      List<Bytes> leased = LeasedKeys.among(viewer.client(), keys).join();
      entries.replaceAll(
          entry -> entry.keys == 0 && leased.contains(entry.key) ? entry.withLease() : entry);
    }
    return new Page(entries, next, searched, RecipeKeys.purposeOf(prefix));
  }

  private boolean isOver() {
    return entries.size() == ENTRIES_MAX || viewer.clock().millis() >= deadline;
  }

  /** Returns the first readable span from a key on; null if there is none. */
  private @Nullable Span rest(@Nullable Bytes from) {
    if (from == null) {
      return null;
    }
    return spans.stream()
        .map(span -> span.startingAt(from))
        .flatMap(Optional::stream)
        .findFirst()
        .orElse(null);
  }

  /** Reads at a revision or, with 0, now. */
  private Batch read(Span span, int limit, long revision) {
    GetOptions options = GetOptions.DEFAULT.withKeysOnly().withLimit(limit).withRevision(revision);
    GetResult result = viewer.client().kv().get(span.range(), options).join();
    return new Batch(span, result, revision == 0 ? result.revision() : revision);
  }

  private static @Nullable Bytes after(Batch batch) {
    List<KeyValue> kvs = batch.result.kvs();
    return batch.result.more() ? KeyOrder.afterLast(kvs) : batch.span.until();
  }

  private static Entry entry(KeyValue kv) {
    return new Entry(kv.key(), 0, kv.modRevision(), !kv.lease().isNone(), Optional.empty());
  }
}
