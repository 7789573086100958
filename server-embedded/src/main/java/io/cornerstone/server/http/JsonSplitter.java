package io.cornerstone.server.http;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits a byte stream into consecutive JSON objects and arrays. Only detects where a value ends;
 * the JSON parser validates it.
 */
final class JsonSplitter {
  private ByteArrayOutputStream value = new ByteArrayOutputStream();
  private int depth;
  private boolean isInString;
  private boolean isEscaped;

  /** Adds the next bytes and returns the values that they complete. */
  List<byte[]> add(byte[] bytes) {
    List<byte[]> complete = new ArrayList<>();
    for (byte next : bytes) {
      if (value.size() == 0 && isSpace(next)) {
        continue;
      }
      value.write(next);
      if (isInString) {
        inString(next);
      } else if (next == '"') {
        isInString = true;
      } else if (next == '{' || next == '[') {
        depth++;
      } else if ((next == '}' || next == ']') && --depth <= 0) {
        complete.add(take());
      }
    }
    return complete;
  }

  /** Returns the number of buffered bytes of the incomplete value. */
  int size() {
    return value.size();
  }

  /** Returns the incomplete value at the end of the stream. Empty if the stream is well formed. */
  byte[] rest() {
    return take();
  }

  private void inString(byte next) {
    if (isEscaped) {
      isEscaped = false;
    } else if (next == '\\') {
      isEscaped = true;
    } else if (next == '"') {
      isInString = false;
    }
  }

  private byte[] take() {
    byte[] taken = value.toByteArray();
    value = new ByteArrayOutputStream(); // A reset would keep the largest buffer.
    depth = 0;
    isInString = false;
    isEscaped = false;
    return taken;
  }

  private static boolean isSpace(byte character) {
    return character == ' ' || character == '\n' || character == '\r' || character == '\t';
  }
}
