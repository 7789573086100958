package io.cornerstone.cli.console.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.cornerstone.client.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.HexFormat;

/**
 * Converts between keys and the text that pages and addresses show. Visible UTF-8 stays as it is, a
 * backslash is doubled, and each other byte becomes {@code \xNN}, so that invisible characters and
 * those that reverse the direction of text cannot disguise a key.
 */
public final class KeyText {
  private static final HexFormat HEX = HexFormat.of();

  private KeyText() {}

  /** Returns the text of a key. */
  public static String format(Bytes key) {
    StringBuilder text = new StringBuilder();
    ByteBuffer bytes = key.asByteBuffer();
    CharBuffer decoded = CharBuffer.allocate(key.size());
    CharsetDecoder decoder = UTF_8.newDecoder();
    while (bytes.hasRemaining()) {
      boolean isMalformed = decoder.reset().decode(bytes, decoded.clear(), true).isError();
      decoded.flip().codePoints().forEach(character -> append(character, text));
      if (isMalformed) {
        text.append("\\x").append(HEX.toHexDigits(bytes.get()));
      }
    }
    return text.toString();
  }

  private static void append(int character, StringBuilder text) {
    if (character == '\\') {
      text.append("\\\\");
    } else if (isVisible(character)) {
      text.appendCodePoint(character);
    } else {
      for (byte part : Character.toString(character).getBytes(UTF_8)) {
        text.append("\\x").append(HEX.toHexDigits(part));
      }
    }
  }

  private static boolean isVisible(int character) {
    int type = Character.getType(character);
    return type != Character.CONTROL
        && type != Character.FORMAT
        && (character == ' ' || !Character.isSpaceChar(character));
  }

  /**
   * Returns the key of a text.
   *
   * @throws IllegalArgumentException if a backslash does not start an escape
   */
  public static Bytes parse(String text) {
    ByteArrayOutputStream key = new ByteArrayOutputStream();
    int from = 0;
    for (int at = text.indexOf('\\'); at >= 0; at = text.indexOf('\\', from)) {
      key.writeBytes(text.substring(from, at).getBytes(UTF_8));
      if (text.startsWith("\\\\", at)) {
        key.write('\\');
        from = at + 2;
      } else if (text.substring(at, Math.min(at + 4, text.length()))
          .matches("\\\\x\\p{XDigit}{2}")) {
        key.write(HexFormat.fromHexDigits(text, at + 2, at + 4));
        from = at + 4;
      } else {
        throw new IllegalArgumentException(
            "In a key, write a backslash as \\\\ and a byte as \\xNN.");
      }
    }
    key.writeBytes(text.substring(from).getBytes(UTF_8));
    return Bytes.of(key.toByteArray());
  }
}
