package io.cornerstone.cli.utl;

import io.cornerstone.cli.ctl.print.Form;
import io.cornerstone.cli.ctl.print.TableView;
import io.cornerstone.cli.ctl.print.Text;
import io.cornerstone.cli.flags.Flag;
import io.cornerstone.cli.flags.FlagTable;
import io.cornerstone.cli.flags.FlagType;
import java.io.PrintStream;
import java.util.stream.Stream;

/** The {@code --write-out} flag of the offline commands. */
final class WriteOut {
  private WriteOut() {}

  static Flag<String> addTo(FlagTable table) {
    return table.add(
        "write-out",
        Flag.Group.OTHER,
        FlagType.choice(Stream.of(Form.values()).map(Form::word).toArray(String[]::new)),
        Form.SIMPLE.word(),
        "Output format: simple, table, json or fields; same as -w.");
  }

  static void print(TableView view, String form, PrintStream out) {
    Form.named(form)
        .orElseThrow()
        .show(view, new Text.Style(false, false), part -> out.write(part, 0, part.length));
  }
}
