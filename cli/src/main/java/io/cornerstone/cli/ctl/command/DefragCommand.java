package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.maintenance.Maintenance;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;

@Command(
    name = "defrag",
    description = "Defragments the storage of the members with given endpoints.",
    customSynopsis = "ctl defrag [options]")
final class DefragCommand extends EndpointsCommand {
  DefragCommand(Context context) {
    super(context);
  }

  @Override
  boolean hasTable() {
    return true; // Prints plain lines in every format.
  }

  @Override
  void run() {
    Maintenance maintenance = client().maintenance();
    boolean failed = false;
    for (String endpoint : endpoints()) {
      try {
        call(endpoint, maintenance::defragment).join();
        context().printLine("Finished defragmenting etcd member[" + endpoint + "]");
      } catch (CompletionException e) {
        failed = true;
        context()
            .console()
            .err()
            .println(
                "Failed to defragment etcd member[%s] (%s)"
                    .formatted(endpoint, context().reason(e)));
      }
    }
    if (failed) {
      throw Failure.silent(Failure.ERROR);
    }
  }
}
