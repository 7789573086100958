package io.cornerstone.cli.ctl.text;

import io.cornerstone.client.Bytes;

/**
 * Makes stored text safe for a terminal, which obeys control characters and changes of direction.
 */
public final class Printable {
  private Printable() {}

  /** Bytes that are not UTF-8 are all shown as {@code \xNN}. */
  public static String of(Bytes bytes) {
    String text = bytes.utf8();
    return Bytes.of(text).equals(bytes) ? of(text) : HexText.of(bytes);
  }

  /** Escapes as JSON does, so the result of a JSON text on one line is the same document. */
  public static String of(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    text.codePoints().forEach(point -> append(safe, point));
    return safe.toString();
  }

  private static void append(StringBuilder safe, int point) {
    if (point == '\n' || point == '\t') {
      safe.append(point == '\n' ? "\\n" : "\\t");
    } else if (isObeyed(point)) {
      for (char unit : Character.toChars(point)) {
        safe.append("\\u%04x".formatted((int) unit));
      }
    } else {
      safe.appendCodePoint(point);
    }
  }

  private static boolean isObeyed(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      default -> false;
    };
  }
}
