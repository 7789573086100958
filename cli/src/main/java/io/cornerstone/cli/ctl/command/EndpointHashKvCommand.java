package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.maintenance.Maintenance;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "hashkv",
    description = "Prints the KV history hash for each endpoint in --endpoints.",
    customSynopsis = "ctl endpoint hashkv [options]")
final class EndpointHashKvCommand extends EndpointsCommand {
  @Option(names = "--rev", description = "Highest revision to include; default all.")
  private long rev;

  EndpointHashKvCommand(Context context) {
    super(context);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void run() {
    Maintenance maintenance = client().maintenance();
    List<EndpointViews.Hash> found = new ArrayList<>();
    String failure = "";
    for (String endpoint : endpoints()) {
      try {
        found.add(
            new EndpointViews.Hash(
                endpoint, call(endpoint, at -> maintenance.hashKv(at, rev)).join()));
      } catch (CompletionException e) {
        failure = context().reason(e);
        context()
            .console()
            .err()
            .println("Failed to get the hash of endpoint %s (%s)".formatted(endpoint, failure));
      }
    }
    context().show(new EndpointViews.Hashes(found));
    if (!failure.isEmpty()) {
      throw new Failure(Failure.ERROR, failure);
    }
  }
}
