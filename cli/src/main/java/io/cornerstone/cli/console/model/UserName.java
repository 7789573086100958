package io.cornerstone.cli.console.model;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.cornerstone.client.ClientConfig;
import io.cornerstone.client.Credentials;
import io.cornerstone.internal.text.TokenText;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells which user a client acts as. The console needs it to read that user's permissions. */
final class UserName {
  private UserName() {}

  /** Empty without a login, and for a token that names no user. */
  static String of(ClientConfig config) {
    return config
        .credentials()
        .map(Credentials::user)
        .or(() ->
            config
                .tokenSupplier()
                .map(Supplier::get)
                .flatMap(TokenText::claims)
                .flatMap(UserName::inClaims))
        .orElse("");
  }

  private static Optional<String> inClaims(String json) {
    try {
      return Optional.of(JsonParser.parseString(json))
          .filter(JsonElement::isJsonObject)
          .map(claims -> claims.getAsJsonObject().get("username"))
          .filter(JsonElement::isJsonPrimitive)
          .map(JsonElement::getAsString);
    } catch (JsonParseException e) {
      return Optional.empty(); // The cluster refuses such a token.
    }
  }
}
