package io.cornerstone.internal.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;

/**
 * Where a certificate, key or revocation list comes from.
 *
 * @param files files that {@code reader} reads; empty for a value in memory
 */
public record Source<T>(List<Path> files, Reader<T> reader) {
  /** Reads the value. */
  @FunctionalInterface
  public interface Reader<T> {
    T read() throws IOException, GeneralSecurityException;
  }

  public Source {
    files = List.copyOf(files);
  }

  public static <T> Source<T> inMemory(T value) {
    return new Source<>(List.of(), () -> value);
  }
}
