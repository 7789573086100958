package io.cornerstone.internal.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A value that is read from files, and read again when they have changed. If that fails, for
 * example while the files are being replaced, the old value stays in use. Files with invalid
 * content are read again when they change, unreadable ones at each access. Thread-safe.
 */
public final class Reloaded<T> {
  private final Source<T> source;
  private final Consumer<String> info;
  private final Consumer<String> warning;
  private volatile Version<T> current; // Written under the lock.

  /** The state of the files at the last attempt to read them, so that each state is logged once. */
  @GuardedBy("this")
  private List<Stamp> tried;

  /** A value, and the state of the files up to which nothing newer can be read. */
  private record Version<T>(List<Stamp> stamps, T value) {}

  /** The state of a file. */
  private record Stamp(FileTime modified, long size, @Nullable Object identity) {
    static final Stamp MISSING = new Stamp(FileTime.fromMillis(0), -1, null);
  }

  /**
   * Reads the files for the first time.
   *
   * @param info logs a line about a reload
   * @param warning logs a line about a failed reload
   * @throws IOException if a file cannot be read
   * @throws GeneralSecurityException if a file has invalid content
   */
  public Reloaded(Source<T> source, Consumer<String> info, Consumer<String> warning)
      throws IOException, GeneralSecurityException {
    this.source = source;
    this.info = info;
    this.warning = warning;
    // Before the files are read, so that the next access detects a change that happens in between.
    final List<Stamp> stamps = stamps();
    this.tried = stamps;
    this.current = new Version<>(stamps, source.reader().read());
  }

  /** Returns the value of the files as they are now, or the last one that was valid. */
  public T get() {
    final Version<T> known = current;
    final List<Stamp> now = stamps();
    return known.stamps().equals(now) ? known.value() : renew(now);
  }

  private synchronized T renew(List<Stamp> now) {
    if (!current.stamps().equals(now)) {
      try {
        current = new Version<>(now, source.reader().read());
        info.accept("certificates reloaded: files=" + source.files());
      } catch (IOException e) {
        warn(now, e); // A permission can be granted without a change of the stamp.
      } catch (GeneralSecurityException | RuntimeException e) {
        warn(now, e);
        current = new Version<>(now, current.value());
      }
      tried = now;
    }
    return current.value();
  }

  @GuardedBy("this")
  private void warn(List<Stamp> now, Exception failure) {
    if (!tried.equals(now)) {
      warning.accept(
          "cannot reload certificates, the old ones stay in use: files=%s error=%s"
              .formatted(source.files(), failure));
    }
  }

  private List<Stamp> stamps() {
    final List<Stamp> stamps = new ArrayList<>(source.files().size());
    source.files().forEach(file -> stamps.add(stamp(file)));
    return stamps;
  }

  private static Stamp stamp(Path file) {
    try {
      final BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
      return new Stamp(found.lastModifiedTime(), found.size(), found.fileKey());
    } catch (IOException e) {
      return Stamp.MISSING;
    }
  }
}
