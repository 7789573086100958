package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.kv.CompactOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "compaction",
    aliases = "compact",
    description = "Compacts the event history.",
    customSynopsis = "ctl compaction [options] <revision>")
final class CompactionCommand extends CtlCommand {
  @Option(names = "--physical", description = "Wait until the old revisions are removed from disk.")
  private boolean physical;

  CompactionCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    long revision = revision(onlyWord("compaction command needs 1 argument"));
    CompactOptions options = CompactOptions.DEFAULT;
    await(client().kv().compact(revision, physical ? options.withPhysical() : options));
    context().printLine("compacted revision " + revision);
  }

  private static long revision(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new Failure(Failure.ERROR, Numbers.invalid("ParseInt", text));
    }
  }
}
