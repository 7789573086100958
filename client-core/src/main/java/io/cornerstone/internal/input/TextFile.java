package io.cornerstone.internal.input;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads text as editors and shells save it: UTF-8 or UTF-16, with or without a byte order mark. The
 * locale has no influence, and malformed bytes are never replaced silently.
 */
public final class TextFile {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  /** What Windows saves as "ANSI" in the West. It contains all printable characters of Latin-1. */
  private static final Charset LEGACY = Charset.forName("windows-1252");

  /** Far more than a complete configuration, a password or a token needs. */
  private static final int BYTES_MAX = 1 << 20;

  private TextFile() {}

  /** A file has more than 1 MiB. */
  public static final class TooLargeException extends IOException {
    private static final long serialVersionUID = 1;

    private TooLargeException(Path file) {
      super(file + " is larger than 1 MiB");
    }
  }

  /** The bytes are not text in a supported encoding. The message contains none of them. */
  public static final class EncodingException extends IOException {
    private static final long serialVersionUID = 1;

    private EncodingException(Path file, Charset charset, long line) {
      super(file + " is not " + charset + " (line " + line + "): save it as UTF-8");
    }
  }

  /**
   * Reads a file of settings or with a secret.
   *
   * @throws TooLargeException if it has more than 1 MiB
   * @throws EncodingException if it is neither UTF-8 nor UTF-16
   */
  public static String read(Path file) throws IOException {
    return decode(file, limitedBytes(file));
  }

  /** As {@link #read}, without decoding. It counts what it reads, since a pipe has no size. */
  public static byte[] limitedBytes(Path file) throws IOException {
    final byte[] bytes = bytes(file, BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new TooLargeException(file);
    }
    return bytes;
  }

  /** Reads the bytes of a file of any size. Every exception names the file. */
  static byte[] bytes(Path file) throws IOException {
    return bytes(file, Integer.MAX_VALUE);
  }

  private static byte[] bytes(Path file, int count) throws IOException {
    // In some JDKs, the file's own readNBytes seeks, which fails for a pipe.
    try (InputStream in = new PushbackInputStream(Files.newInputStream(file))) {
      return in.readNBytes(count);
    } catch (FileSystemException e) {
      throw e;
    } catch (IOException e) {
      throw new IOException(file + ": " + e.getMessage(), e);
    }
  }

  /** As {@link #decode}, for formats in which Latin-1 is customary or makes no difference. */
  public static String decodeOrLatin1(Path file, byte[] bytes) {
    try {
      return decode(file, bytes);
    } catch (EncodingException e) {
      return new String(bytes, LEGACY);
    }
  }

  /** Decodes the bytes of a file, as {@link #read} does. */
  public static String decode(Path file, byte[] bytes) throws EncodingException {
    final Charset charset = bytes.length < 2 ? UTF_8 : charset(bytes[0] & 0xff, bytes[1] & 0xff);
    final CharBuffer text = CharBuffer.allocate(bytes.length);
    final boolean isMalformed =
        charset.newDecoder().decode(ByteBuffer.wrap(bytes), text, true).isError();
    text.flip();
    if (isMalformed) {
      throw new EncodingException(file, charset, 1 + text.chars().filter(c -> c == '\n').count());
    }
    return withoutMark(text.toString());
  }

  /** Without a mark, UTF-16 shows by the zero byte of a first character in ASCII. */
  private static Charset charset(int first, int second) {
    if ((first == 0xff && second == 0xfe) || (first != 0 && second == 0)) {
      return UTF_16LE;
    }
    return (first == 0xfe && second == 0xff) || (first == 0 && second > 0) ? UTF_16BE : UTF_8;
  }

  private static String withoutMark(String text) {
    int from = 0;
    while (from < text.length() && text.charAt(from) == BYTE_ORDER_MARK) {
      from++;
    }
    return text.substring(from);
  }

  /**
   * Returns a reader for the lines of a stream, such as standard input. It does not read ahead, so
   * the bytes after a line stay in the stream. Blocks until the first character is available.
   *
   * <p>The reader throws {@link java.nio.charset.CharacterCodingException} for malformed bytes.
   */
  public static BufferedReader lines(InputStream in) throws IOException {
    final PushbackInputStream bytes = new SingleBytes(in);
    final int first = bytes.read();
    if (first < 0) {
      return new BufferedReader(Reader.nullReader()); // A terminal would wait for input again.
    }
    // An empty line that is typed has no second byte yet.
    final int second = first == '\n' && in.available() == 0 ? -1 : bytes.read();
    if (second >= 0) {
      bytes.unread(second);
    }
    bytes.unread(first);
    final BufferedReader reader =
        new BufferedReader(new InputStreamReader(bytes, charset(first, second).newDecoder()));
    reader.mark(1);
    if (reader.read() != BYTE_ORDER_MARK) {
      reader.reset();
    }
    return reader;
  }

  /** Keeps a reader from filling its buffer. */
  private static final class SingleBytes extends PushbackInputStream {
    SingleBytes(InputStream in) {
      super(in, 2);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      return super.read(into, offset, Math.min(length, 1));
    }

    @Override
    public int available() {
      return 0;
    }
  }

  /** Says in one line why a file cannot be used. The JDK's own messages often are just a path. */
  public static String reason(Exception failure) {
    if (failure instanceof NoSuchFileException missing) {
      return "no such file: " + missing.getFile();
    }
    return failure instanceof AccessDeniedException denied
        ? "access denied: " + denied.getFile()
        : String.valueOf(failure.getMessage());
  }
}
