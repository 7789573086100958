package io.cornerstone.internal.keys;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.List;

/** Finds where a read continues. Keys are ordered by their unsigned bytes. */
public final class KeyOrder {
  private static final Bytes ZERO = Bytes.of(new byte[1]);

  private KeyOrder() {}

  /** The least key that is greater. */
  public static Bytes successor(Bytes key) {
    return key.concat(ZERO);
  }

  /** The successor of the last key of a page, which must not be empty. */
  public static Bytes afterLast(List<KeyValue> page) {
    return successor(page.getLast().key());
  }
}
