package io.cornerstone.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.spi.LocationAwareLogger;

class LogTest {
  private final IOException failure = new IOException("two\nlines");
  private final List<List<Object>> calls = new ArrayList<>();

  private Log logTo(Class<? extends Logger> type) {
    InvocationHandler provider =
        (proxy, method, arguments) -> arguments == null || calls.add(Arrays.asList(arguments));
    Class<?>[] types = {type};
    return new Log(
        (Logger) Proxy.newProxyInstance(getClass().getClassLoader(), types, provider), Log.class);
  }

  private void writeAtEachLevel(Log log, String pattern, Object... arguments) {
    log.debug(pattern, arguments);
    log.info(pattern, arguments);
    log.warn(pattern, arguments);
    log.error(pattern, arguments);
  }

  @Test
  void aProviderThatReportsCallersGetsTheEscapedLineAndTheClassToSkip() {
    writeAtEachLevel(logTo(LocationAwareLogger.class), "a\nb {}", List.of("c\rd"), failure);

    assertThat(calls).extracting(call -> call.get(2)).containsExactly(10, 20, 30, 40);
    assertThat(calls)
        .allSatisfy(call ->
            assertThat(call)
                .containsSubsequence(Log.class.getName(), "a\\nb [c\\u000dd]", failure));
  }

  @Test
  void anotherProviderGetsThePatternAndHarmlessArgumentsAsTheyAre() {
    writeAtEachLevel(
        logTo(Logger.class), "a\nb {} {} {}", 7, new String[] {"c\nd"}, failure, failure);

    Object[] arguments = {7, "[c\\nd]", "java.io.IOException: two\\nlines", failure};
    assertThat(calls)
        .hasSize(4)
        .allSatisfy(call -> assertThat(call).containsExactly("a\\nb {} {} {}", arguments));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jobs/a b", "C:\\new\\{}", "größe 東京", "a\u200cb", "👩\u200d💻", "a\\nb"})
  void ordinaryNamesStay(String name) {
    assertThat(Printable.of(name)).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 0xb, 0xc, 0xd, 0x1b, 0x7f, 0x85, 0x9b, 0x2028, 0x2029, 0x202e})
  void whatAReaderObeysIsEscaped(int point) {
    assertThat(Printable.of(Character.toString(point))).isEqualTo("\\u%04x", point);
  }
}
