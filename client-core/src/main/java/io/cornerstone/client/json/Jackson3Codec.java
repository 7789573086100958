package io.cornerstone.client.json;

import static java.util.Objects.requireNonNull;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.codec.Codec;
import java.time.Month;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * JSON codecs on Jackson 3 ({@code tools.jackson.core:jackson-databind}).
 *
 * <pre>{@code
 * Codec<Order> orders = Jackson3Codec.of(Order.class);
 * }</pre>
 */
public final class Jackson3Codec {
  private Jackson3Codec() {}

  /**
   * A codec with the Jackson modules on the class path. It ignores unknown and missing properties,
   * so that a process can read what another version of the application wrote.
   */
  public static <T> Codec<T> of(Class<T> type) {
    return of(Defaults.MAPPER, type);
  }

  /**
   * A codec with the application's mapper, whose settings apply. Disable {@code
   * FAIL_ON_NULL_FOR_PRIMITIVES} in it, or it cannot read older values after you have added a
   * primitive field.
   */
  public static <T> Codec<T> of(ObjectMapper mapper, Class<T> type) {
    requireNonNull(mapper, "mapper");
    return codec(mapper, mapper.constructType(requireNonNull(type, "type")));
  }

  /** A codec for a generic type, such as {@code new TypeReference<List<Order>>() {}}. */
  public static <T> Codec<T> of(ObjectMapper mapper, TypeReference<T> type) {
    requireNonNull(mapper, "mapper");
    return codec(mapper, mapper.constructType(requireNonNull(type, "type").getType()));
  }

  private static <T> Codec<T> codec(ObjectMapper mapper, JavaType type) {
    // The declared type has the arguments of a container; a subclass has more properties.
    ObjectWriter writer = type.hasGenericTypes() ? mapper.writerFor(type) : mapper.writer();
    return new JsonCodec<>(
        type.toCanonical(),
        value -> Bytes.of(writer.writeValueAsBytes(value)),
        Jackson3Codec.<T>parser(mapper, type)
            .orElse(Jackson3Times::isCauseOf, () -> parser(Jackson3Times.addTo(mapper), type)));
  }

  private static <T> JsonCodec.Parser<T> parser(ObjectMapper mapper, JavaType type) {
    ObjectReader reader =
        mapper.readerFor(type).with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
    return bytes -> reader.<T>readValue(bytes.toByteArray());
  }

  /** Created on first use, because a mapper is slow to build. */
  private static final class Defaults {
    static final ObjectMapper MAPPER =
        JsonMapper.builder()
            // Jackson 2 would read the number of a month as that of the next one.
            .addModule(
                new SimpleModule("month names")
                    .addSerializer(Month.class, ToStringSerializer.instance))
            .findAndAddModules()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .build();
  }
}
