package io.cornerstone.internal.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Supplier;

/** Supplies the token in a file that another program renews. */
public final class TokenFile implements Supplier<String> {
  private final Path file;

  private TokenFile(Path file) {
    this.file = file;
  }

  /**
   * Reads the file once, so that a wrong name shows at the start.
   *
   * @throws IllegalArgumentException if the file has no token
   */
  public static TokenFile of(String name) {
    if (!TokenText.hide(name).equals(name)) {
      throw new IllegalArgumentException("this is a token, and not the name of a file");
    }
    TokenFile supplier = new TokenFile(FileNames.path(name));
    String _ = supplier.get();
    return supplier;
  }

  @Override
  public String get() {
    try {
      return TokenText.parse(TextFile.read(file));
    } catch (IOException e) {
      throw new IllegalArgumentException(TextFile.reason(e), e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
    }
  }
}
