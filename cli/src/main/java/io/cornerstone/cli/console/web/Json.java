package io.cornerstone.cli.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import io.cornerstone.cli.console.model.KeyText;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.lease.LeaseId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Writes the records of replies. Times are milliseconds; absent values are left out. */
final class Json {
  private static final JsonSerializer<Bytes> BYTES =
      (bytes, type, context) -> new JsonPrimitive(KeyText.format(bytes));
  private static final JsonSerializer<LeaseId> LEASE =
      (lease, type, context) -> lease.isNone() ? JsonNull.INSTANCE : new JsonPrimitive(lease.hex());
  private static final JsonSerializer<Instant> INSTANT =
      (instant, type, context) -> new JsonPrimitive(instant.toEpochMilli());
  private static final JsonSerializer<Duration> DURATION =
      (duration, type, context) -> new JsonPrimitive(duration.toMillis());
  private static final JsonSerializer<Optional<?>> OPTIONAL =
      (optional, type, context) -> context.serialize(optional.orElse(null));
  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeAdapter(Bytes.class, BYTES)
          .registerTypeAdapter(LeaseId.class, LEASE)
          .registerTypeAdapter(Instant.class, INSTANT)
          .registerTypeAdapter(Duration.class, DURATION)
          .registerTypeAdapter(Optional.class, OPTIONAL)
          .create();

  private Json() {}

  static byte[] of(Object reply) {
    return GSON.toJson(reply).getBytes(UTF_8);
  }
}
