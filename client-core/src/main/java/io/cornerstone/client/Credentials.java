package io.cornerstone.client;

import static java.util.Objects.requireNonNull;

import io.cornerstone.internal.text.TokenText;

/**
 * The user name and password of a client.
 *
 * @param user the name; not empty. {@link #toString} leaves out what follows a colon
 * @param password the password; {@link #toString} leaves it out
 */
public record Credentials(String user, String password) {
  /**
   * Checks the arguments.
   *
   * @throws IllegalArgumentException if the name is empty
   */
  public Credentials {
    requireNonNull(password, "password");
    if (requireNonNull(user, "user").isEmpty()) {
      throw new IllegalArgumentException("the user name is empty");
    }
  }

  @Override
  public String toString() {
    return "Credentials[user=" + TokenText.hide(user.replaceFirst("(?s):.*", ":***")) + "]";
  }
}
