package io.cornerstone.cli.inspect;

import static io.cornerstone.recipes.internal.layout.KeyParts.FORCE;
import static io.cornerstone.recipes.internal.layout.KeyParts.READ;
import static io.cornerstone.recipes.internal.layout.KeyParts.RELEASE;
import static io.cornerstone.recipes.internal.layout.KeyParts.WRITE;

import io.cornerstone.cli.inspect.RecipeId.Shape;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.JobKeys;
import io.cornerstone.recipes.internal.layout.LimiterState;
import io.cornerstone.recipes.internal.layout.Note;
import io.cornerstone.recipes.internal.layout.OnceRecord;
import io.cornerstone.recipes.internal.layout.PartitionKeys;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.layout.TimerKeys;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the name of a key which recipe it belongs to. Pure. */
public final class RecipeKeys {
  private static final Pattern SUFFIX = Pattern.compile("-?[0-9a-f]{1,16}(-[0-9]+)?");

  private RecipeKeys() {}

  /**
   * The recipes whose state can change with a key: none, one, or several if the key fits them all.
   * The data key {@code users/42} also has the form of a contender, and only reading that recipe
   * tells that there is none; such a key needs a lease, unless it belongs to a queue.
   */
  public static List<RecipeId> of(Bytes key) {
    String text = key.utf8();
    int slash = text.lastIndexOf('/');
    if (text.indexOf('\ufffd') >= 0 && !Bytes.of(text).equals(key)) {
      return List.of();
    }
    Optional<RecipeId> marked = marked(key);
    if (marked.isPresent() || slash < 1) {
      return marked.stream().toList();
    }
    String folder = text.substring(0, slash + 1);
    String last = text.substring(slash + 1);
    if (ItemIds.isId(last)) {
      return QueueKeys.itemKey(key).map(item -> new RecipeId(Shape.QUEUE, item.queue())).stream()
          .toList();
    }
    List<RecipeId> ids = SUFFIX.matcher(last).matches() ? ofFolder(folder) : List.of();
    return TimedLocks.hasDefaultPrefix(text)
        ? Stream.concat(ids.stream(), Stream.of(new RecipeId(Shape.TIMED, text))).toList()
        : ids;
  }

  /** The recipe of a key whose name alone tells it, with a lease or without. */
  static Optional<RecipeId> marked(Bytes key) {
    return TimerKeys.of(key)
        .map(timers -> new RecipeId(Shape.TIMERS, timers.name()))
        .or(() -> QueueKeys.queueOfStuckRun(key).map(name -> new RecipeId(Shape.QUEUE, name)))
        .or(() -> JobKeys.of(key).map(RecipeId::of))
        .or(() -> PartitionKeys.nameOf(key).map(name -> new RecipeId(Shape.PARTITIONS, name)))
        .or(() -> LimiterState.nameOf(key).map(name -> new RecipeId(Shape.LIMITER, name)))
        .or(() -> OnceRecord.nameOf(key).map(name -> new RecipeId(Shape.ONCE, name)));
  }

  /** The lock of work that runs once counts as that work. */
  private static RecipeId line(String name) {
    return OnceRecord.nameOf(Bytes.of(name))
        .map(work -> new RecipeId(Shape.ONCE, work))
        .orElse(new RecipeId(Shape.LINE, name));
  }

  private static List<RecipeId> ofFolder(String folder) {
    Optional<String> noted = before(folder, Note.INFIX);
    if (noted.isPresent()) {
      return List.of(line(noted.get()), new RecipeId(Shape.READ_WRITE, noted.get()));
    }
    Optional<String> asked = before(folder, RELEASE).or(() -> before(folder, FORCE));
    if (asked.isPresent()) {
      return ofFolder(asked.get() + "/");
    }
    RecipeId line = line(folder.substring(0, folder.length() - 1));
    return readWriteLockOf(folder)
        .map(lock -> List.of(new RecipeId(Shape.READ_WRITE, lock), line))
        .or(() ->
            QueueKeys.sessionFolder(folder)
                .map(found -> List.of(new RecipeId(Shape.QUEUE, found.queue()), line)))
        .orElse(List.of(line));
  }

  /** The read-write lock that would have its readers or its writers in a folder. */
  static Optional<String> readWriteLockOf(String folder) {
    return before(folder, "/" + READ).or(() -> before(folder, "/" + WRITE));
  }

  static Optional<String> before(String text, String end) {
    return text.length() > end.length() && text.endsWith(end)
        ? Optional.of(text.substring(0, text.length() - end.length()))
        : Optional.empty();
  }

  /** Whether a key is a note, a release request or the marker of a forced release. */
  static boolean isBeside(Bytes key) {
    String folder = folder(key);
    return folder.endsWith(Note.INFIX) || folder.endsWith(RELEASE) || folder.endsWith(FORCE);
  }

  /** Says what the recipes keep in a folder beside their own; empty for all other folders. */
  public static Optional<String> purposeOf(Bytes folder) {
    String name = folder.utf8();
    return before(name, Note.INFIX)
        .map(recipe -> "names of the processes that use " + recipe)
        .or(() -> before(name, RELEASE).map(recipe -> "requests to release " + recipe))
        .or(() -> before(name, TimerKeys.SUFFIX + "/").map(recipe -> "the timers " + recipe))
        .or(() -> before(name, FORCE).map(recipe -> "forced releases of " + recipe))
        .or(() ->
            Optional.of("state and history of scheduled jobs")
                .filter(text -> name.endsWith(JobKeys.ROOT)))
        .or(() ->
            PartitionKeys.nameOf(folder)
                .filter(recipe -> name.indexOf('/', recipe.length()) == name.length() - 1)
                .map(recipe -> "members, owners and checkpoints of the partitions " + recipe));
  }

  /** Whether a key lies directly in a folder and is attached to the lease in its name. */
  static boolean isContender(String folder, KeyValue kv) {
    return ContenderNames.isContender(Bytes.of(folder), kv);
  }

  /** The key up to its last slash, inclusive. */
  static String folder(Bytes key) {
    String text = key.utf8();
    return text.substring(0, text.lastIndexOf('/') + 1);
  }

  /** The key after its last slash. */
  static String last(Bytes key) {
    String text = key.utf8();
    return text.substring(text.lastIndexOf('/') + 1);
  }
}
