package io.cornerstone.client.json;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import io.cornerstone.internal.text.Printable;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the codecs of all JSON libraries the same failures. All libraries write values that they
 * cannot read, so it reads the first value of each class back.
 */
final class JsonCodec<T> implements Codec<T> {
  private final String type;
  private final Codec.CheckedEncoder<T> encoder;
  private final Parser<T> parser;
  private final Set<Class<?>> readable = ConcurrentHashMap.newKeySet();

  JsonCodec(String type, Codec.CheckedEncoder<T> encoder, Parser<T> parser) {
    this.type = type;
    this.encoder = encoder;
    this.parser = parser;
  }

  interface Parser<T> {
    @Nullable T parse(Bytes bytes) throws Exception;

    /**
     * Gives some failures a second attempt. If that fails too, the first failure is thrown.
     *
     * @param second is asked at the first such failure, because a mapper is slow to build
     */
    default Parser<T> orElse(Predicate<Exception> applies, Supplier<Parser<T>> second) {
      AtomicReference<Parser<T>> built = new AtomicReference<>();
      return bytes -> {
        try {
          return parse(bytes);
        } catch (Exception failure) {
          if (applies.test(failure)) {
            try {
              return built.updateAndGet(known -> known == null ? second.get() : known).parse(bytes);
            } catch (Exception again) {
              failure.addSuppressed(again);
            }
          }
          throw failure;
        }
      };
    }
  }

  @Override
  public Bytes encode(T value) {
    if (value == null) {
      throw new IllegalArgumentException("cannot write " + type + " as JSON: it is null");
    }
    Bytes json = write(value);
    if (!readable.contains(value.getClass())) {
      requireReadable(json);
      readable.add(value.getClass());
    }
    return json;
  }

  private void requireReadable(Bytes json) {
    try {
      var _ = decode(json);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "cannot write "
              + type
              + " as JSON, because nobody could read it. An interface or an abstract class needs"
              + " type information: @JsonTypeInfo and @JsonSubTypes for Jackson, or a TypeAdapter"
              + " for Gson. A class needs a constructor that the library can call. For a type that"
              + " is only written, use Codec.of. The failure: "
              + e.getMessage(),
          e);
    }
  }

  private Bytes write(T value) {
    try {
      return encoder.encode(value);
    } catch (Exception e) {
      throw new IllegalArgumentException(
          Printable.of("cannot write " + type + " as JSON: " + e), e);
    }
  }

  @Override
  public T decode(Bytes bytes) {
    T value;
    try {
      value = parser.parse(bytes);
    } catch (Exception e) {
      throw new IllegalArgumentException(
          Printable.of("cannot read " + type + " from JSON: " + e), e);
    }
    if (value == null) {
      throw new IllegalArgumentException("cannot read " + type + " from JSON: it is empty or null");
    }
    return value;
  }
}
