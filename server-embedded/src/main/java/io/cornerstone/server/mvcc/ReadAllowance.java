package io.cornerstone.server.mvcc;

/** What one read may use. The read reports what it is about to do, and each report may end it. */
public interface ReadAllowance {
  ReadAllowance UNLIMITED = bytes -> {};

  /**
   * @throws ExceededException if the read must be given up
   */
  void take(long bytes);

  /** Reports a search in the index, or the visit of one of its keys. */
  default void step() {}

  /** Reports that a value is not in memory. */
  default void readFile() {}

  /** Reports the size of a value that was in memory, whether or not it is kept. */
  default void readMemory(int bytes) {}

  /** Returns this allowance for a part of the read whose result is not kept. */
  default ReadAllowance withoutBytes() {
    final ReadAllowance whole = this;
    return new ReadAllowance() {
      @Override
      public void take(long bytes) {}

      @Override
      public void step() {
        whole.step();
      }

      @Override
      public void readFile() {
        whole.readFile();
      }

      @Override
      public void readMemory(int bytes) {
        whole.readMemory(bytes);
      }
    };
  }

  /** A read needs more memory than it may use. The message names the limit. */
  final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ExceededException(String message) {
      super(message, null, false, false);
    }
  }
}
