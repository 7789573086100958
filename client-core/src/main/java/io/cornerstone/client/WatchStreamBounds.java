package io.cornerstone.client;

/** The bounds of {@link ClientConfig#watchStreamsMax()}. */
final class WatchStreamBounds {
  static final int DEFAULT = 10;
  private static final int MAX = 100;

  private WatchStreamBounds() {}

  static void check(int value, String name) {
    if (value < 1 || value > MAX) {
      throw outOfBounds(name, String.valueOf(value));
    }
  }

  static int parse(String text, String name, String shownText) {
    try {
      int value = Integer.parseInt(text);
      check(value, name);
      return value;
    } catch (NumberFormatException e) {
      throw outOfBounds(name, shownText);
    }
  }

  private static IllegalArgumentException outOfBounds(String name, String value) {
    return new IllegalArgumentException(
        "%s must be from 1 to %d, not %s".formatted(name, MAX, value));
  }
}
