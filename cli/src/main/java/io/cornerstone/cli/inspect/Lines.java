package io.cornerstone.cli.inspect;

import static io.cornerstone.recipes.internal.layout.RecipeKind.DOUBLE_BARRIER;
import static io.cornerstone.recipes.internal.layout.RecipeKind.ELECTION;
import static io.cornerstone.recipes.internal.layout.RecipeKind.GROUP;
import static io.cornerstone.recipes.internal.layout.RecipeKind.LOCK;
import static io.cornerstone.recipes.internal.layout.RecipeKind.QUEUE;
import static io.cornerstone.recipes.internal.layout.RecipeKind.READ_WRITE_LOCK;
import static io.cornerstone.recipes.internal.layout.RecipeKind.SEMAPHORE;
import static io.cornerstone.recipes.internal.layout.RecipeKind.SERVICE;

import io.cornerstone.cli.inspect.Participant.Role;
import io.cornerstone.cli.inspect.RecipeId.Shape;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.contention.ReleaseRequests;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.ServiceKeys;
import io.cornerstone.recipes.internal.shared.ThisProcess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Works out who holds and who waits, from the keys of a recipe that is no queue. Pure. */
final class Lines {
  private static final Pattern PERMITS = Pattern.compile("[1-9][0-9]{0,8}");

  private final RecipeId id;
  private final Map<Bytes, KeyValue> keys;

  /** The keys of each request, oldest request first. The key of its own session comes first. */
  private final List<List<KeyValue>> requests;

  private Lines(RecipeId id, Map<Bytes, KeyValue> keys) {
    this.id = id;
    this.keys = keys;
    Map<Long, List<KeyValue>> byRevision = new TreeMap<>();
    List<String> folders = folders(id).stream().filter(this::isOwn).toList();
    keys.values().stream()
        .filter(kv -> folders.stream().anyMatch(folder -> RecipeKeys.isContender(folder, kv)))
        .sorted(Comparator.comparing(Lines::isNamedByLease).thenComparing(KeyValue::key))
        .forEach(
            kv -> byRevision.computeIfAbsent(kv.createRevision(), r -> new ArrayList<>()).add(kv));
    this.requests = List.copyOf(byRevision.values());
  }

  /** {@code a/write/} is a part of the read-write lock {@code a}, unless it has notes itself. */
  private boolean isOwn(String folder) {
    if (RecipeKeys.readWriteLockOf(folder).isEmpty()) {
      return true;
    }
    String name = folder.substring(0, folder.length() - 1);
    boolean hasNotes =
        keys.values().stream()
            .anyMatch(kv -> RecipeKeys.isContender(folder, kv) && note(name, kv, keys).isPresent());
    return hasNotes == (id.shape() == Shape.LINE);
  }

  /** Where the contenders are. */
  static List<String> folders(RecipeId id) {
    String folder = id.name() + "/";
    return id.shape() == Shape.READ_WRITE
        ? List.of(folder + KeyParts.READ, folder + KeyParts.WRITE)
        : List.of(folder);
  }

  /**
   * Empty if nobody takes part.
   *
   * @param earlier what the recipe could be a moment ago; empty if that is not known
   */
  static Optional<Recipe.Line> describe(RecipeId id, Reads.Keys keys, List<RecipeKind> earlier) {
    if (id.shape() == Shape.TIMED) {
      return TimedLocks.describe(id, keys);
    }
    Lines lines = new Lines(id, keys.all());
    if (lines.requests.isEmpty() || lines.isPartOfQueue()) {
      return Optional.empty();
    }
    List<RecipeKind> now = lines.kinds();
    List<RecipeKind> both = earlier.stream().filter(now::contains).toList();
    List<RecipeKind> kinds = both.isEmpty() ? now : both;
    int permits = kinds.get(0) == SEMAPHORE ? lines.permits().orElse(1) : 0;
    return Optional.of(
        new Recipe.Line(
            id,
            kinds,
            lines.participants(kinds, permits),
            permits,
            keys.isComplete(),
            keys.revision()));
  }

  /** As etcd's own lock and election name their keys. */
  private static boolean isNamedByLease(KeyValue kv) {
    return RecipeKeys.last(kv.key()).lastIndexOf('-') < 1;
  }

  private List<KeyValue> firstKeys() {
    return requests.stream().map(request -> request.get(0)).toList();
  }

  private boolean isPartOfQueue() {
    return id.shape() == Shape.LINE
        && QueueKeys.sessionFolder(id.name() + "/")
            .filter(
                folder ->
                    firstKeys().stream()
                        .allMatch(kv -> folder.part().canHold(kv) && note(kv).isEmpty()))
            .isPresent();
  }

  private List<RecipeKind> kinds() {
    if (id.shape() == Shape.READ_WRITE) {
      return List.of(READ_WRITE_LOCK);
    }
    List<KeyValue> first = firstKeys();
    Optional<RecipeKind> noted =
        first.stream()
            .flatMap(kv -> note(kv).stream())
            .map(Note::kind)
            .filter(kind -> kind != QUEUE && kind != READ_WRITE_LOCK)
            .findFirst();
    if (noted.isPresent()) {
      return List.of(noted.get());
    } else if (permits().isPresent()) {
      return List.of(SEMAPHORE);
    } else if (has(KeyParts.COMPLETE)) {
      return List.of(DOUBLE_BARRIER);
    }
    boolean hasValues = first.stream().anyMatch(kv -> !kv.value().isEmpty());
    if (requests.stream().anyMatch(request -> request.size() > 1)) {
      return List.of(LOCK); // With a minimum hold or a delay.
    } else if (first.stream().anyMatch(kv -> isNamedByLease(kv) && kv.value().isEmpty())) {
      return List.of(LOCK);
    } else if (hasValues && has(KeyParts.DUE)) {
      return List.of(ELECTION);
    } else if (first.stream().anyMatch(Lines::isNamedByLease)) {
      return List.of(ELECTION, LOCK); // Or what a minimum hold has left behind.
    } else if (first.stream().anyMatch(this::isContended)) {
      return List.of(LOCK, ELECTION);
    }
    return hasValues
        ? List.of(GROUP, SERVICE, ELECTION, LOCK)
        : List.of(LOCK, GROUP, DOUBLE_BARRIER);
  }

  private boolean isContended(KeyValue kv) {
    return ThisProcess.isDefaultName(kv.value().utf8())
        || beside(ReleaseRequests.requestKey(kv.key()), kv).isPresent();
  }

  private boolean has(String part) {
    return keys.containsKey(Bytes.of(id.name() + "/" + part));
  }

  /** While the contenders have different numbers, the highest one limits the holders. */
  private Optional<Integer> permits() {
    return firstKeys().stream().flatMap(kv -> permitsOf(kv).stream()).max(Integer::compare);
  }

  static Optional<Integer> permitsOf(KeyValue kv) {
    return Optional.of(kv.value())
        .filter(value -> value.startsWith(KeyParts.PERMITS))
        .map(KeyParts::permits)
        .filter(number -> PERMITS.matcher(number).matches())
        .map(Integer::valueOf);
  }

  private List<Participant> participants(List<RecipeKind> kinds, int permits) {
    List<Participant> all = new ArrayList<>();
    int keysAhead = 0;
    boolean isWriterAhead = false;
    for (List<KeyValue> request : requests) {
      KeyValue kv = request.get(0);
      String mode = mode(kv);
      Role role =
          switch (kinds.get(0)) {
            case LOCK, ELECTION -> holderIf(keysAhead == 0);
            case SEMAPHORE -> holderIf(keysAhead + request.size() <= permitsOf(kv).orElse(permits));
            case READ_WRITE_LOCK -> holderIf(mode.equals("read") ? !isWriterAhead : keysAhead == 0);
            default -> Role.MEMBER;
          };
      all.add(participant(request, role, mode, permits > 0 ? request.size() : 1));
      keysAhead += request.size();
      isWriterAhead |= mode.equals("write");
    }
    if (kinds.equals(List.of(SERVICE))) {
      all.addAll(instancesOfOtherTools());
    }
    return List.copyOf(all);
  }

  private List<Participant> instancesOfOtherTools() {
    String folder = id.name() + "/";
    ServiceKeys service = new ServiceKeys(Bytes.of(folder));
    return keys.values().stream()
        .filter(kv -> kv.key().startsWith(Bytes.of(folder)))
        .filter(
            kv ->
                !service.isOfAnotherRecipe(
                    kv, Optional.ofNullable(keys.get(Note.keyFor(kv.key()))).flatMap(Note::of)))
        .filter(kv -> !RecipeKeys.isContender(folder, kv))
        .sorted(Comparator.comparing(KeyValue::key))
        .map(kv -> participant(List.of(kv), Role.MEMBER, "", 1))
        .toList();
  }

  private static Role holderIf(boolean isAdmitted) {
    return isAdmitted ? Role.HOLDER : Role.WAITER;
  }

  private String mode(KeyValue kv) {
    if (id.shape() != Shape.READ_WRITE) {
      return "";
    }
    boolean isWriter = RecipeKeys.folder(kv.key()).endsWith("/" + KeyParts.WRITE);
    return isWriter && !kv.value().equals(KeyParts.DOWNGRADED) ? "write" : "read";
  }

  private Participant participant(List<KeyValue> request, Role role, String mode, int permits) {
    KeyValue kv = request.get(0);
    return new Participant(
        kv,
        role,
        mode,
        permits,
        request.stream().flatMap(own -> note(own).stream()).findFirst(),
        Optional.empty(),
        beside(ReleaseRequests.requestKey(kv.key()), kv)
            .flatMap(asked -> ReleaseRequests.decode(asked.value())),
        beside(ReleaseRequests.markerKey(kv.key()), kv).isPresent());
  }

  private Optional<Note> note(KeyValue kv) {
    return note(id.name(), kv, keys);
  }

  /** The note that was written with a key, and not with an earlier key of the same name. */
  static Optional<Note> note(String name, KeyValue kv, Map<Bytes, KeyValue> keys) {
    return Optional.ofNullable(keys.get(Note.key(name, RecipeKeys.last(kv.key()))))
        .filter(note -> note.modRevision() == kv.createRevision())
        .flatMap(note -> Note.decode(note.value()));
  }

  private Optional<KeyValue> beside(Bytes key, KeyValue holder) {
    return Optional.ofNullable(keys.get(key))
        .filter(kv -> kv.modRevision() > holder.createRevision());
  }
}
