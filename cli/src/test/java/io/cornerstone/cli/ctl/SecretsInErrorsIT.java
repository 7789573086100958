package io.cornerstone.cli.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.console.ConsoleCommand;
import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.utl.UtlCommand;
import io.cornerstone.server.EmbeddedServer;
import io.cornerstone.server.FreePorts;
import io.cornerstone.server.ServerConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No output of {@code ctl}, {@code console} or {@code utl} repeats a password of its input. */
@Timeout(120)
class SecretsInErrorsIT {
  /** A URL without its host and port. Each password has two halves, and neither may appear. */
  private static final List<String> LOGINS =
      List.of(
          "http://root:Front9Back7@",
          "ftp://root:Front9Back7@",
          "http://root:Front9,Back7@",
          "http://root:Front9/Back7@",
          "http://root:Front9@Back7@",
          "http://root:Front9 Back7@",
          "http://root:Front9#=%Back7@",
          "root:Front9,Back7@");

  private static EmbeddedServer server;

  @BeforeAll
  static void start() {
    server = EmbeddedServer.start(ServerConfig.DEFAULT);
    server.ready().join();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  /** URL has a login and the address of the server, SERVER is that address, and DEAD is unused. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ctl get a --debug --endpoints=URL",
        "ctl get a --endpoints=SERVER,URL",
        "ETCDCTL_ENDPOINTS=URL ctl endpoint status",
        "ctl endpoint health --endpoints=URL",
        "ctl endpoint hashkv --endpoints=URL",
        "ctl defrag --endpoints=URL",
        "ctl member update 1 --debug --endpoints=SERVER --peer-urls=URL",
        "ctl member add a --learner --debug --endpoints=SERVER --peer-urls=URL/path",
        "ctl migrate-v2 --debug --endpoints=SERVER --from=URL",
        "ctl make-mirror --debug --endpoints=DEAD --command-timeout=1ms URL",
        "ctl import-zookeeper --debug --endpoints=SERVER URL",
        "ctl URL get a",
        "ctl member remove URL",
        "ctl get a --rev URL",
        "ctl get a --dial-timeout=URL",
        "ctl get a --cacert --endpoints=URL",
        "console --listen-addr=0.0.0.0:0 --endpoints=URL",
        "ETCDCTL_ENDPOINTS=URL console --listen-addr=0.0.0.0:0",
        "console --public-url=URL",
        "console --listen-addr=URL",
        "console --allowed-hosts=URL",
        "console --dial-timeout=URL",
        "console URL",
        "utl snapshot restore missing.db --initial-advertise-peer-urls=URL",
        "utl snapshot restore missing.db --initial-cluster=default=URL",
        "utl snapshot restore missing.db --initial-cluster=a=http://SERVER,b=URL",
        "utl snapshot restore missing.db --initial-cluster=URL",
        "utl snapshot status missing.db --endpoints=URL",
        "utl --endpoints=URL snapshot status missing.db",
        "utl snapshot URL",
        "utl hashkv missing.db --endpoints=URL"
      })
  void noOutputHasTheLoginOfAUrl(String line) {
    for (String login : LOGINS) {
      CtlRun run = run(line, login);
      assertThat(run.out() + run.err())
          .as("%s with %s", line, login)
          .doesNotContain("Front9", "Back7");
    }
  }

  @Test
  @Tag("long") // The command tries to connect for ten seconds.
  void aServerOfZooKeeperIsNamedWithoutItsLogin() {
    CtlRun run = run("ctl import-zookeeper --endpoints=SERVER URL", "root:Front9@");
    assertThat(run.err()).contains("cannot read from ZooKeeper").doesNotContain("Front9");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ctl --user root Front9 get a",
        "ctl --user=root Front9 get a",
        "ctl --user root: Front9 get a",
        "ctl --user root --debug Front9 get a",
        "ctl member --user root Front9 list",
        "ctl get a --user root -Front9",
        "ctl lease revoke --user root Front9",
        "ctl member remove --user root Front9",
        "ctl role grant-permission app --user root Front9 key",
        "ETCDCTL_PASSWORD=other ctl --user root Front9 get a",
        "console --user root Front9",
        "console --user=root -Front9",
        "console Front9 --user root",
        "utl --user root Front9",
        "utl snapshot status --user root Front9"
      })
  void noErrorQuotesWhatMayBeThePasswordOfTheUser(String line) {
    CtlRun run = run(line, "");
    assertThat(run.exitCode()).isNotZero();
    assertThat(run.err()).isNotEmpty().doesNotContain("ront9");
  }

  @Test
  void aPromptDoesNotQuoteWhatFollowsAColonInTheName() {
    CtlRun run = run("ctl user passwd root:Front9 --debug --endpoints=SERVER", "");
    assertThat(run.out() + run.err()).contains("Password of root").doesNotContain("Front9");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ctl get a --pasword=Front9",
        "console --pasword=Front9",
        "utl --pasword=Front9 snapshot status a.db",
        "utl snapshot --pasword=Front9 status a.db",
        "utl snapshot status a.db --pasword=Front9",
        "utl hashkv a.db -pasword=Front9"
      })
  void anUnknownFlagIsNamedWithoutItsValue(String line) {
    assertThat(run(line, "").err()).contains("-pasword").doesNotContain("Front9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ctl gte a                              | unknown command "gte"
          ctl --user root:secret gte a           | unknown command "gte"
          ctl --user root --password=x gte a     | unknown command "gte"
          ctl get a --user root --prefx          | unknown flag: --prefx
          ctl get --user root a -q               | unknown flag: -q
          ctl --user root lease revoke xyz       | parsing "xyz"
          ctl lease revoke order:anna@example.com | parsing "order:anna@example.com"
          console --user root:secret stray       | unknown argument stray
          console --user root --alow-writes      | unknown argument --alow-writes
          utl snapshot status /missing/a@b.db    | /missing/a@b.db
          utl snapshot restore a.db --initial-cluster=a=http://b | URL has no port: http://b
          """)
  void otherErrorsStillQuoteTheMistake(String line, String quoted) {
    assertThat(run(line, "").err()).contains(quoted);
  }

  /** Runs a line that has variables, the name of a program, and its arguments. */
  private static CtlRun run(String line, String login) {
    String address = server.clientUrls().get(0).getAuthority();
    List<String> words = new ArrayList<>();
    for (String word : line.split(" ", -1)) {
      words.add(
          word.replace("URL", login + address)
              .replace("SERVER", address)
              .replace("DEAD", "127.0.0.1:" + FreePorts.one()));
    }
    Map<String, String> variables = new HashMap<>();
    while (words.get(0).startsWith("ETCDCTL_")) {
      String[] variable = words.remove(0).split("=", 2);
      variables.put(variable[0], variable[1]);
    }
    String program = words.remove(0);
    return CtlRun.of((given, console) -> run(program, given, console), words, variables, "pw\n");
  }

  private static int run(String program, List<String> arguments, Console console) {
    return switch (program) {
      case "ctl" -> Ctl.run(arguments, console);
      case "console" -> ConsoleCommand.run(arguments, console);
      default -> UtlCommand.run(arguments, console.out(), console.err());
    };
  }
}
