/**
 * Codecs for JSON. Each class needs its library, an optional dependency that applications add
 * themselves: Jackson 2, Jackson 3 or Gson.
 *
 * <p>All of them throw {@link java.lang.IllegalArgumentException} for a value that they cannot
 * write, and for bytes that are empty, malformed, followed by more, or JSON's {@code null}.
 */
@NullMarked
package io.cornerstone.client.json;

import org.jspecify.annotations.NullMarked;
