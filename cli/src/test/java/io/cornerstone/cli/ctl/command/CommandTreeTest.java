package io.cornerstone.cli.ctl.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.cornerstone.cli.ctl.run.Console;
import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.GlobalOptions;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CommandTreeTest {
  @AutoClose
  private final Context context =
      new Context(
          Console.of(InputStream.nullInputStream(), System.out, System.err, Map.of()),
          new GlobalOptions(),
          List.of());

  private final Map<String, CommandLine> all = CommandTree.of(context).getSubcommands();

  @Test
  void aNamedCommandIsBuiltAloneAndWhole() {
    all.forEach((name, whole) ->
        assertThat(commands("--endpoints=a:1", name, "get"))
            .containsOnlyKeys(whole.getCommandSpec().names())
            .hasEntrySatisfying(
                name,
                alone -> assertThat(alone.getUsageMessage()).isEqualTo(whole.getUsageMessage())));
  }

  @Test
  void aNameThatMayBeTheValueOfAnOptionChoosesNothing() {
    assertThat(commands("--user", "get", "put").keySet()).isEqualTo(all.keySet());
  }

  private Map<String, CommandLine> commands(String... arguments) {
    return CommandTree.of(context, List.of(arguments)).getSubcommands();
  }
}
