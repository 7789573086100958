package io.cornerstone.client.kv;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Header;

/**
 * The result of {@link Kv#putAll}.
 *
 * @param header that of the last batch; {@link Header#NONE} if there were no entries
 * @param count the number of entries that were written
 */
public record PutAllResult(Header header, long count) {
  /** Checks the arguments for null. */
  public PutAllResult {
    requireNonNull(header, "header");
  }

  /** The revision of the last batch; 0 if there were no entries. */
  public long revision() {
    return header.revision();
  }
}
