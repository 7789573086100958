package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.internal.BytesAccess;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sequence of bytes: a key, a value, or the end of a range. Thread-safe.
 *
 * <p>The natural order is etcd's order of keys: lexicographic, by unsigned bytes.
 */
public final class Bytes implements Comparable<Bytes> {
  /** The empty sequence. */
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  static {
    BytesAccess.register(
        new BytesAccess() {
          @Override
          public byte[] array(Bytes bytes) {
            return bytes.array;
          }

          @Override
          public Bytes wrap(byte[] array) {
            return array.length == 0 ? EMPTY : new Bytes(array);
          }
        });
  }

  private final byte[] array;

  private Bytes(byte[] array) {
    this.array = array;
  }

  /** Encodes a text in UTF-8. */
  public static Bytes of(String text) {
    return requireNonNull(text, "text").isEmpty()
        ? EMPTY
        : new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Copies an array. */
  public static Bytes of(byte[] array) {
    return requireNonNull(array, "array").length == 0 ? EMPTY : new Bytes(array.clone());
  }

  /**
   * Decodes hexadecimal digits; the inverse of {@link #hex()}.
   *
   * @throws IllegalArgumentException if the text is not an even number of hexadecimal digits
   */
  public static Bytes fromHex(String digits) {
    return new Bytes(HexFormat.of().parseHex(requireNonNull(digits, "digits")));
  }

  /** The number of bytes. */
  public int size() {
    return array.length;
  }

  /** Whether the sequence is empty. */
  public boolean isEmpty() {
    return array.length == 0;
  }

  /**
   * The byte at an index, as a number from 0 to 255.
   *
   * @throws IndexOutOfBoundsException if the index is not below {@link #size()}
   */
  public int unsignedAt(int index) {
    return Byte.toUnsignedInt(array[index]);
  }

  /** Whether this sequence begins with a prefix. */
  public boolean startsWith(Bytes prefix) {
    int length = requireNonNull(prefix, "prefix").array.length;
    return length <= array.length && Arrays.equals(array, 0, length, prefix.array, 0, length);
  }

  /** This sequence followed by another one. */
  public Bytes concat(Bytes other) {
    if (requireNonNull(other, "other").isEmpty()) {
      return this;
    }
    byte[] joined = Arrays.copyOf(array, array.length + other.array.length);
    System.arraycopy(other.array, 0, joined, array.length, other.array.length);
    return new Bytes(joined);
  }

  /**
   * The bytes from an index until the end.
   *
   * @throws IndexOutOfBoundsException if the index is negative or above {@link #size()}
   */
  public Bytes substring(int from) {
    if (from < 0 || from > array.length) {
      throw new IndexOutOfBoundsException(from);
    }
    return from == 0 ? this : new Bytes(Arrays.copyOfRange(array, from, array.length));
  }

  /** Copies the bytes to a new array. */
  public byte[] toByteArray() {
    return array.clone();
  }

  /** A read-only view, without a copy. */
  public ByteBuffer asByteBuffer() {
    return ByteBuffer.wrap(array).asReadOnlyBuffer();
  }

  /** Decodes the bytes as UTF-8. Malformed input is replaced by U+FFFD. */
  public String utf8() {
    return new String(array, StandardCharsets.UTF_8);
  }

  /** Encodes the bytes as lower-case hexadecimal digits. */
  public String hex() {
    return HexFormat.of().formatHex(array);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, requireNonNull(other, "other").array);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Bytes bytes && Arrays.equals(array, bytes.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  /** The text if it is printable ASCII, otherwise hexadecimal digits. Truncated after 64 bytes. */
  @Override
  public String toString() {
    int shown = Math.min(array.length, 64);
    String more = array.length > shown ? "... (" + array.length + " bytes)" : "";
    for (int i = 0; i < shown; i++) {
      if (array[i] < 0x20 || array[i] > 0x7e) {
        return "0x" + HexFormat.of().formatHex(array, 0, shown) + more;
      }
    }
    return new String(array, 0, shown, StandardCharsets.US_ASCII) + more;
  }
}
