package io.cornerstone.recipes.internal.ephemeral;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the contenders for a name, and at most a small page of the data below it. */
public final class Contenders {
  private static final GetOptions OLDEST =
      GetOptions.DEFAULT
          .withSort(GetOptions.SortTarget.CREATE_REVISION, GetOptions.SortOrder.ASCENDING)
          .withLimit(8);

  private static final GetOptions FIRST_PAGE = GetOptions.DEFAULT.withLimit(32);

  private Contenders() {}

  /**
   * Returns the contenders under a prefix, oldest first, converted by {@code view}. A contender
   * with a minimum hold or a delay has two keys with the same create revision; the key of its
   * session comes first.
   */
  public static <T> CompletableFuture<List<T>> read(
      Client client, Bytes prefix, Function<KeyValue, T> view) {
    return client
        .kv()
        .get(ContenderNames.range(prefix), FIRST_PAGE)
        .thenCompose(page -> readRest(client, prefix, page, view));
  }

  /** The first request of {@link #read}, as a part of a transaction. */
  public static Op firstPage(Bytes prefix) {
    return Op.get(ContenderNames.range(prefix), FIRST_PAGE);
  }

  /** Continues {@link #read} with the result of {@link #firstPage}. */
  public static <T> CompletableFuture<List<T>> readRest(
      Client client, Bytes prefix, GetResult page, Function<KeyValue, T> view) {
    return (page.more() ? readMany(client, prefix) : ParkingFuture.completedFuture(page.kvs()))
        .thenApply(keys -> inOrder(prefix, keys).map(view).toList());
  }

  /** The first of {@link #read}, without reading all others. */
  public static CompletableFuture<Optional<KeyValue>> oldest(Client client, Bytes prefix) {
    return client
        .kv()
        .get(ContenderNames.range(prefix), OLDEST)
        .thenCompose(page ->
            page.more() && inOrder(prefix, page.kvs()).findAny().isEmpty()
                ? readMany(client, prefix)
                : ParkingFuture.completedFuture(page.kvs()))
        .thenApply(keys -> inOrder(prefix, keys).findFirst());
  }

  private static Stream<KeyValue> inOrder(Bytes prefix, List<KeyValue> keys) {
    return keys.stream()
        .filter(kv -> ContenderNames.isContender(prefix, kv))
        .sorted(
            Comparator.comparingLong(KeyValue::createRevision)
                .thenComparing(kv -> isNamedByLeaseAlone(prefix, kv)));
  }

  /** Reads all keys if each has a lease. Otherwise some are data. */
  private static CompletableFuture<List<KeyValue>> readMany(Client client, Bytes prefix) {
    KeyRange range = ContenderNames.range(prefix);
    return client
        .txn()
        .when(new Compare.Lease(range, Relation.NOT_EQUAL, LeaseId.NONE))
        .then(Op.get(range))
        .commit()
        .thenCompose(response ->
            response.succeeded()
                ? ParkingFuture.completedFuture(response.get(0).kvs())
                : search(
                    client,
                    range,
                    new ContenderSearch(List.of(prefix), response.revision(), null)));
  }

  private static CompletableFuture<List<KeyValue>> search(
      Client client, KeyRange range, ContenderSearch search) {
    if (search.isFutile()) {
      return client.kv().get(range).thenApply(GetResult::kvs);
    }
    if (search.isDone()) {
      return ParkingFuture.completedFuture(search.found());
    }
    return client
        .txn()
        .then(search.next())
        .commit()
        .thenCompose(response -> {
          search.add(response, 0);
          return search(client, range, search);
        });
  }

  private static boolean isNamedByLeaseAlone(Bytes prefix, KeyValue kv) {
    return kv.key().equals(prefix.concat(Bytes.of(kv.lease().hex())));
  }
}
