package io.cornerstone.internal.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.cornerstone.internal.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The blocks of a PEM file. Text between them, indentation and the kind of line end are ignored.
 */
final class PemBlocks {
  /** Does not match keys with a password in the old format, whose headers contain a hyphen. */
  private static final Pattern BLOCK =
      Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");

  /** The byte order mark of UTF-8, read as Latin-1. */
  private static final Pattern MARK = Pattern.compile("\\A(?:\\xef\\xbb\\xbf)++");

  /**
   * A certificate that is commented out must not be trusted. The bytes outside ASCII stand for
   * other spaces, such as a no-break space in UTF-8.
   */
  private static final Pattern COMMENT =
      Pattern.compile("(?m)^[ \\t]*(#|;|//)[ \\t\\x80-\\xff]*-----.*$");

  /** The first or last line of a block that is not a key, possibly cut off. */
  private static final Pattern BOUNDARY = Pattern.compile("-----(BEGIN|END)(?![A-Z0-9 ]*KEY-)");

  private final Path file;
  private final byte[] bytes;
  private final String text;

  private PemBlocks(Path file, byte[] bytes) {
    this.file = file;
    this.bytes = bytes;
    // PEM itself is ASCII, and Latin-1 accepts any bytes: those of comments, and DER.
    final String whole = MARK.matcher(new String(bytes, ISO_8859_1)).replaceFirst("");
    this.text = COMMENT.matcher(whole).replaceAll("");
  }

  static PemBlocks read(Path file) throws IOException {
    return new PemBlocks(file, TextFile.bytes(file));
  }

  /** One block, with its label, such as {@code CERTIFICATE}. */
  record Block(Path file, String type, String base64) {
    byte[] content() throws CertificateException {
      try {
        // A block that was copied from JSON or a variable has escapes in place of line ends.
        return Base64.getMimeDecoder().decode(base64.replace("\\n", "").replace("\\r", ""));
      } catch (IllegalArgumentException e) {
        // Without the cause, whose message contains a part of the text.
        throw new CertificateException(file + " has malformed Base64");
      }
    }

    @Override
    public String toString() {
      return type + " in " + file;
    }
  }

  List<Block> all() {
    final List<Block> blocks = new ArrayList<>();
    final Matcher matcher = BLOCK.matcher(text);
    while (matcher.find()) {
      blocks.add(new Block(file, matcher.group(1), matcher.group(2)));
    }
    return blocks;
  }

  /** Whether {@link #all} leaves out something that was a block, other than a key. */
  boolean hasIncompleteBlock() {
    return BOUNDARY.matcher(BLOCK.matcher(text).replaceAll("")).find();
  }

  /** Whether the file is cut off so early in a first line that no block is recognizable. */
  boolean endsInBoundary() {
    final String lastLine = text.substring(text.lastIndexOf('\n') + 1);
    return !lastLine.isEmpty() && "-----BEGIN".startsWith(lastLine);
  }

  /** The whole file, for formats other than PEM. */
  byte[] bytes() {
    return bytes;
  }

  /** Says why the file lacks the expected block, as the end of a message; empty if unknown. */
  String hint() {
    if (text.isBlank()) {
      return ": the file is empty";
    } else if (text.contains("-\0-\0B\0E\0G\0I\0N")) {
      return ": save it as UTF-8";
    } else if (!text.contains("-----BEGIN ")) {
      return ": the file is not PEM (convert a PKCS #12, JKS or DER file with openssl or keytool)";
    } else if (text.contains("ENCRYPTED")) {
      return ": the file has an encrypted key (decrypt it with: openssl pkey)";
    }
    return all().isEmpty() ? ": the PEM block is incomplete or damaged" : "";
  }
}
