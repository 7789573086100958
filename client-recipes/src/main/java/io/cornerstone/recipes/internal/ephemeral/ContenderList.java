package io.cornerstone.recipes.internal.ephemeral;

import static java.util.stream.Collectors.toMap;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.ContenderStatus;
import io.cornerstone.recipes.ContenderStatus.Side;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.HolderRule;
import io.cornerstone.recipes.internal.layout.HolderRule.Place;
import io.cornerstone.recipes.internal.layout.HolderRule.Request;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Reads who holds a lock or permits, and who waits. It needs no session, and writes nothing. */
public final class ContenderList {
  private final Client client;
  private final RecipeKind kind;
  private final String name;
  private final List<Bytes> prefixes;

  private ContenderList(Client client, RecipeKind kind, String name) {
    this.client = client;
    this.kind = kind;
    this.name = name;
    List<String> parts =
        kind == RecipeKind.READ_WRITE_LOCK ? List.of(KeyParts.READ, KeyParts.WRITE) : List.of("");
    this.prefixes = parts.stream().map(part -> Bytes.of(name + "/" + part)).toList();
  }

  /** The contenders of a lock, a semaphore or a read-write lock, oldest first. */
  public static CompletableFuture<List<ContenderStatus>> read(
      Client client, RecipeKind kind, String name) {
    ContenderList list = new ContenderList(client, kind, name);
    return client
        .txn()
        .then(list.prefixes.stream().map(Contenders::firstPage).toList())
        .commit()
        .thenCompose(
            pages -> list.keys(pages).thenCompose(keys -> list.describe(keys, pages.revision())));
  }

  private CompletableFuture<List<KeyValue>> keys(TxnResult firstPages) {
    CompletableFuture<List<KeyValue>> all = ParkingFuture.completedFuture(List.of());
    for (int i = 0; i < prefixes.size(); i++) {
      all =
          all.thenCombine(
              Contenders.readRest(client, prefixes.get(i), firstPages.get(i), kv -> kv),
              (earlier, more) -> Stream.concat(earlier.stream(), more.stream()).toList());
    }
    return all;
  }

  private CompletableFuture<List<ContenderStatus>> describe(List<KeyValue> keys, long firstRead) {
    if (keys.isEmpty()) {
      return ParkingFuture.completedFuture(List.of());
    }
    List<Place> places = HolderRule.places(kind, HolderRule.requests(keys));
    // The notes are read at a revision that has all these keys, since a holder may be gone by now.
    long revision = keys.stream().mapToLong(KeyValue::createRevision).reduce(firstRead, Math::max);
    return notes(revision)
        .thenApply(notes -> places.stream().map(place -> status(place, notes)).toList());
  }

  /** Empty if they cannot be read, as by a user who may only read the keys of the lock. */
  private CompletableFuture<Map<Bytes, KeyValue>> notes(long revision) {
    return client
        .kv()
        .get(ContenderNames.range(Note.key(name, "")), GetOptions.DEFAULT.withRevision(revision))
        .thenApply(read -> read.kvs().stream().collect(toMap(KeyValue::key, kv -> kv)))
        .exceptionally(failure -> Map.of());
  }

  private ContenderStatus status(Place place, Map<Bytes, KeyValue> notes) {
    Request request = place.request();
    return new ContenderStatus(
        place.isHolder(),
        request.first().createRevision(),
        kind == RecipeKind.SEMAPHORE ? request.keys().size() : 1,
        kind == RecipeKind.READ_WRITE_LOCK
            ? Optional.of(request.isWriter() ? Side.WRITE : Side.READ)
            : Optional.empty(),
        request
            .note(name, notes)
            .map(note -> note.identity().instance())
            .filter(instance -> !instance.isEmpty()));
  }
}
