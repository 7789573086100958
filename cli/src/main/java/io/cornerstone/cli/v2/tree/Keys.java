package io.cornerstone.cli.v2.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One state of the v3 keys. */
public interface Keys {
  /** Returns the value of a key; null if it does not exist. */
  byte @Nullable [] get(String key);

  /**
   * Returns the first keys with a prefix that are greater than {@code after}, in order.
   *
   * @param prefix ends with a slash
   */
  List<String> list(String prefix, String after, int limit);
}
