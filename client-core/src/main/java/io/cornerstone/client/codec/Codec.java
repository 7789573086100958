package io.cornerstone.client.codec;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.internal.text.Typed;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Converts values to bytes and back. Must be thread-safe, and {@code decode(encode(x))} must equal
 * {@code x}.
 *
 * <p>Both methods may throw an exception for input that they do not support. The code that uses the
 * codec documents the consequence.
 *
 * @param <T> the type of the values
 */
public interface Codec<T> {
  /** Bytes without a conversion. */
  Codec<Bytes> BYTES = of(bytes -> bytes, bytes -> bytes);

  /** Text in UTF-8, exactly as it is stored. For settings that people write, use {@link #TEXT}. */
  Codec<String> UTF8 = of(Bytes::of, Bytes::utf8);

  /**
   * Text in UTF-8 that people or scripts write. Decoding removes white space and byte order marks
   * from both ends, such as the line end that {@code echo} adds. Encoding removes nothing. Use
   * {@link #UTF8} if those characters are part of the value.
   */
  Codec<String> TEXT = of(Bytes::of, bytes -> Typed.strip(bytes.utf8()));

  /**
   * Integers as decimal text, which command-line tools can read and write. Decoding ignores white
   * space around the number, such as the line end that {@code echo} adds.
   */
  Codec<Long> DECIMAL =
      of(number -> Bytes.of(Long.toString(number)), bytes -> Long.valueOf(TEXT.decode(bytes)));

  /** Converts a value to bytes. */
  Bytes encode(T value);

  /** Converts bytes to a value. */
  T decode(Bytes bytes);

  /** Creates a codec from two functions. */
  static <T> Codec<T> of(
      Function<? super T, Bytes> encode, Function<? super Bytes, ? extends T> decode) {
    requireNonNull(encode, "encode");
    requireNonNull(decode, "decode");
    return new Codec<>() {
      @Override
      public Bytes encode(T value) {
        return encode.apply(value);
      }

      @Override
      public T decode(Bytes bytes) {
        return decode.apply(bytes);
      }
    };
  }

  /**
   * Creates a codec from two functions that throw checked exceptions. The codec throws them as the
   * cause of an {@link IllegalArgumentException}.
   *
   * <pre>{@code
   * Codec<Order> orders =
   *     Codec.ofChecked(
   *         order -> Bytes.of(order.toByteArray()), bytes -> Order.parseFrom(bytes.toByteArray()));
   * }</pre>
   */
  static <T> Codec<T> ofChecked(
      CheckedEncoder<? super T> encoder, CheckedDecoder<? extends T> decoder) {
    requireNonNull(encoder, "encoder");
    requireNonNull(decoder, "decoder");
    return of(
        value -> unchecked("encode", () -> encoder.encode(value)),
        bytes -> Codec.<T>unchecked("decode", () -> decoder.decode(bytes)));
  }

  private static <R> R unchecked(String verb, Callable<R> conversion) {
    try {
      return conversion.call();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new IllegalArgumentException(Printable.of("cannot " + verb + " the value: " + e), e);
    }
  }

  /** The first function of {@link #ofChecked}. */
  @FunctionalInterface
  interface CheckedEncoder<T> {
    /** Converts a value to bytes. */
    Bytes encode(T value) throws Exception;
  }

  /** The second function of {@link #ofChecked}. */
  @FunctionalInterface
  interface CheckedDecoder<T> {
    /** Converts bytes to a value. */
    T decode(Bytes bytes) throws Exception;
  }
}
