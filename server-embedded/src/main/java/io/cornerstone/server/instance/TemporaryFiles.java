package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.InstanceState;
import io.cornerstone.server.env.TemporaryDisk;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * What a process knows about a temporary directory. It keeps the instance's state in memory, since
 * the files may be damaged or deleted. This outlasts a restart of the instance. Thread-safe.
 */
public final class TemporaryFiles {
  private final TemporaryDisk disk;
  private final Map<String, byte[]> smallFiles = new ConcurrentHashMap<>();
  private volatile @Nullable InstanceState state;
  private volatile @Nullable Throwable loss;

  TemporaryFiles(TemporaryDisk disk) {
    this.disk = disk;
  }

  Optional<InstanceState> state() {
    return Optional.ofNullable(state);
  }

  void save(InstanceState next) {
    state = next;
  }

  /** Returns the contents that stand for the instance's other files, by name. */
  Map<String, byte[]> smallFiles() {
    return smallFiles;
  }

  /** Notes an I/O error or damage, after which the member must not start again. */
  void memberLost(Throwable cause) {
    loss = cause;
  }

  void memberDeleted() {
    loss = null;
  }

  /** Fails if a member that has run on these files cannot rely on them any more. */
  void checkWrites() throws IOException {
    final Throwable cause = loss;
    if (cause != null) {
      throw new IOException("the temporary data has met an error: " + cause.getMessage(), cause);
    }
    disk.checkWrites();
  }
}
