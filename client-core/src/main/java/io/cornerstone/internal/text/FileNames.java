package io.cornerstone.internal.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * Converts text to paths. The JVM encodes file names by the locale. Without one, as in most
 * containers and services, {@link Path#of} refuses every character outside ASCII.
 */
public final class FileNames {
  private FileNames() {}

  /**
   * Returns the path; in UTF-8 if the locale cannot encode it. Such a path works with {@code
   * java.nio.file}, but its {@code toString} and {@code toFile} lose characters.
   *
   * @throws InvalidPathException if the text is not a path
   */
  public static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      if (!isLocaleAtFault(text)) {
        throw e;
      }
      // A file URI is the only way to give the JDK the bytes of a name.
      Path path = Path.of(text.startsWith("/") ? "/" : "");
      for (String name : text.split("/", -1)) {
        if (!name.isEmpty()) {
          final String escaped = HexFormat.of().withPrefix("%").formatHex(name.getBytes(UTF_8));
          path = path.resolve(Path.of(URI.create("file:///" + escaped)).getFileName());
        }
      }
      return path;
    }
  }

  /**
   * Returns a path from whose text other names can be derived.
   *
   * @throws InvalidPathException if the text is not a path, or the locale cannot encode it
   */
  public static Path printablePath(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException e) {
      throw isLocaleAtFault(text)
          ? new InvalidPathException(
              text, "the locale cannot encode this file name (set LC_ALL=C.UTF-8)")
          : e;
    }
  }

  /** On Unix, the only other character that a path cannot contain is zero. */
  private static boolean isLocaleAtFault(String text) {
    return Path.of("").getFileSystem().getSeparator().equals("/") && text.indexOf(0) < 0;
  }
}
