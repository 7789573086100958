package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.internal.input.Endpoints;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "add",
    description = "Adds a member into the cluster.",
    customSynopsis = "ctl member add <memberName> [options]")
final class MemberAddCommand extends CtlCommand {
  @Option(
      names = "--peer-urls",
      split = ",",
      description = "Peer URLs of the new member, separated by commas.")
  private List<String> peerUrls = new ArrayList<>();

  @Option(
      names = "--learner",
      description = "Add a learner, which has no vote until it is promoted.")
  private boolean learner;

  MemberAddCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    List<String> words = words();
    if (words.isEmpty()) {
      throw Failure.arguments("member name not provided");
    }
    if (words.size() > 1) {
      throw Failure.arguments("too many arguments");
    }
    if (peerUrls.isEmpty()) {
      throw Failure.arguments("member peer urls not provided");
    }
    List<String> urls = Endpoints.split(String.join(",", peerUrls));
    Cluster cluster = client().cluster();
    context()
        .show(
            new MemberViews.Added(
                await(learner ? cluster.memberAddLearner(urls) : cluster.memberAdd(urls)),
                words.get(0)));
  }
}
