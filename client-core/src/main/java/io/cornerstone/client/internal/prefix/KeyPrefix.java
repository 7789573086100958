package io.cornerstone.client.internal.prefix;

import io.cornerstone.client.Bytes;

/** The key prefix of a client, for the names and keys of the lock and election services. */
public record KeyPrefix(Bytes prefix) {
  /** Adds the prefix. */
  public Bytes add(Bytes key) {
    return prefix.concat(key);
  }

  /** Removes the prefix from a key that the server has derived from a prefixed name. */
  public Bytes strip(Bytes key) {
    return key.startsWith(prefix) ? key.substring(prefix.size()) : key;
  }
}
