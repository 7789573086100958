package io.cornerstone.server.mvcc;

/** The memory that one read may use. The read reports what it is about to keep. */
public interface ReadAllowance {
  ReadAllowance UNLIMITED = bytes -> {};

  /**
   * @throws ExceededException if the read must be given up
   */
  void take(long bytes);

  /** A read needs more memory than it may use. The message names the limit. */
  final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ExceededException(String message) {
      super(message, null, false, false);
    }
  }
}
