package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.maintenance.Maintenance;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.recipes.internal.operator.Quota;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;

@Command(
    name = "status",
    description = "Prints out the status of endpoints specified in `--endpoints` flag.",
    customSynopsis = "ctl endpoint status [options]")
final class EndpointStatusCommand extends EndpointsCommand {
  EndpointStatusCommand(Context context) {
    super(context);
  }

  @Override
  boolean hasTable() {
    return true;
  }

  @Override
  void run() {
    Maintenance maintenance = client().maintenance();
    List<EndpointViews.Status> found = new ArrayList<>();
    List<StatusResult> statuses = new ArrayList<>();
    boolean failed = false;
    for (String endpoint : endpoints()) {
      try {
        StatusResult status = call(endpoint, maintenance::status).join();
        statuses.add(status);
        found.add(new EndpointViews.Status(endpoint, status));
      } catch (CompletionException e) {
        failed = true;
        context()
            .console()
            .err()
            .println(
                "Failed to get the status of endpoint %s (%s)"
                    .formatted(endpoint, context().reason(e)));
      }
    }
    context().show(new EndpointViews.Statuses(found));
    Quota.warning(client(), Bytes.of("health"), statuses)
        .ifPresent(warning -> context().console().remark("Warning: " + warning));
    if (failed) {
      throw Failure.silent(Failure.ERROR);
    }
  }
}
