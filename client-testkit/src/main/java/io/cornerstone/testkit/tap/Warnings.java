package io.cornerstone.testkit.tap;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/** Warns of a mistake in a test. Many tests have no provider for SLF4J, and then use the JDK's. */
public final class Warnings {
  private static final String NAME = "io.cornerstone.testkit";

  private Warnings() {}

  public static void log(String text, @Nullable Throwable place) {
    Logger logger = LoggerFactory.getLogger(NAME);
    if (logger instanceof NOPLogger) {
      System.getLogger(NAME).log(System.Logger.Level.WARNING, text, place);
    } else {
      logger.warn(text, place);
    }
  }
}
