package io.cornerstone.internal.text;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Makes the text of users safe for a log, a message or a terminal. A line break could forge a line,
 * and a terminal obeys control characters and changes of direction.
 */
public final class Printable {
  private static final int NON_JOINER = 0x200c;
  private static final int JOINER = 0x200d;

  private Printable() {}

  /**
   * Escapes as JSON does, so the result of a JSON text on one line is the same document.
   * Backslashes stay, so a second call changes nothing.
   */
  public static String of(String text) {
    StringBuilder safe = new StringBuilder(text.length());
    int at = 0;
    while (at < text.length()) {
      int point = text.codePointAt(at);
      append(safe, point);
      at += Character.charCount(point);
    }
    return safe.toString();
  }

  /** As {@link #of}, for the message of an exception, which may be missing. */
  public static @Nullable String ofNullable(@Nullable String text) {
    return text == null ? null : of(text);
  }

  private static void append(StringBuilder safe, int point) {
    if (point == '\n' || point == '\t') {
      safe.append(point == '\n' ? "\\n" : "\\t");
    } else if (isObeyed(point)) {
      for (char unit : Character.toChars(point)) {
        safe.append("\\u").append(HexFormat.of().toHexDigits(unit));
      }
    } else {
      safe.appendCodePoint(point);
    }
  }

  private static boolean isObeyed(int point) {
    return switch (Character.getType(point)) {
      case Character.CONTROL, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
      // Persian words and emoji contain the joiners.
      case Character.FORMAT -> point != NON_JOINER && point != JOINER;
      default -> false;
    };
  }
}
