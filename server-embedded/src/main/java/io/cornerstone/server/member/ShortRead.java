package io.cornerstone.server.member;

import io.cornerstone.server.mvcc.ReadAllowance;
import java.util.Optional;
import java.util.function.Function;

/**
 * The attempt to read on an event loop or the apply thread, which must not be held up. Reading a
 * few keys there takes less time than a switch to another thread. The attempt ends when the read
 * turns out to be long or large, or needs the disk.
 */
final class ShortRead implements ReadAllowance {
  /** A range visits all its keys, also deleted ones and those beyond its limit. */
  static final int STEPS_MAX = 160;

  /** A value counts when it is read, and again when it is copied into the result. */
  static final int BYTES_MAX = 256 << 10;

  /** Ends an attempt. It is no failure of the read. */
  private static final class AbandonedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    AbandonedException() {
      super(null, null, false, false);
    }
  }

  private int stepsLeft = STEPS_MAX;
  private long bytesLeft = BYTES_MAX;

  private ShortRead() {}

  /** Returns an empty result if the read needs a reader thread. */
  static <T> Optional<T> attempt(Function<ReadAllowance, T> read) {
    try {
      return Optional.of(read.apply(new ShortRead()));
    } catch (AbandonedException e) {
      return Optional.empty();
    }
  }

  @Override
  public void take(long bytes) {
    bytesLeft -= bytes;
    if (bytesLeft < 0) {
      throw new AbandonedException();
    }
  }

  @Override
  public void step() {
    if (--stepsLeft < 0) {
      throw new AbandonedException();
    }
  }

  @Override
  public void readMemory(int bytes) {
    take(bytes);
  }

  @Override
  public void readFile() {
    throw new AbandonedException();
  }
}
