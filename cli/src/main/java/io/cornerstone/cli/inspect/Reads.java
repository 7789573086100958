package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.internal.keys.KeyOrder;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Failures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Reads the keys of one recipe at one revision, within bounds. */
final class Reads {
  private static final int PAGE_FIRST = 200;
  private static final int PAGE_NEXT = 2_000;
  private static final int PAGES_MAX = 10;

  private Reads() {}

  /**
   * What was read.
   *
   * @param isComplete false if a range has more keys than were read
   */
  record Keys(Map<Bytes, KeyValue> all, boolean isComplete, long revision) {
    Keys with(List<KeyValue> more, boolean isWhole) {
      Map<Bytes, KeyValue> merged = new HashMap<>(all);
      more.forEach(kv -> merged.put(kv.key(), kv));
      return new Keys(merged, isComplete && isWhole, revision);
    }
  }

  /** The keys of a recipe that is no queue, at a revision or, with 0, now. */
  static CompletableFuture<Keys> line(Client client, RecipeId id, long revision) {
    if (id.shape() == RecipeId.Shape.TIMED) {
      return ranges(client, List.of(id.range()), revision);
    }
    List<KeyRange> own = new ArrayList<>();
    List<KeyRange> beside = new ArrayList<>(List.of(KeyRange.prefix(id.name() + "!")));
    String folder = id.name() + "/";
    if (id.shape() == RecipeId.Shape.READ_WRITE) {
      for (String side : Lines.folders(id)) {
        own.add(KeyRange.prefix(side));
        beside.add(KeyRange.prefix(side.substring(0, side.length() - 1) + "!"));
      }
    } else { // What can start with a lease, but for the items of a queue with the same name.
      QueueKeys queue = new QueueKeys(id.name());
      KeyRange bodies = queue.all(QueueKeys.ItemPart.BODY);
      KeyRange dead = queue.allDead();
      own.add(KeyRange.between(Bytes.of(folder + "-"), bodies.key()));
      own.add(KeyRange.between(bodies.rangeEnd(), dead.key()));
      own.add(KeyRange.between(dead.rangeEnd(), Bytes.of(folder + "g")));
    }
    return withOptional(client, own, beside, revision);
  }

  /** Does without the optional ranges if the user may not read them. */
  static CompletableFuture<Keys> withOptional(
      Client client, List<KeyRange> needed, List<KeyRange> optional, long revision) {
    List<KeyRange> all = new ArrayList<>(needed);
    all.addAll(optional);
    return ranges(client, all, revision)
        .exceptionallyCompose(failure ->
            isDenied(failure)
                ? ranges(client, needed, revision)
                : CompletableFuture.failedFuture(failure));
  }

  static CompletableFuture<Keys> ranges(Client client, List<KeyRange> ranges, long revision) {
    GetOptions first = GetOptions.DEFAULT.withLimit(PAGE_FIRST).withRevision(revision);
    return client
        .txn()
        .then(ranges.stream().map(range -> Op.get(range, first)).toList())
        .commit()
        .thenCompose(found -> {
          CompletableFuture<Keys> keys =
              CompletableFuture.completedFuture(
                  new Keys(Map.of(), true, revision == 0 ? found.revision() : revision));
          for (int i = 0; i < ranges.size(); i++) {
            KeyRange range = ranges.get(i);
            GetResult page = found.get(i);
            keys = keys.thenCompose(sofar -> rest(client, range, page, sofar, PAGES_MAX));
          }
          return keys;
        });
  }

  private static CompletableFuture<Keys> rest(
      Client client, KeyRange range, GetResult page, Keys before, int pagesLeft) {
    Keys keys = before.with(page.kvs(), !page.more() || pagesLeft > 0);
    if (!page.more() || pagesLeft == 0) {
      return CompletableFuture.completedFuture(keys);
    }
    Bytes from = next(range, page.kvs().getLast().key());
    if (from.compareTo(range.rangeEnd()) >= 0) {
      return CompletableFuture.completedFuture(keys);
    }
    return client
        .kv()
        .get(
            KeyRange.between(from, range.rangeEnd()),
            GetOptions.DEFAULT.withLimit(PAGE_NEXT).withRevision(keys.revision()))
        .thenCompose(next -> rest(client, range, next, keys, pagesLeft - 1));
  }

  /** Steps over a folder of other keys, such as those of a lock {@code a/b} in lock {@code a}. */
  private static Bytes next(KeyRange range, Bytes last) {
    String text = last.utf8();
    int slash = text.indexOf('/', RecipeKeys.folder(range.key()).length());
    boolean isNested = slash >= 0 && !RecipeKeys.isBeside(last) && Bytes.of(text).equals(last);
    return isNested
        ? KeyRange.prefix(text.substring(0, slash + 1)).rangeEnd()
        : KeyOrder.successor(last);
  }

  static boolean isDenied(Throwable failure) {
    return Failures.unwrap(failure) instanceof EtcdException refused
        && refused.code() == StatusCode.PERMISSION_DENIED;
  }

  /** Waits for a result, and throws a failure unwrapped. An interrupt cancels the work. */
  static <T> T await(CompletableFuture<T> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      throw Failures.unwrap(e.getCause() == null ? e : e.getCause())
              instanceof RuntimeException known
          ? known
          : new IllegalStateException("the cluster has not answered; a change may still happen", e);
    } catch (InterruptedException e) {
      future.cancel(true);
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted");
    }
  }
}
