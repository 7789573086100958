package io.cornerstone.cli.v2;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.cornerstone.cli.v2.tree.Action;
import io.cornerstone.cli.v2.tree.Node;
import io.cornerstone.cli.v2.tree.NodePaths;
import io.cornerstone.cli.v2.tree.V2Error;
import io.cornerstone.cli.v2.tree.V2Exception;
import io.cornerstone.cli.v2.tree.Write;
import io.cornerstone.server.http.HttpCall;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The validated path and parameters of a request below {@code /v2/keys}. */
final class KeysRequest {
  static final String ROOT = "/v2/keys";

  private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "True", "TRUE");
  private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "False", "FALSE");
  private static final int PARAMETERS_MAX = 100;

  /** The maximum for leases, about 285 years. */
  private static final long TTL_SECONDS_MAX = 9_000_000_000L;

  private final String method;
  private final String path;
  private final Map<String, String> parameters = new HashMap<>();

  private KeysRequest(String method, String path) {
    this.method = method;
    this.path = path;
  }

  /** Reads a request, or throws a {@link V2Exception}. The body takes precedence over the query. */
  static KeysRequest of(HttpCall call) {
    ByteString path = unescape(call.path().substring(ROOT.length()));
    if (!path.isValidUtf8()) {
      throw new V2Exception(V2Error.INVALID_FIELD, "the path is not valid UTF-8");
    }
    KeysRequest request = new KeysRequest(call.method(), NodePaths.clean(path.toStringUtf8()));
    boolean hasBody = call.method().equals("PUT") || call.method().equals("POST");
    if (hasBody && call.mediaType().equals("application/x-www-form-urlencoded")) {
      request.addAll(new String(call.body(), ISO_8859_1));
    }
    request.addAll(call.query());
    request.validate();
    return request;
  }

  String path() {
    return path;
  }

  boolean isRead() {
    return method.equals("GET") || method.equals("HEAD");
  }

  /** Returns whether a switch is on. */
  boolean has(String name) {
    return TRUE.contains(text(name));
  }

  /** Returns 0 if the request has none. */
  long waitIndex() {
    return atMost(number("waitIndex", V2Error.BAD_INDEX), Long.MAX_VALUE);
  }

  Write write(long nowMillis) {
    Set<Write.Option> options = EnumSet.noneOf(Write.Option.class);
    Map.of(
            "dir",
            Write.Option.DIRECTORY,
            "recursive",
            Write.Option.RECURSIVE,
            "refresh",
            Write.Option.REFRESH)
        .forEach((name, option) -> {
          if (has(name)) {
            options.add(option);
          }
        });
    if (method.equals("POST")) {
      options.add(Write.Option.IN_ORDER);
    }
    long expiresMillis =
        text("ttl").isEmpty()
            ? Node.NEVER
            : nowMillis + 1000 * atMost(number("ttl", V2Error.BAD_TTL), TTL_SECONDS_MAX);
    long prevIndex = number("prevIndex", V2Error.BAD_INDEX);
    Action action = action(prevIndex != 0 || !text("prevValue").isEmpty());
    return new Write(
        action, path, text("value"), expiresMillis, text("prevValue"), prevIndex, options);
  }

  private Action action(boolean compares) {
    if (method.equals("DELETE")) {
      return compares ? Action.COMPARE_AND_DELETE : Action.DELETE;
    }
    if (method.equals("POST") || FALSE.contains(text("prevExist"))) {
      return Action.CREATE;
    }
    if (compares) {
      return Action.COMPARE_AND_SWAP;
    }
    return has("prevExist") ? Action.UPDATE : Action.SET;
  }

  private void addAll(String form) {
    String[] pairs = form.replace('+', ' ').split("&", PARAMETERS_MAX + 1);
    refuseIf(pairs.length > PARAMETERS_MAX, V2Error.INVALID_FORM, "too many parameters");
    for (String pair : pairs) {
      refuseIf(pair.contains(";"), V2Error.INVALID_FORM, "invalid semicolon separator in query");
      String[] parts = pair.split("=", 2);
      parameters.putIfAbsent(
          unescape(parts[0]).toStringUtf8(),
          parts.length == 1 ? "" : unescape(parts[1]).toStringUtf8());
    }
  }

  private static ByteString unescape(String text) {
    byte[] bytes = new byte[text.length()];
    int size = 0;
    for (int at = 0; at < text.length(); at++) {
      if (text.charAt(at) != '%') {
        bytes[size++] = (byte) text.charAt(at);
      } else if (at + 2 < text.length()
          && HexFormat.isHexDigit(text.charAt(at + 1))
          && HexFormat.isHexDigit(text.charAt(at + 2))) {
        bytes[size++] = (byte) HexFormat.fromHexDigits(text, at + 1, at + 3);
        at += 2;
      } else {
        String escape = text.substring(at, Math.min(at + 3, text.length()));
        throw new V2Exception(V2Error.INVALID_FORM, "invalid URL escape \"" + escape + "\"");
      }
    }
    return ByteString.copyFrom(bytes, 0, size);
  }

  /** Reports the same error as etcd if there are several. */
  private void validate() {
    number("prevIndex", V2Error.BAD_INDEX);
    number("waitIndex", V2Error.BAD_INDEX);
    for (String name : List.of("recursive", "sorted", "wait", "dir", "quorum", "stream")) {
      checkSwitch(name, "\"");
    }
    refuseIf(
        has("wait") && !method.equals("GET"),
        V2Error.INVALID_FIELD,
        "\"wait\" can only be used with GET requests");
    refuseIf(
        "".equals(parameters.get("prevValue")),
        V2Error.PREV_VALUE_REQUIRED,
        "\"prevValue\" cannot be empty");
    checkSwitch("noValueOnSuccess", "\"");
    if (!text("ttl").isEmpty()) {
      number("ttl", V2Error.BAD_TTL);
    }
    checkSwitch("prevExist", "");
    checkSwitch("refresh", "");
    if (has("refresh")) {
      refuseIf(
          !text("value").isEmpty(),
          V2Error.REFRESH_WITH_VALUE,
          "A value was provided on a refresh");
      refuseIf(text("ttl").isEmpty(), V2Error.REFRESH_WITHOUT_TTL, "No TTL value set");
    }
  }

  private void checkSwitch(String name, String quote) {
    if (parameters.containsKey(name) && !has(name) && !FALSE.contains(text(name))) {
      throw new V2Exception(V2Error.INVALID_FIELD, "invalid value for " + quote + name + quote);
    }
  }

  private String text(String name) {
    return parameters.getOrDefault(name, "");
  }

  /** Returns an unsigned number; 0 if the parameter is missing. */
  private long number(String name, V2Error error) {
    String text = parameters.getOrDefault(name, "0");
    try {
      if (text.chars().allMatch(digit -> digit >= '0' && digit <= '9')) {
        return Long.parseUnsignedLong(text);
      }
    } catch (NumberFormatException e) {
      // Refused below.
    }
    throw new V2Exception(error, "invalid value for \"" + name + "\"");
  }

  private static long atMost(long unsigned, long max) {
    return Long.compareUnsigned(unsigned, max) > 0 ? max : unsigned;
  }

  private static void refuseIf(boolean isWrong, V2Error error, String cause) {
    if (isWrong) {
      throw new V2Exception(error, cause);
    }
  }
}
