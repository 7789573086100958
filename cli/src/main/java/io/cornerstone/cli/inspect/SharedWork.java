package io.cornerstone.cli.inspect;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.cornerstone.cli.inspect.Participant.Role;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import io.cornerstone.client.txn.Op;
import io.cornerstone.recipes.internal.layout.LimiterState;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.OnceRecord;
import io.cornerstone.recipes.internal.layout.PartitionFailures;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads partitions, rate limiters, and work that runs once. */
final class SharedWork {
  /** The owners, and a member with its note for each of them. */
  private static final int KEYS_MAX = 3 * PartitionKeys.COUNT_MAX;

  private SharedWork() {}

  static CompletableFuture<Optional<Recipe>> partitions(Client client, RecipeId id) {
    PartitionKeys layout = new PartitionKeys(id.name());
    KeyRange withNotes = KeyRange.between(Bytes.of(layout.groupName()), layout.owners().rangeEnd());
    return client
        .txn()
        .then(
            Op.get(withNotes, GetOptions.DEFAULT.withLimit(KEYS_MAX)),
            Op.get(layout.checkpoints(), GetOptions.DEFAULT.withCountOnly()),
            Op.get(layout.failures(), GetOptions.DEFAULT.withLimit(PartitionKeys.COUNT_MAX)))
        .commit()
        .thenApply(found ->
            partitions(
                id,
                Stream.concat(found.get(0).kvs().stream(), found.get(2).kvs().stream()).toList(),
                found.get(1).count(),
                found.revision()));
  }

  /** Empty without members, owners and checkpoints. Pure. */
  static Optional<Recipe> partitions(
      RecipeId id, List<KeyValue> kvs, long checkpoints, long revision) {
    PartitionKeys layout = new PartitionKeys(id.name());
    Map<Bytes, KeyValue> keys = kvs.stream().collect(Collectors.toMap(KeyValue::key, kv -> kv));
    List<PartitionKeys.Member> members = layout.membersAmong(kvs);
    List<PartitionKeys.Owner> owners =
        kvs.stream().flatMap(kv -> layout.owner(kv).stream()).toList();
    if (members.isEmpty() && owners.isEmpty() && checkpoints == 0) {
      return Optional.empty();
    }
    int count =
        members.isEmpty()
            ? owners.stream().mapToInt(PartitionKeys.Owner::count).max().orElse(0)
            : PartitionKeys.countInForce(members).orElseThrow();
    List<PartitionKeys.Member> active =
        members.stream().filter(one -> one.count() == count).toList();
    Map<LeaseId, List<PartitionKeys.Owner>> bySession = new LinkedHashMap<>();
    owners.forEach(
        one -> bySession.computeIfAbsent(one.lease(), lease -> new ArrayList<>()).add(one));
    List<Recipe.Share> shares = new ArrayList<>();
    for (PartitionKeys.Member member : members) {
      KeyValue kv = requireNonNull(keys.get(member.key()));
      List<Integer> owned =
          numbers(requireNonNullElse(bySession.remove(member.lease()), List.of()));
      int rank = active.indexOf(member);
      int target = rank < 0 ? 0 : PartitionKeys.share(count, active.size(), rank);
      Role role = owned.isEmpty() ? Role.MEMBER : Role.HOLDER;
      Participant who =
          Participant.instance(
              kv, member.instance(), role, Note.writtenWith(layout.groupName(), kv, keys));
      shares.add(
          new Recipe.Share(
              who,
              member.count(),
              owned,
              target,
              false,
              failures(keys.get(layout.failuresKey(member.lease())), owned)));
    }
    for (List<PartitionKeys.Owner> left : bySession.values()) {
      PartitionKeys.Owner first = left.get(0);
      KeyValue kv = requireNonNull(keys.get(layout.ownerKey(first.count(), first.partition())));
      Participant who =
          Participant.instance(kv, PartitionKeys.instanceOf(kv), Role.HOLDER, Optional.empty());
      shares.add(
          new Recipe.Share(who, first.count(), numbers(left), 0, true, PartitionFailures.NONE));
    }
    Set<Integer> taken =
        Set.copyOf(numbers(owners.stream().filter(one -> one.count() == count).toList()));
    List<Integer> unowned =
        IntStream.range(0, count).filter(one -> !taken.contains(one)).boxed().toList();
    return Optional.of(
        new Recipe.Partitions(id, count, List.copyOf(shares), unowned, checkpoints, revision));
  }

  private static PartitionFailures failures(@Nullable KeyValue report, List<Integer> owned) {
    return Optional.ofNullable(report)
        .flatMap(kv -> PartitionFailures.decode(kv.value()))
        .orElse(PartitionFailures.NONE)
        .among(owned);
  }

  private static List<Integer> numbers(List<PartitionKeys.Owner> owners) {
    return owners.stream().map(PartitionKeys.Owner::partition).toList();
  }

  static CompletableFuture<Optional<Recipe>> limiter(
      Client client, RecipeId id, InstantSource clock) {
    return client
        .kv()
        .get(LimiterState.key(id.name()))
        .thenApply(found ->
            found
                .first()
                .flatMap(kv -> LimiterState.decode(kv.value()))
                .map(state ->
                    new Recipe.Limiter(
                        id,
                        state.rate(),
                        state.available(clock.instant()),
                        Instant.EPOCH.plusNanos(state.writtenNanos()),
                        found.revision())));
  }

  static CompletableFuture<Optional<Recipe>> once(Client client, RecipeId id) {
    RecipeId lock = new RecipeId(RecipeId.Shape.LINE, OnceRecord.lockName(id.name()));
    return client
        .kv()
        .get(OnceRecord.key(id.name()))
        .thenCompose(found -> {
          Optional<OnceRecord> completion =
              found.first().flatMap(kv -> OnceRecord.decode(kv.value()));
          return Reads.line(client, lock, found.revision())
              .thenApply(keys ->
                  once(
                      id,
                      completion,
                      Lines.describe(lock, keys, List.of(RecipeKind.LOCK)),
                      keys.revision()));
        });
  }

  private static Optional<Recipe> once(
      RecipeId id, Optional<OnceRecord> completion, Optional<Recipe.Line> lock, long revision) {
    return completion.isEmpty() && lock.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Recipe.Once(
                id, completion, lock.map(Recipe::participants).orElse(List.of()), revision));
  }
}
