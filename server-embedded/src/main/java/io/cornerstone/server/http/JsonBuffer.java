package io.cornerstone.server.http;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts a response to JSON in pieces of UTF-8. One string would need several times its size
 * while it grows and is encoded.
 */
final class JsonBuffer implements Appendable {
  private static final int PIECE_CHARS = 32 << 10;

  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private final List<ByteBuf> pieces = new ArrayList<>();
  private final StringBuilder last = new StringBuilder();

  private JsonBuffer() {}

  /** Returns the JSON of a message between two texts. The result need not be released. */
  static ByteBuf print(String before, Message message, String after) {
    JsonBuffer json = new JsonBuffer();
    try {
      PRINTER.appendTo(message, json.append(before));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot convert a response to JSON", e);
    }
    json.append(after).endPiece();
    return Unpooled.wrappedBuffer(Integer.MAX_VALUE, json.pieces.toArray(ByteBuf[]::new));
  }

  @Override
  public JsonBuffer append(CharSequence text) {
    if (text.length() >= PIECE_CHARS) {
      endPiece();
      add(text);
    } else if (last.append(text).length() >= PIECE_CHARS) {
      endPiece();
    }
    return this;
  }

  @Override
  public JsonBuffer append(CharSequence text, int from, int until) {
    return append(text.subSequence(from, until));
  }

  @Override
  public JsonBuffer append(char character) {
    last.append(character); // Ends no piece: this may be half of a surrogate pair.
    return this;
  }

  private void endPiece() {
    add(last);
    last.setLength(0);
  }

  private void add(CharSequence text) {
    pieces.add(Unpooled.wrappedBuffer(text.toString().getBytes(StandardCharsets.UTF_8)));
  }
}
