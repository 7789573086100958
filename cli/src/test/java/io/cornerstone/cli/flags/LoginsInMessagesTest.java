package io.cornerstone.cli.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The errors of all commands that read a table of flags hide passwords. */
class LoginsInMessagesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bad "http://root:pw@host:1": no     | bad "http://...@host:1": no
          https://token@host                  | https://...@host
          http://root:12,a/b@c@[::1]:1        | http://...@[::1]:1
          http://root:two words@host          | http://...@host
          a=http://a:1,b=http://root:pw@b:1   | a=http://a:1,b=http://...@b:1
          http://a:pw@a:1,http://b:pw@b:1     | http://...@a:1,http://...@b:1
          a=http://a:pw@a:1,n@b=http://b:1    | a=http://...@a:1,n@b=http://b:1
          cannot use dns:///root:pw@name      | cannot use dns:///...@name
          cannot use unix://root:pw@a:1       | cannot use unix://...@a:1
          unix:///run/a@b,root:pw@host:1      | unix:///run/a@b,...@host:1
          --endpoints=root:pw@host:2379       | --endpoints=...@host:2379
          """)
  void hidesALogin(String message, String shown) {
    assertThat(new BadUsageException(message)).hasMessage(shown);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://host:2379 refuses anna@example.com",
        "unix:///run/etcd@1.sock",
        "unix://etcd@1:2379",
        "etcd@a=http://a:2380,etcd@b=http://b",
        "open /data/etcd@1: no such file",
        "no holder of order:anna@example.com"
      })
  void leavesOtherAtSigns(String message) {
    assertThat(new BadUsageException(message)).hasMessage(message);
  }

  @Test
  void copesWithALongArgument() {
    String word = "x".repeat(100_000);
    assertThat(OneLine.of("http://root:" + word.substring(0, 8000) + "@a " + word))
        .isEqualTo("http://...@a " + word);
  }

  @ParameterizedTest
  @CsvSource({"user, password-file", "discovery-user, discovery-password"})
  void quotesAStrayArgumentOnlyIfTheUserHasAPassword(String user, String password) {
    FlagTable table = new FlagTable();
    table.add(user, Flag.Group.OTHER, FlagType.TEXT, "", "");
    table.add(password, Flag.Group.OTHER, FlagType.TEXT, "", "");

    assertThatThrownBy(
            () -> CommandLine.read(table, List.of("--" + user, "root", "stray"), Map.of()))
        .hasMessageContaining("not a valid flag")
        .hasMessageNotContaining("stray");
    List<String> complete = List.of("--" + user, "root", "--" + password, "x", "stray");
    assertThatThrownBy(() -> CommandLine.read(table, complete, Map.of()))
        .hasMessageContaining("'stray' is not a valid flag");
  }
}
