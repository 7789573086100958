/**
 * Codecs for JSON. Each class needs its library, an optional dependency that applications add
 * themselves: Jackson 2, Jackson 3 or Gson.
 *
 * <p>All of them throw {@link java.lang.IllegalArgumentException} for a value that they cannot
 * write, and for bytes that are empty, malformed, followed by more, or JSON's {@code null}.
 *
 * <p>They also refuse to write a value that they cannot read, such as that of a sealed interface
 * without type information. For that, a codec decodes what it has encoded, until this has succeeded
 * once for the class of the value. So it misses a nested type that only later values have. For a
 * type that is only written, use {@link io.cornerstone.client.codec.Codec#of}.
 */
@NullMarked
package io.cornerstone.client.json;

import org.jspecify.annotations.NullMarked;
