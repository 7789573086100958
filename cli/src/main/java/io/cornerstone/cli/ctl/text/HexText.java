package io.cornerstone.cli.ctl.text;

import io.cornerstone.client.Bytes;
import java.util.HexFormat;

/** Formats bytes for {@code --hex}. */
public final class HexText {
  private HexText() {}

  /** Returns each byte as {@code \xNN}. */
  public static String of(Bytes bytes) {
    return HexFormat.of().withPrefix("\\x").formatHex(bytes.toByteArray());
  }
}
