package io.cornerstone.server.instance;

import com.google.common.base.Throwables;
import io.cornerstone.server.autopilot.state.InstanceState;
import io.cornerstone.server.env.Damage;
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

  /**
   * Notes why the member has stopped or could not start. Only proof of damage counts. A lack of
   * space or any other error can hit all voters at once, and a write that has failed openly was
   * never acknowledged.
   *
   * @return whether the member must not start again
   */
  boolean memberFailed(Throwable cause) {
    if (loss == null
        && Throwables.getCausalChain(cause).stream().anyMatch(Damage.class::isInstance)) {
      loss = cause;
    }
    return loss != null;
  }

  void memberDeleted() {
    loss = null;
  }

  /** Fails if a member that has run on these files cannot rely on them any more. */
  void checkWrites() throws IOException {
    final Throwable cause = loss;
    if (cause != null) {
      throw new IOException("the temporary data is damaged: " + cause.getMessage(), cause);
    }
    disk.checkWrites();
  }
}
