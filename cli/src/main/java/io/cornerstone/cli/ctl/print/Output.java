package io.cornerstone.cli.ctl.print;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Passes a formatted response on in parts, so that a large one is never in memory as a whole. */
public final class Output {
  private static final int PART_BYTES = 64 * 1024;

  private final ByteArrayOutputStream part = new ByteArrayOutputStream();
  private final Consumer<byte[]> sink;

  Output(Consumer<byte[]> sink) {
    this.sink = sink;
  }

  /** Writes a text in UTF-8. */
  public void write(String text) {
    write(text.getBytes(StandardCharsets.UTF_8));
  }

  void write(byte[] bytes) {
    part.writeBytes(bytes);
    if (part.size() >= PART_BYTES) {
      flush();
    }
  }

  void flush() {
    sink.accept(part.toByteArray());
    part.reset();
  }
}
