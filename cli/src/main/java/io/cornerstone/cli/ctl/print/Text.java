package io.cornerstone.cli.ctl.print;

import io.cornerstone.cli.ctl.text.HexText;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.kv.KeyValue;
import java.util.Locale;

/** The simple format. Keys and values are written as the bytes that they are. */
public final class Text {
  private final Output out;
  private final boolean isHex;
  private final boolean valuesOnly;

  /**
   * @param isHex whether keys and values are written in hexadecimal
   * @param valuesOnly whether keys are omitted
   */
  public record Style(boolean isHex, boolean valuesOnly) {}

  Text(Output out, Style style) {
    this.out = out;
    this.isHex = style.isHex();
    this.valuesOnly = style.valuesOnly();
  }

  /** Adds a line. */
  public Text line(String line) {
    out.write(line);
    out.write("\n");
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
    out.write(line.toByteArray());
    out.write("\n");
    return this;
  }

  /** Adds a line with the key and a line with the value. */
  public Text kv(KeyValue kv) {
    if (!valuesOnly) {
      line(kv.key());
    }
    return line(kv.value());
  }
}
