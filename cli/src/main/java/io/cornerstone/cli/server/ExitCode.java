package io.cornerstone.cli.server;

/** The exit codes of the program and its commands. */
final class ExitCode {
  static final int OK = 0;
  static final int FAILED = 1;
  static final int USAGE = 2;

  private ExitCode() {}
}
