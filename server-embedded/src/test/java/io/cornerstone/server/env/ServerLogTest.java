package io.cornerstone.server.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.spi.LocationAwareLogger;

class ServerLogTest {
  private final IOException failure = new IOException("full");

  @Test
  void theSinkGetsLinesFromInfoUpWithoutAProvider() {
    ServerLog log = new ServerLog(NOPLogger.NOP_LOGGER);
    List<String> lines = new ArrayList<>();
    ServerLog.copyTo((level, message, cause) -> lines.add(level + " " + message + " " + cause));
    log.debug("detail");
    log.info("term={}", 2);
    log.warn("slow");
    log.error("name={}", "m1", failure);
    ServerLog.copyTo(null);
    log.error("late");

    assertThat(lines)
        .containsExactly("INFO term=2 null", "WARN slow null", "ERROR name=m1 " + failure);
  }

  @Test
  void aProviderThatReportsCallersIsToldToSkipThisClass() {
    List<Object> received = new ArrayList<>();
    InvocationHandler provider =
        (proxy, method, arguments) ->
            !method.getName().equals("log") || Collections.addAll(received, arguments);
    Class<?>[] types = {LocationAwareLogger.class};
    Logger logger = (Logger) Proxy.newProxyInstance(getClass().getClassLoader(), types, provider);

    new ServerLog(logger).warn("name={}", "m1", failure);

    assertThat(received)
        .containsSubsequence(
            ServerLog.class.getName(), LocationAwareLogger.WARN_INT, "name=m1", failure);
  }

  @Test
  void theSinkGetsEscapedLines() {
    List<String> lines = new ArrayList<>();
    ServerLog.copyTo((level, message, cause) -> lines.add(message));
    new ServerLog(NOPLogger.NOP_LOGGER).warn("name={}", "a\nb");
    ServerLog.copyTo(null);

    assertThat(lines).containsExactly("name=a\\nb");
  }
}
