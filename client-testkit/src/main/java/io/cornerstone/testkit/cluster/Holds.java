package io.cornerstone.testkit.cluster;

import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.lease.LeaseId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the holders of names among the keys of a store. Pure. It reads the documented keys of the
 * recipes, so the kit needs none of their classes.
 */
final class Holds {
  /** The key of a contender, in our form or in that of etcd's own recipes. */
  private static final Pattern CONTENDER =
      Pattern.compile("(.+)/(-?[0-9a-f]{1,16})(-[0-9]+)?", Pattern.DOTALL);

  private static final Pattern JOB =
      Pattern.compile("(.*?)cornerstone/jobs/live/(.+)!(running|instances)", Pattern.DOTALL);
  private static final Pattern READ_OR_WRITE = Pattern.compile("/(read|write)\\z");
  private static final Pattern TAKEN = Pattern.compile("(.+?)(!timers)?/taken", Pattern.DOTALL);
  private static final Pattern ITEM_ID = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{16}-[^/]+");
  private static final Pattern BOOKKEEPING =
      Pattern.compile("!(about|release|force|partitions/[a-z]+)\\z");
  private static final int LISTED_MAX = 50;

  private final List<Place> places;

  /** The places under {@code a/read} and {@code a/write}, as those of the read-write lock a. */
  private final List<Place> readersAndWriters;

  /** The taken items, by the name of their queue or their timers. */
  private final List<Place> takenItems;

  /**
   * A key with which a session holds a name, or waits for it.
   *
   * @param fullName the name with all prefixes
   * @param keyPrefix that of the session's client; empty if it has none or is not known
   * @param keys what the keys of all contenders for the name begin with
   * @param canHold false for an instance that only offers to run a job
   */
  record Place(String fullName, String keyPrefix, String keys, LeaseId lease, boolean canHold) {
    /** Returns the name that the application uses. */
    String name() {
      return fullName.startsWith(keyPrefix) ? fullName.substring(keyPrefix.length()) : fullName;
    }
  }

  /**
   * @param keyPrefixes returns the key prefix of the client that keeps a lease alive
   */
  Holds(List<KeyValue> store, Function<LeaseId, String> keyPrefixes) {
    List<KeyValue> leased =
        store.stream()
            .filter(kv -> !kv.lease().isNone())
            .sorted(Comparator.comparingLong(KeyValue::createRevision))
            .toList();
    Function<KeyValue, Stream<Place>> placeOf =
        kv -> place(kv, keyPrefixes.apply(kv.lease())).stream();
    this.places = leased.stream().flatMap(placeOf).toList();
    this.takenItems =
        leased.stream()
            .filter(kv -> ITEM_ID.matcher(kv.value().utf8()).matches())
            .flatMap(placeOf)
            .flatMap(place -> asItem(place).stream())
            .toList();
    this.readersAndWriters = places.stream().flatMap(place -> asPart(place).stream()).toList();
  }

  private static Optional<Place> asPart(Place place) {
    String whole = READ_OR_WRITE.matcher(place.fullName()).replaceFirst("");
    return READ_OR_WRITE.matcher(place.name()).find()
        ? Optional.of(
            new Place(whole, place.keyPrefix(), whole + "/", place.lease(), place.canHold()))
        : Optional.empty();
  }

  private static Optional<Place> asItem(Place place) {
    Matcher taken = TAKEN.matcher(place.fullName());
    return taken.matches()
        ? Optional.of(
            new Place(taken.group(1), place.keyPrefix(), place.keys(), place.lease(), true))
        : Optional.empty();
  }

  private static Optional<Place> place(KeyValue kv, String keyPrefix) {
    Matcher key = CONTENDER.matcher(kv.key().utf8());
    LeaseId lease = kv.lease();
    if (!key.matches()
        || !List.of(lease.hex(), Long.toString(lease.value(), 16)).contains(key.group(2))
        || BOOKKEEPING.matcher(key.group(1)).find()) {
      return Optional.empty();
    }
    Matcher job = JOB.matcher(key.group(1));
    if (job.matches()) {
      String keys = key.group(1).substring(0, job.start(3));
      boolean isRunning = job.group(3).equals("running");
      return Optional.of(new Place(job.group(1) + job.group(2), keyPrefix, keys, lease, isRunning));
    }
    String fullName = key.group(1);
    return Optional.of(new Place(fullName, keyPrefix, fullName + "/", lease, true));
  }

  /**
   * Returns the oldest holder of a name, which may have the key prefix of its client or lack it.
   *
   * @throws IllegalStateException if the name is held under several key prefixes
   */
  Optional<Place> holder(String name) {
    return holder(name, places)
        .or(() -> holder(name, readersAndWriters))
        .or(() -> holder(name, takenItems));
  }

  private static Optional<Place> holder(String name, List<Place> places) {
    List<Place> holding = places.stream().filter(Place::canHold).toList();
    Optional<Place> exact = holding.stream().filter(p -> p.fullName().equals(name)).findFirst();
    if (exact.isPresent()) {
      return exact;
    }
    List<Place> named = holding.stream().filter(place -> place.name().equals(name)).toList();
    List<String> fullNames = named.stream().map(Place::fullName).distinct().sorted().toList();
    if (fullNames.size() > 1) {
      throw new IllegalStateException(
          name + " is held under several key prefixes; name one of " + fullNames);
    }
    // The oldest key may be that of another process, whose prefix is not known.
    return holding.stream().filter(place -> fullNames.contains(place.fullName())).findFirst();
  }

  /** Returns the other sessions that hold the same name or wait for it. */
  List<LeaseId> rivalsOf(Place holder) {
    return Stream.concat(places.stream(), readersAndWriters.stream())
        .filter(place -> place.keys().equals(holder.keys()))
        .map(Place::lease)
        .filter(lease -> !lease.equals(holder.lease()))
        .toList();
  }

  /** Counts the sessions that hold a name or wait for it. */
  long countSessions(String name) {
    return holder(name).map(first -> 1 + rivalsOf(first).stream().distinct().count()).orElse(0L);
  }

  /** Returns the names that are held, for a message. */
  String describe() {
    TreeSet<String> names =
        Stream.concat(places.stream(), takenItems.stream())
            .filter(Place::canHold)
            .map(Place::name)
            .collect(Collectors.toCollection(TreeSet::new));
    if (names.isEmpty()) {
      return "no name is held";
    }
    return "these names are held: "
        + names.stream().limit(LISTED_MAX).collect(Collectors.joining(", "))
        + (names.size() > LISTED_MAX ? " and " + (names.size() - LISTED_MAX) + " more" : "");
  }
}
