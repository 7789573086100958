package io.cornerstone.cli.v2.tree;

import com.google.gson.JsonObject;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A key or a directory.
 *
 * @param value null for a directory
 * @param expiresMillis end of the TTL in milliseconds since the Unix epoch, or {@link #NEVER}
 */
public record Node(
    String path,
    @Nullable String value,
    long createdIndex,
    long modifiedIndex,
    long expiresMillis) {
  public static final long NEVER = Long.MAX_VALUE;
  public static final Node ROOT = new Node("", null, 0, 0, NEVER);

  public boolean isDirectory() {
    return value == null;
  }

  JsonObject json(long nowMillis) {
    JsonObject json = new JsonObject();
    if (!path.isEmpty()) {
      json.addProperty("key", path);
    }
    if (value == null) {
      json.addProperty("dir", true);
    } else {
      json.addProperty("value", value);
    }
    if (expiresMillis != NEVER) {
      json.addProperty("expiration", Instant.ofEpochMilli(expiresMillis).toString());
      if (expiresMillis > nowMillis) {
        json.addProperty("ttl", (expiresMillis - nowMillis + 999) / 1000);
      }
    }
    if (!path.isEmpty()) {
      json.addProperty("modifiedIndex", modifiedIndex);
      json.addProperty("createdIndex", createdIndex);
    }
    return json;
  }
}
