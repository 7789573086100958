package io.cornerstone.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.MalformedInputException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Reads text in UTF-8, with or without a byte order mark. The locale has no influence. Malformed
 * bytes are refused, and so is NUL, since UTF-16 without a mark can be valid UTF-8.
 */
public final class TextFile {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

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

  /** The bytes are not text in UTF-8. The message contains none of them. */
  public static final class EncodingException extends IOException {
    private static final long serialVersionUID = 1;

    private EncodingException(String source) {
      super(source + " is not UTF-8: save it as UTF-8");
    }
  }

  /**
   * Reads a file of settings or with a secret.
   *
   * @throws TooLargeException if it has more than 1 MiB
   * @throws EncodingException if it is not UTF-8
   */
  public static String read(Path file) throws IOException {
    // It counts what it reads, since a pipe has no size.
    final byte[] bytes = bytes(file, BYTES_MAX + 1);
    if (bytes.length > BYTES_MAX) {
      throw new TooLargeException(file);
    }
    return decode(file.toString(), ByteBuffer.wrap(bytes));
  }

  /** Reads the bytes of a file of any size. Every exception names the file. */
  public static byte[] bytes(Path file) throws IOException {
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

  /**
   * Decodes bytes as {@link #read} does.
   *
   * @param source the file or the key, for the error
   */
  public static String decode(String source, ByteBuffer bytes) throws EncodingException {
    final String text;
    try {
      text = UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException e) {
      throw new EncodingException(source);
    }
    if (text.indexOf('\0') >= 0) {
      throw new EncodingException(source);
    }
    return withoutMark(text);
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
   * <p>The reader throws {@link CharacterCodingException} for malformed bytes and for NUL.
   */
  public static BufferedReader lines(InputStream in) throws IOException {
    final BufferedReader reader =
        new BufferedReader(new InputStreamReader(new SingleBytes(in), UTF_8.newDecoder()));
    reader.mark(1);
    final int first = reader.read();
    if (first < 0) {
      return new BufferedReader(Reader.nullReader()); // A terminal would wait for input again.
    }
    if (first != BYTE_ORDER_MARK) {
      reader.reset();
    }
    return reader;
  }

  /** Keeps a reader from filling its buffer, and refuses NUL. */
  private static final class SingleBytes extends FilterInputStream {
    SingleBytes(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      final int count = super.read(into, offset, Math.min(length, 1));
      if (count == 1 && into[offset] == 0) {
        throw new MalformedInputException(1);
      }
      return count;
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
