package io.cornerstone.cli.log;

import io.cornerstone.internal.text.Log;
import java.util.Set;

/** Finds the code location that a line was logged from. */
final class CallSite {
  private static final StackWalker WALKER = StackWalker.getInstance();
  private static final String OWN = CallSite.class.getPackageName() + ".";
  private static final Set<String> WRAPPERS =
      Set.of(Log.class.getName(), "io.cornerstone.server.env.ServerLog");

  private CallSite() {}

  /**
   * Returns the location as {@code member/RaftLoop.java:120}, with the last part of the package.
   */
  static String caller() {
    return WALKER.walk(
        frames -> frames.filter(CallSite::isCaller).findFirst().map(CallSite::text).orElse("?"));
  }

  /**
   * Returns the location for a record of {@code java.util.logging}, which only has the name of the
   * logger.
   */
  static String caller(String logger) {
    final int last = logger.lastIndexOf('.');
    return logger.substring(logger.lastIndexOf('.', last - 1) + 1).replace('.', '/');
  }

  private static boolean isCaller(StackWalker.StackFrame frame) {
    final String name = frame.getClassName();
    return !name.startsWith(OWN) && !name.startsWith("org.slf4j.") && !WRAPPERS.contains(name);
  }

  private static String text(StackWalker.StackFrame frame) {
    final String type = frame.getClassName();
    final int end = Math.max(0, type.lastIndexOf('.'));
    final String inPackage = type.substring(type.lastIndexOf('.', end - 1) + 1, end);
    return inPackage + "/" + frame.getFileName() + ":" + frame.getLineNumber();
  }
}
