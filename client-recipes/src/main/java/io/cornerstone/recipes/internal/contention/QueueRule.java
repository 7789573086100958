package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;

/**
 * Defines the key of a contender, and the older keys that it waits for. Pure.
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

  /** All rivals are under this prefix, among other keys. */
  default Bytes rivalPrefix() {
    return ownPrefix();
  }

  /** Whether a key under the {@link #rivalPrefix} is a rival. */
  default boolean isRival(KeyValue kv) {
    return ContenderNames.isContender(rivalPrefix(), kv);
  }

  /** Whether {@link #isRival} looks at the values of keys. */
  default boolean readsValues() {
    return false;
  }

  /** The contender is admitted when fewer older rivals than this are left. */
  default int permits() {
    return 1;
  }

  /** A rule with one place and the prefix {@code name/}, as in etcd's own lock and election. */
  static QueueRule exclusive(String name, Bytes value) {
    return new Exclusive(Bytes.of(name + "/"), value);
  }

  /** See {@link #exclusive}. */
  record Exclusive(Bytes ownPrefix, Bytes value) implements QueueRule {}
}
