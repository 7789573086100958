package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.command.CommandTree;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.GlobalOptions;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class EarlyOptionsTest {
  private final CommandLine tree =
      CommandTree.of(
          new Context(
              Console.of(InputStream.nullInputStream(), System.out, System.err, Map.of()),
              new GlobalOptions(),
              List.of()));

  @ParameterizedTest
  @CsvSource({
    "endpoint --cluster health, endpoint health --cluster",
    "--cluster endpoint -w json status, endpoint -w json status --cluster",
    "endpoint --cluster --rev 5 -wjson hashkv, endpoint -wjson hashkv --cluster --rev 5",
    "--prefix --limit=1 get a, get --prefix --limit=1 a",
    "--prefix get get, get --prefix get",
    "--prefix a/ make-mirror b, make-mirror --prefix a/ b",
    "--rev -1 get a, get --rev -1 a",
    "user --new-user-password add add anna, user add --new-user-password add anna",
    "--physical compact 7, compact --physical 7",
    "-i txn, txn -i"
  })
  void anOptionMovesBehindItsCommand(String given, String expected) {
    assertThat(moved(given)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--user get put a b",
        "--hex get a --prefix",
        "lock name endpoint --cluster health",
        "endpoint --cluster",
        "endpoint --cluster nonsense",
        "--nonsense get a",
        "lease --help",
        "- get"
      })
  void otherLinesStay(String line) {
    assertThat(moved(line)).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource({
    "--user compact get a, compact",
    "--user user get a, user",
    "role --user del list, del"
  })
  void aValueMayBeTheNameOfACommand(String line, String value) {
    CommandLine.ParseResult parsed = tree.parseArgs(moved(line).split(" "));

    assertThat(parsed.asCommandLineList())
        .flatMap(command -> command.getParseResult().matchedOptions())
        .flatMap(CommandLine.Model.OptionSpec::stringValues)
        .containsExactly(value);
  }

  private String moved(String line) {
    return String.join(" ", EarlyOptions.moved(tree, List.of(line.split(" "))));
  }
}
