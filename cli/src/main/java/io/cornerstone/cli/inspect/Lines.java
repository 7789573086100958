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
import io.cornerstone.recipes.internal.layout.HolderRule;
import io.cornerstone.recipes.internal.layout.HolderRule.Place;
import io.cornerstone.recipes.internal.layout.HolderRule.Request;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.ServiceKeys;
import io.cornerstone.recipes.internal.operator.Releases;
import io.cornerstone.recipes.internal.shared.ThisProcess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Works out who holds and who waits, from the keys of a recipe that is no queue. Pure. */
final class Lines {
  private final RecipeId id;
  private final Map<Bytes, KeyValue> keys;

  /** Oldest first. */
  private final List<Request> requests;

  private Lines(RecipeId id, Map<Bytes, KeyValue> keys) {
    this.id = id;
    this.keys = keys;
    List<String> folders = folders(id).stream().filter(this::isOwn).toList();
    this.requests =
        HolderRule.requests(
            keys.values().stream()
                .filter(
                    kv -> folders.stream().anyMatch(folder -> RecipeKeys.isContender(folder, kv)))
                .toList());
  }

  /** {@code a/write/} is a part of the read-write lock {@code a}, unless it has notes itself. */
  private boolean isOwn(String folder) {
    if (RecipeKeys.readWriteLockOf(folder).isEmpty()) {
      return true;
    }
    String name = folder.substring(0, folder.length() - 1);
    boolean hasNotes =
        keys.values().stream()
            .anyMatch(kv ->
                RecipeKeys.isContender(folder, kv) && Note.writtenWith(name, kv, keys).isPresent());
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
    int permits = kinds.get(0) == SEMAPHORE ? HolderRule.permits(lines.requests).orElse(1) : 0;
    return Optional.of(
        new Recipe.Line(
            id, kinds, lines.participants(kinds), permits, keys.isComplete(), keys.revision()));
  }

  private List<KeyValue> firstKeys() {
    return requests.stream().map(Request::first).toList();
  }

  private boolean isPartOfQueue() {
    return id.shape() == Shape.LINE
        && QueueKeys.sessionFolder(id.name() + "/")
            .filter(folder ->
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
    } else if (HolderRule.permits(requests).isPresent()) {
      return List.of(SEMAPHORE);
    } else if (has(KeyParts.COMPLETE)) {
      return List.of(DOUBLE_BARRIER);
    }
    boolean hasValues = first.stream().anyMatch(kv -> !kv.value().isEmpty());
    if (requests.stream().anyMatch(request -> request.keys().size() > 1)) {
      return List.of(LOCK); // With a minimum hold or a delay.
    } else if (first.stream()
        .anyMatch(kv -> HolderRule.isNamedByLease(kv) && kv.value().isEmpty())) {
      return List.of(LOCK);
    } else if (hasValues && has(KeyParts.DUE)) {
      return List.of(ELECTION);
    } else if (first.stream().anyMatch(HolderRule::isNamedByLease)) {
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
        || beside(Releases.requestKey(kv.key()), kv).isPresent();
  }

  private boolean has(String part) {
    return keys.containsKey(Bytes.of(id.name() + "/" + part));
  }

  private List<Participant> participants(List<RecipeKind> kinds) {
    RecipeKind kind = kinds.get(0);
    List<Participant> all = new ArrayList<>();
    for (Place place : HolderRule.places(kind, requests)) {
      Request request = place.request();
      Role role =
          switch (kind) {
            case LOCK, ELECTION, SEMAPHORE, READ_WRITE_LOCK ->
                place.isHolder() ? Role.HOLDER : Role.WAITER;
            default -> Role.MEMBER;
          };
      all.add(
          participant(request, role, mode(request), kind == SEMAPHORE ? request.keys().size() : 1));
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
        .filter(kv ->
            !service.isOfAnotherRecipe(
                kv, Optional.ofNullable(keys.get(Note.keyFor(kv.key()))).flatMap(Note::of)))
        .filter(kv -> !RecipeKeys.isContender(folder, kv))
        .sorted(Comparator.comparing(KeyValue::key))
        .map(kv -> participant(new Request(List.of(kv)), Role.MEMBER, "", 1))
        .toList();
  }

  private String mode(Request request) {
    if (id.shape() != Shape.READ_WRITE) {
      return "";
    }
    return request.isWriter() ? "write" : "read";
  }

  private Participant participant(Request request, Role role, String mode, int permits) {
    KeyValue kv = request.first();
    return new Participant(
        kv,
        role,
        mode,
        permits,
        request.note(id.name(), keys),
        Optional.empty(),
        beside(Releases.requestKey(kv.key()), kv).flatMap(asked -> Releases.decode(asked.value())),
        beside(Releases.markerKey(kv.key()), kv).isPresent());
  }

  private Optional<Note> note(KeyValue kv) {
    return Note.writtenWith(id.name(), kv, keys);
  }

  private Optional<KeyValue> beside(Bytes key, KeyValue holder) {
    return Optional.ofNullable(keys.get(key))
        .filter(kv -> kv.modRevision() > holder.createRevision());
  }
}
