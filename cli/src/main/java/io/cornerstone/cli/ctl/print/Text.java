package io.cornerstone.cli.ctl.print;

import io.cornerstone.cli.ctl.text.HexText;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** The simple format. Keys and values are written as the bytes that they are. */
public final class Text {
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final boolean isHex;
  private final boolean valuesOnly;

  /**
   * @param isHex whether keys and values are written in hexadecimal
   * @param valuesOnly whether keys are omitted
   */
  public Text(boolean isHex, boolean valuesOnly) {
    this.isHex = isHex;
    this.valuesOnly = valuesOnly;
  }

  boolean isHex() {
    return isHex;
  }

  /** Adds a line. */
  public Text line(String line) {
    bytes.writeBytes(line.getBytes(StandardCharsets.UTF_8));
    bytes.write('\n');
    return this;
  }

  /** Adds a formatted line. */
  public Text line(String format, Object... arguments) {
    return line(String.format(Locale.ROOT, format, arguments));
  }

  /** Adds a line of bytes, in hexadecimal if selected. */
  public Text line(Bytes line) {
    if (isHex) {
      return line(HexText.of(line));
    }
    bytes.writeBytes(line.toByteArray());
    bytes.write('\n');
    return this;
  }

  /** Adds a line with the key and a line with the value. */
  public Text kv(KeyValue kv) {
    if (!valuesOnly) {
      line(kv.key());
    }
    return line(kv.value());
  }

  public byte[] toByteArray() {
    return bytes.toByteArray();
  }
}
