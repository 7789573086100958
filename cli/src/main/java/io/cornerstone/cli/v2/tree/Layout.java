package io.cornerstone.cli.v2.tree;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The v3 keys and values that hold the tree; {@code docs/internals/store-format.md} has the format.
 *
 * <p>The key of a node has a second slash before its last name. The children of {@code /a} are
 * therefore the range {@code /a//}, and all its descendants are the range {@code /a/}: a listing
 * does not visit deeper levels, and a recursive delete is one operation.
 */
public final class Layout {
  public static final String ROOT = "/_etcd/v2/";

  /** The keys that every write depends on: {@link #INDEX} and {@link #WAITING}. */
  public static final String HEAD = ROOT + "head/";

  public static final String INDEX = HEAD + "index";
  public static final String WAITING = HEAD + "waiting/";

  /** Number of events that are kept. */
  public static final int WINDOW = 1000;

  static final String DEADLINES = ROOT + "deadlines/";
  static final int DIGITS = 20;

  private static final String NODES = ROOT + "keys";
  private static final String EVENTS = ROOT + "events/";
  private static final byte FORMAT = 1;

  /** More than writes can reach, and far from an overflow. */
  private static final long INDEX_MAX = 1L << 62;

  private Layout() {}

  /** Returns the key of a node other than the root. */
  public static String node(String path) {
    int slash = path.lastIndexOf('/');
    return children(path.substring(0, slash)) + path.substring(slash + 1);
  }

  /** Returns the prefix of the keys of a directory's children. Their names follow it. */
  public static String children(String directory) {
    return descendants(directory) + "/";
  }

  static String descendants(String directory) {
    return NODES + directory + "/";
  }

  /**
   * Returns the end of the range of a prefix that ends with a slash, which {@code '0'} follows in
   * ASCII.
   */
  public static String end(String prefix) {
    return prefix.substring(0, prefix.length() - 1) + "0";
  }

  static String event(long index) {
    return EVENTS + index % WINDOW;
  }

  static String deadline(long expiresMillis, String path) {
    return DEADLINES + padded(expiresMillis) + path;
  }

  static String padded(long number) {
    String digits = Long.toString(number);
    return "0".repeat(DIGITS - digits.length()) + digits;
  }

  static byte[] encode(long index) {
    return new Output().number(index).bytes();
  }

  static byte[] encode(Node node) {
    return new Output().node(node).bytes();
  }

  static byte[] encode(Change change) {
    Output out = new Output().text(change.action().name()).text(change.node().path());
    out.number(change.atMillis()).node(change.node());
    Node previous = change.previous();
    return (previous == null ? out : out.node(previous)).bytes();
  }

  static long decodeIndex(byte[] bytes) {
    long index = decode(INDEX, bytes, ByteBuffer::getLong);
    if (index < 1 || index > INDEX_MAX) {
      throw damaged(INDEX);
    }
    return index;
  }

  /** Returns the value of {@link #INDEX} if it is an index, and otherwise that of another index. */
  public static byte[] indexOrElse(byte[] bytes, long other) {
    try {
      return encode(decodeIndex(bytes));
    } catch (V2Exception e) {
      return encode(other);
    }
  }

  /** Decodes the value of a node's key, or throws a {@link V2Exception}. */
  public static Node decodeNode(String path, byte[] bytes) {
    return decode(node(path), bytes, in -> readNode(path, in));
  }

  static Change decodeChange(long index, byte[] bytes) {
    return decode(
        event(index),
        bytes,
        in -> {
          Action action = Action.valueOf(readText(in, in.getInt()));
          String path = readText(in, in.getInt());
          long atMillis = in.getLong();
          Node node = readNode(path, in);
          return new Change(
              action, node, in.hasRemaining() ? readNode(path, in) : null, false, atMillis);
        });
  }

  /** Validates the value, since v3 clients can write these keys too. */
  private static <T> T decode(String key, byte[] bytes, Function<ByteBuffer, T> reader) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      if (in.get() == FORMAT) {
        return reader.apply(in);
      }
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      // Refused below.
    }
    throw damaged(key);
  }

  private static V2Exception damaged(String key) {
    return new V2Exception(
        V2Error.INTERNAL, "the v3 key " + key + " was not written by the v2 API");
  }

  private static Node readNode(String path, ByteBuffer in) {
    int length = in.getInt();
    return new Node(
        path, length == -1 ? null : readText(in, length), in.getLong(), in.getLong(), in.getLong());
  }

  private static String readText(ByteBuffer in, int length) {
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] text = new byte[length];
    in.get(text);
    return new String(text, UTF_8);
  }

  /** Builds a value. */
  private static final class Output {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Output() {
      out.write(FORMAT);
    }

    Output number(long number) {
      out.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
      return this;
    }

    Output text(@Nullable String text) {
      byte[] bytes = text == null ? new byte[0] : text.getBytes(UTF_8);
      out.writeBytes(
          ByteBuffer.allocate(Integer.BYTES).putInt(text == null ? -1 : bytes.length).array());
      out.writeBytes(bytes);
      return this;
    }

    Output node(Node node) {
      return text(node.value())
          .number(node.createdIndex())
          .number(node.modifiedIndex())
          .number(node.expiresMillis());
    }

    byte[] bytes() {
      return out.toByteArray();
    }
  }
}
