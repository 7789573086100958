package io.cornerstone.it.process;

/** Exit code and output of a command. */
record CommandResult(int exitCode, String out, String err) {
  /** Returns both streams, since some commands print results to the error stream. */
  String both() {
    return out + err;
  }
}
