package io.cornerstone.recipes.internal.ephemeral;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Defines the key of a contender, and the older keys that it waits for. Pure, except for {@link
 * #current} and {@link #onChange}.
 *
 * <p>Contenders are ordered by the create revisions of their keys.
 */
public interface QueueRule {
  /** The contender's own key starts with this. */
  Bytes ownPrefix();

  /** The value of the contender's key, such as a description or an address. */
  default Bytes value() {
    return Bytes.EMPTY;
  }

  /** The recipe, for notes and observers; empty for a queue that only serves another recipe. */
  default Optional<Subject> subject() {
    return Optional.empty();
  }

  /** All rivals are directly under these prefixes, among other keys. In the order of keys. */
  default List<Bytes> rivalPrefixes() {
    return List.of(ownPrefix());
  }

  /** The smallest range with all rivals. */
  default KeyRange rivals() {
    List<Bytes> prefixes = rivalPrefixes();
    return ContenderNames.range(prefixes.get(0), prefixes.getLast());
  }

  /** Whether a key is a rival. */
  default boolean isRival(KeyValue kv) {
    return rivalPrefixes().stream().anyMatch(prefix -> ContenderNames.isContender(prefix, kv));
  }

  /** Whether {@link #isRival} or {@link #differenceFrom} looks at the values of keys. */
  default boolean readsValues() {
    return ContenderNames.hasNotes(ownPrefix());
  }

  /**
   * Whether each key among the {@link #rivals} that has a lease and this {@link #value} is a rival.
   * The value must then differ from those in queues with nested names.
   */
  default boolean isIdentifiedByValue() {
    return false;
  }

  /** How many keys at the front of the queue are admitted. */
  default int permits() {
    return 1;
  }

  /** How many of the {@link #permits} the contender needs. It has a key for each. */
  default int permitsWanted() {
    return 1;
  }

  /** Whether the number of {@link #permits} can change. If not, contenders skip that work. */
  default boolean canChange() {
    return false;
  }

  /** Returns this rule, or its successor if the number of {@link #permits} was changed. */
  default QueueRule current() {
    return this;
  }

  /** Runs an action, which must not block, whenever {@link #current} may have changed. */
  default Registration onChange(Runnable action) {
    return () -> {};
  }

  /** Returns the error for a contender that wants more permits than there are. */
  default Optional<IllegalArgumentException> excess() {
    return Optional.empty();
  }

  /** Returns a warning if a rival has another rule. */
  default Optional<String> differenceFrom(Collection<KeyValue> rivals) {
    return Optional.empty();
  }

  /** A rule with one permit and the prefix {@code name/}, as in etcd's own lock and election. */
  static QueueRule exclusive(String name, Bytes value) {
    return new Exclusive(Bytes.of(name + "/"), value, Optional.empty());
  }

  /** As {@link #exclusive(String, Bytes)}, for a lock or an election. */
  static QueueRule exclusive(RecipeKind kind, String name, Bytes value) {
    return new Exclusive(Bytes.of(name + "/"), value, Optional.of(new Subject(kind, name)));
  }

  /** See {@link #exclusive}. */
  record Exclusive(Bytes ownPrefix, Bytes value, Optional<Subject> subject) implements QueueRule {}
}
