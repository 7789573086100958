package io.cornerstone.recipes.internal;

import static java.util.Objects.requireNonNull;

/** The names that users give to recipes. */
public final class Names {
  private Names() {}

  /** Checks that a name is not empty. */
  public static String requireName(String name) {
    if (requireNonNull(name, "name").isEmpty()) {
      throw new IllegalArgumentException("name must not be empty");
    }
    return name;
  }
}
