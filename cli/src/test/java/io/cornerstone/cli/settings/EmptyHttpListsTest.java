package io.cornerstone.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.flags.CommandLine;
import io.cornerstone.cli.flags.ConfigFile;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An empty list of hosts or origins allows all. That gets a warning, unless it is not set. */
class EmptyHttpListsTest {
  @ParameterizedTest
  @ValueSource(strings = {"host-whitelist", "cors"})
  void emptyEntriesGetAWarning(String name) {
    for (List<String> warnings :
        List.of(flag(name, ""), flag(name, " , "), variable(name, ","), key(name, "','"))) {
      assertThat(warnings).singleElement().asString().contains("only empty entries", "allows all");
    }
    assertThat(flag(name, "").get(0)).startsWith("flag --" + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"host-whitelist", "cors"})
  void aValueThatIsNotSetOrHasAnEntryGetsNone(String name) {
    assertThat(List.of(variable(name, ""), key(name, ""), key(name, "''"))).allMatch(List::isEmpty);
    assertThat(List.of(flag(name, "*"), flag(name, ",a"))).allMatch(List::isEmpty);
  }

  private static List<String> flag(String name, String value) {
    return AccessSettings.warnings(
        CommandLine.read(ServerFlags.table(), List.of("--" + name + "=" + value), Map.of()));
  }

  private static List<String> variable(String name, String value) {
    final String variable = "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
    return AccessSettings.warnings(
        CommandLine.read(ServerFlags.table(), List.of(), Map.of(variable, value)));
  }

  private static List<String> key(String name, String value) {
    return AccessSettings.warnings(ConfigFile.parse(ServerFlags.table(), name + ": " + value));
  }
}
