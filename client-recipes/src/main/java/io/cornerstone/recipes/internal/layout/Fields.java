package io.cornerstone.recipes.internal.layout;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A stored value with a line {@code field=text} for each field. Further lines of a text start with
 * a space, and an empty text has no line. Readers skip fields that they do not know.
 *
 * <p>A value that decides something is versioned: it starts with {@code version=1}, and ends with
 * an empty line, which shows that it is whole. A later version can add a field only if it can do
 * without it, since a reader drops it when it writes the key. Any other change raises the version.
 */
public final class Fields {
  private static final String END = "\n\n";
  private static final Pattern FIELD_END = Pattern.compile("\n(?! )");

  private final Map<String, String> texts = new LinkedHashMap<>();

  /** Empty if the reader misses a field or finds it wrong. */
  public static <T> Optional<T> decode(Bytes value, Function<Fields, T> reader) {
    Fields fields = new Fields();
    for (String line : FIELD_END.split(value.utf8(), -1)) {
      int sign = line.indexOf('=');
      if (sign > 0) {
        fields.texts.put(line.substring(0, sign), line.substring(sign + 1).replace("\n ", "\n"));
      }
    }
    try {
      return Optional.of(reader.apply(fields));
    } catch (IllegalArgumentException | DateTimeException e) {
      return Optional.empty();
    }
  }

  /** As {@link #decode}; also empty for another version, or a part of a value. */
  public static <T> Optional<T> decodeVersioned(Bytes value, Function<Fields, T> reader) {
    return decodeVersioned(value, 1, reader);
  }

  /** As {@link #decodeVersioned(Bytes, Function)}, for a format that has several versions. */
  public static <T> Optional<T> decodeVersioned(
      Bytes value, int version, Function<Fields, T> reader) {
    String text = value.utf8();
    return text.startsWith(versionLine(version)) && text.endsWith(END)
        ? decode(value, reader)
        : Optional.empty();
  }

  public Bytes encode() {
    return Bytes.of(lines());
  }

  public Bytes encodeVersioned() {
    return encodeVersioned(1);
  }

  public Bytes encodeVersioned(int version) {
    return Bytes.of(versionLine(version) + lines() + END);
  }

  private static String versionLine(int version) {
    return "version=" + version + "\n";
  }

  private String lines() {
    return texts.entrySet().stream()
        .filter(field -> !field.getValue().isEmpty())
        .map(field -> field.getKey() + "=" + field.getValue().replace("\n", "\n "))
        .collect(Collectors.joining("\n"));
  }

  @CanIgnoreReturnValue
  public Fields with(String field, Object value) {
    texts.put(field, value.toString());
    return this;
  }

  @CanIgnoreReturnValue
  public Fields withAny(String field, Optional<?> value) {
    return with(field, value.map(Object::toString).orElse(""));
  }

  public boolean has(String field) {
    return texts.containsKey(field);
  }

  public String text(String field) {
    return texts.getOrDefault(field, "");
  }

  public boolean flag(String field) {
    return Boolean.parseBoolean(text(field));
  }

  public int count(String field) {
    return Integer.parseInt(text(field));
  }

  public long number(String field) {
    return Long.parseLong(text(field));
  }

  public Instant epochMillis(String field) {
    return Instant.ofEpochMilli(number(field));
  }

  /** Reads ISO 8601. Refuses years with a sign, so that no arithmetic on the result overflows. */
  public Instant time(String field) {
    if (text(field).startsWith("+") || text(field).startsWith("-")) {
      throw new DateTimeException(field);
    }
    return Instant.parse(text(field));
  }

  public Optional<Instant> anyTime(String field) {
    return has(field) ? Optional.of(time(field)) : Optional.empty();
  }
}
