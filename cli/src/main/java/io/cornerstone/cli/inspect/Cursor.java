package io.cornerstone.cli.inspect;

import io.cornerstone.client.Bytes;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Where a scan continues.
 *
 * @param listed recipes of earlier pages that can have more keys from here on
 */
record Cursor(Bytes key, Set<RecipeId> listed) {
  static Cursor at(Bytes key, Collection<RecipeId> found) {
    Set<RecipeId> open = new LinkedHashSet<>(found);
    open.removeIf(id -> !key.startsWith(Bytes.of(id.name() + "/")));
    return new Cursor(key, open);
  }

  /** The key in hexadecimal; then the shape and the length of the name of each listed recipe. */
  String encode() {
    StringBuilder text = new StringBuilder(key.hex());
    listed.forEach(
        id -> text.append('.').append(id.shape()).append('-').append(id.name().length()));
    return text.toString();
  }

  static Cursor decode(String text) {
    try {
      String[] parts = text.split("\\.", -1);
      Bytes key = Bytes.fromHex(parts[0]);
      Set<RecipeId> listed = new LinkedHashSet<>();
      for (int i = 1; i < parts.length; i++) {
        String[] id = parts[i].split("-", 2);
        String name = key.utf8().substring(0, Integer.parseInt(id[1]));
        listed.add(new RecipeId(RecipeId.Shape.valueOf(id[0]), name));
      }
      return new Cursor(key, listed);
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("not the cursor of a list of recipes: " + text, e);
    }
  }
}
