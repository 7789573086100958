package io.cornerstone.cli.log;

import com.google.common.base.Throwables;
import com.google.gson.stream.JsonWriter;
import io.cornerstone.internal.text.Printable;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;

/** Formats lines like etcd's logger, in either of its two formats. */
final class LogLayout {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private final LogSettings.Format format;

  LogLayout(LogSettings.Format format) {
    this.format = format;
  }

  /** Formats a line, including its line end. */
  String print(LogLine line) {
    try {
      return format == LogSettings.Format.JSON ? json(line) : console(line);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Cannot happen in memory.
    }
  }

  private static String json(LogLine line) throws IOException {
    final StringWriter text = new StringWriter();
    try (JsonWriter json = writer(text)) {
      json.beginObject();
      json.name("level").value(level(line));
      json.name("ts").value(time(line));
      json.name("caller").value(line.caller());
      json.name("msg").value(line.message().text());
      writeFields(json, line.message().fields());
      final Throwable failure = line.failure();
      if (failure != null) {
        json.name("error").value(failure.toString());
        json.name("stacktrace").value(Throwables.getStackTraceAsString(failure));
      }
      json.endObject();
    }
    return text.append('\n').toString();
  }

  private static String console(LogLine line) throws IOException {
    final StringWriter text = new StringWriter();
    text.append(time(line)).append('\t').append(level(line)).append('\t').append(line.caller());
    text.append('\t').append(Printable.of(line.message().text()));
    if (!line.message().fields().isEmpty()) {
      text.append('\t');
      try (JsonWriter json = writer(text)) {
        json.beginObject();
        writeFields(json, line.message().fields());
        json.endObject();
      }
    }
    text.append('\n');
    final Throwable failure = line.failure();
    return failure == null ? text.toString() : text + Throwables.getStackTraceAsString(failure);
  }

  private static JsonWriter writer(StringWriter text) {
    final JsonWriter json = new JsonWriter(text);
    json.setHtmlSafe(false);
    return json;
  }

  private static void writeFields(JsonWriter json, Map<String, Object> fields) throws IOException {
    for (Map.Entry<String, Object> field : fields.entrySet()) {
      json.name(field.getKey());
      writeValue(json, field.getValue());
    }
  }

  private static void writeValue(JsonWriter json, Object value) throws IOException {
    if (value instanceof Long || value instanceof Integer) {
      json.value((Number) value);
    } else if (value instanceof Boolean bool) {
      json.value(bool);
    } else if (value instanceof Collection<?> values) {
      json.beginArray();
      for (Object one : values) {
        json.value(String.valueOf(one));
      }
      json.endArray();
    } else {
      json.value(value.toString());
    }
  }

  private static String level(LogLine line) {
    return line.level().name().toLowerCase(Locale.ROOT);
  }

  private static String time(LogLine line) {
    return TIME.format(Instant.ofEpochMilli(line.wallMillis()));
  }
}
