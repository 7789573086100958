package io.cornerstone.server.tls;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.input.Source;
import io.cornerstone.server.env.ServerLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that is read from files, and read again when they have changed. If that fails, for
 * example while the files are being replaced, the old value stays in use until they change again.
 * Thread-safe.
 */
final class Reloaded<T> {
  private static final ServerLog log = ServerLog.of(Reloaded.class);

  private final Source<T> source;

  @GuardedBy("this")
  private Version<T> latest;

  private volatile Version<T> current;

  /** A value, and the state of the files that it was read from. */
  private record Version<T>(List<Stamp> stamps, T value) {}

  /** The state of a file. */
  private record Stamp(FileTime modified, long size, @Nullable Object identity) {
    static final Stamp MISSING = new Stamp(FileTime.fromMillis(0), -1, null);
  }

  /**
   * Reads the files for the first time.
   *
   * @throws IOException if a file cannot be read
   * @throws GeneralSecurityException if a file has invalid content
   */
  Reloaded(Source<T> source) throws IOException, GeneralSecurityException {
    this.source = source;
    // Before the files are read, so that the next access detects a change that happens in between.
    final List<Stamp> stamps = stamps();
    this.latest = new Version<>(stamps, source.reader().read());
    this.current = latest;
  }

  T get() {
    final Version<T> known = current;
    final List<Stamp> now = stamps();
    return known.stamps().equals(now) ? known.value() : renew(now);
  }

  private synchronized T renew(List<Stamp> now) {
    if (!latest.stamps().equals(now)) {
      latest = new Version<>(now, read(latest.value()));
      current = latest;
    }
    return latest.value();
  }

  private T read(T old) {
    try {
      final T value = source.reader().read();
      log.info("certificates reloaded: files={}", source.files());
      return value;
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      log.warn(
          "cannot reload certificates, the old ones stay in use: files={} error={}",
          source.files(),
          e.toString());
      return old;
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
