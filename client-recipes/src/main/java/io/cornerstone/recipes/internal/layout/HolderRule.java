package io.cornerstone.recipes.internal.layout;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Tells an observer which contenders hold and which wait, from their keys alone. Pure. */
public final class HolderRule {
  private static final Pattern PERMITS = Pattern.compile("[1-9][0-9]{0,8}");

  private HolderRule() {}

  /**
   * The keys that one contender has created together: one for each permit, or two for a lock with a
   * minimum hold or a delay. The key of its own session comes first.
   */
  public record Request(List<KeyValue> keys) {
    public KeyValue first() {
      return keys.get(0);
    }

    /** In a read-write lock, whether it is a writer that has not become a reader. */
    public boolean isWriter() {
      String key = first().key().utf8();
      return key.substring(0, key.lastIndexOf('/') + 1).endsWith("/" + KeyParts.WRITE)
          && !first().value().equals(KeyParts.DOWNGRADED);
    }

    /** Its note among these keys, for the recipe with this name. */
    public Optional<Note> note(String name, Map<Bytes, KeyValue> notes) {
      return keys.stream().flatMap(kv -> Note.writtenWith(name, kv, notes).stream()).findFirst();
    }
  }

  /** A request in its line. */
  public record Place(Request request, boolean isHolder) {}

  /** Groups the keys of contenders into requests, oldest first. */
  public static List<Request> requests(Collection<KeyValue> contenders) {
    Map<Long, List<KeyValue>> byRevision = new TreeMap<>();
    contenders.stream()
        .sorted(Comparator.comparing(HolderRule::isNamedByLease).thenComparing(KeyValue::key))
        .forEach(
            kv -> byRevision.computeIfAbsent(kv.createRevision(), r -> new ArrayList<>()).add(kv));
    return byRevision.values().stream().map(Request::new).toList();
  }

  /** Whether a key is named as etcd's own lock and election name theirs. */
  public static boolean isNamedByLease(KeyValue kv) {
    String key = kv.key().utf8();
    return key.lastIndexOf('-') <= key.lastIndexOf('/') + 1;
  }

  /**
   * Decides for each of the {@link #requests}. A kind without holders, such as a group, has none.
   */
  public static List<Place> places(RecipeKind kind, List<Request> requests) {
    int highest = permits(requests).orElse(1);
    List<Place> places = new ArrayList<>();
    int keysAhead = 0;
    boolean isWriterAhead = false;
    for (Request request : requests) {
      int keys = request.keys().size();
      boolean isHolder =
          switch (kind) {
            case LOCK, ELECTION -> keysAhead == 0;
            case SEMAPHORE -> keysAhead + keys <= permitsOf(request.first()).orElse(highest);
            case READ_WRITE_LOCK -> request.isWriter() ? keysAhead == 0 : !isWriterAhead;
            default -> false;
          };
      places.add(new Place(request, isHolder));
      keysAhead += keys;
      isWriterAhead |= request.isWriter();
    }
    return places;
  }

  /** While the contenders have different numbers, the highest one limits the holders. */
  public static Optional<Integer> permits(List<Request> requests) {
    return requests.stream()
        .flatMap(request -> permitsOf(request.first()).stream())
        .max(Integer::compare);
  }

  /** The number of permits that a contender applies; empty if it is not one of a semaphore. */
  public static Optional<Integer> permitsOf(KeyValue kv) {
    return Optional.of(kv.value())
        .filter(value -> value.startsWith(KeyParts.PERMITS))
        .map(KeyParts::permits)
        .filter(number -> PERMITS.matcher(number).matches())
        .map(Integer::valueOf);
  }
}
