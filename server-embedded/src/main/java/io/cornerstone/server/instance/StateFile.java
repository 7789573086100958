package io.cornerstone.server.instance;

import io.cornerstone.server.autopilot.state.InstanceState;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Orders the writes of an instance's state. The autopilot's thread writes a vote itself, and leaves
 * other states to the keeper's thread, so that a disk that hangs does not stop it. Thread-safe.
 */
final class StateFile {
  /** A step on the disk. */
  interface Write {
    void run() throws IOException;
  }

  private final InstanceFiles files;
  private final AtomicLong prepared = new AtomicLong();
  private long written;

  StateFile(InstanceFiles files) {
    this.files = files;
  }

  /** Returns the write of this state, which does nothing once a later state is on disk. */
  Write prepare(InstanceState state) {
    final long number = prepared.incrementAndGet();
    return () -> write(number, state);
  }

  private synchronized void write(long number, InstanceState state) throws IOException {
    if (number > written) {
      files.save(state);
      written = number;
    }
  }
}
