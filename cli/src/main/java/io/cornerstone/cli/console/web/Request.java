package io.cornerstone.cli.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.cli.console.model.KeyText;
import io.cornerstone.client.Bytes;
import java.net.URLDecoder;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/** The parameters of a call, from its query or its body. A missing one is empty, or 0. */
final class Request {
  private final Map<String, String> parameters = new HashMap<>();

  /**
   * @param form in the format {@code application/x-www-form-urlencoded}
   */
  Request(String form) {
    for (String pair : form.split("&", 64)) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        parameters.put(pair.substring(0, equals), decode(pair.substring(equals + 1)));
      }
    }
  }

  private static String decode(String encoded) {
    try {
      return URLDecoder.decode(encoded, UTF_8);
    } catch (IllegalArgumentException e) { // Its message may quote a password.
      throw new Refusal(Refusal.BAD_REQUEST, "A parameter is not percent-encoded.");
    }
  }

  String text(String name) {
    return parameters.getOrDefault(name, "");
  }

  String required(String name) {
    String text = parameters.get(name);
    if (text == null) {
      throw new Refusal(Refusal.BAD_REQUEST, "The parameter " + name + " is missing.");
    }
    return text;
  }

  Bytes key(String name) {
    return KeyText.parse(text(name));
  }

  Bytes base64(String name) {
    return Bytes.of(Base64.getDecoder().decode(required(name)));
  }

  long number(String name) {
    String digits = text(name);
    if (!digits.matches("[0-9]{0,18}")) {
      throw new Refusal(Refusal.BAD_REQUEST, "The parameter " + name + " is not a number.");
    }
    return digits.isEmpty() ? 0 : Long.parseLong(digits);
  }
}
