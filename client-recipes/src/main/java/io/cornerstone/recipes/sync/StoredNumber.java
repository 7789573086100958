package io.cornerstone.recipes.sync;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.text.Printable;

/** The decimal text in a key. Its failures name the key, since any client may have written it. */
record StoredNumber(String key) implements Codec<Long> {
  @Override
  public Bytes encode(Long number) {
    return DECIMAL.encode(number);
  }

  @Override
  public Long decode(Bytes stored) {
    try {
      return DECIMAL.decode(stored);
    } catch (NumberFormatException cause) {
      NumberFormatException named =
          new NumberFormatException(
              "the value of " + Printable.of(key) + " is not a number of 64 bits");
      named.initCause(cause);
      throw named;
    }
  }
}
