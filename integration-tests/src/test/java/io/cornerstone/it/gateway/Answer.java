package io.cornerstone.it.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A response of a gateway. Values that differ between any two servers, such as ids, sizes and
 * hashes, are masked.
 *
 * @param lines lines of the body, normalized if they are JSON
 */
record Answer(int status, String contentType, List<String> lines) {
  private static final int TIMEOUT_MILLIS = 20_000;
  private static final int PRECONDITION_FAILED = 412;

  private static final Set<String> OWN =
      Set.of(
          "cluster_id",
          "member_id",
          "raft_term",
          "raftTerm",
          "raftIndex",
          "raftAppliedIndex",
          "dbSize",
          "dbSizeInUse",
          "version",
          "hash",
          "blob",
          "remaining_bytes",
          "peerURLs",
          "clientURLs");

  /** Does not use {@code HttpClient}, which cannot parse the trailers of etcd's errors. */
  static Answer to(Step step, URI root) throws IOException {
    HttpURLConnection http = (HttpURLConnection) root.resolve(step.path()).toURL().openConnection();
    try {
      http.setReadTimeout(TIMEOUT_MILLIS);
      http.setInstanceFollowRedirects(false);
      http.setRequestProperty("Content-Type", "application/json");
      http.setDoOutput(true);
      http.getOutputStream().write(step.body().getBytes(UTF_8));
      int status = http.getResponseCode();
      InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream();
      return new Answer(
          status,
          Objects.toString(http.getContentType(), "").replaceFirst(";.*", ""),
          body == null ? List.of() : lines(body, step.linesMax()));
    } finally {
      http.disconnect();
    }
  }

  /** Reads at most {@code linesMax} lines; 0 means no limit. */
  private static List<String> lines(InputStream body, int linesMax) {
    return new BufferedReader(new InputStreamReader(body, UTF_8))
        .lines()
        .limit(linesMax == 0 ? Long.MAX_VALUE : linesMax)
        .map(line -> normal(line))
        .toList();
  }

  /** Returns whether the response is an error in JSON. */
  boolean isError() {
    return status >= 400 && contentType.equals("application/json");
  }

  /** Returns the gRPC code of an error. */
  int code() {
    return JsonParser.parseString(lines.get(0)).getAsJsonObject().get("code").getAsInt();
  }

  String message() {
    return JsonParser.parseString(lines.get(0)).getAsJsonObject().get("message").getAsString();
  }

  /** Returns the status; newer gateways map FAILED_PRECONDITION to 400 instead of 412. */
  int newerStatus() {
    return status == PRECONDITION_FAILED ? 400 : status;
  }

  private static String normal(String line) {
    try {
      JsonElement value = JsonParser.parseString(line);
      return value.isJsonObject() ? normal("", value).toString() : line;
    } catch (JsonParseException e) {
      return line;
    }
  }

  private static JsonElement normal(String name, JsonElement value) {
    if (OWN.contains(name) && !(name.equals("version") && value.getAsString().length() < 4)) {
      return new JsonPrimitive("*");
    }
    if (value instanceof JsonObject object) {
      JsonObject copy = new JsonObject();
      for (Map.Entry<String, JsonElement> field : object.entrySet()) {
        copy.add(field.getKey(), normal(field.getKey(), field.getValue()));
      }
      if (isRunning(object)) {
        copy.addProperty("TTL", "*"); // A second may pass between the two requests.
      }
      return copy;
    }
    if (value instanceof JsonArray array) {
      JsonArray copy = new JsonArray();
      array.forEach(element -> copy.add(normal("", element)));
      return copy;
    }
    return value instanceof JsonPrimitive text && text.isString()
        ? new JsonPrimitive(normalText(text.getAsString()))
        : value;
  }

  /** Returns whether an object is a lease that has used up less than a minute of its time. */
  private static boolean isRunning(JsonObject object) {
    if (!object.has("grantedTTL") || !object.has("TTL")) {
      return false;
    }
    long used = object.get("grantedTTL").getAsLong() - object.get("TTL").getAsLong();
    return used >= 0 && used < 60;
  }

  /**
   * Masks ids that the server has generated: large numbers, and the ends of the keys of locks and
   * elections.
   */
  private static String normalText(String text) {
    if (text.matches("\\d{12,}")) {
      return "*";
    }
    try {
      String key = new String(Base64.getDecoder().decode(text), UTF_8);
      return key.matches("\\w+/[0-9a-f]{10,}") ? key.replaceFirst("/.*", "/*") : text;
    } catch (IllegalArgumentException e) {
      return text;
    }
  }
}
