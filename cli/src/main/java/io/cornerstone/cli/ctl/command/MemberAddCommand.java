package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.client.cluster.Cluster;
import io.cornerstone.client.cluster.MemberAddResult;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "add",
    description = "Adds a member into the cluster.",
    customSynopsis = "ctl member add <memberName> [options]")
final class MemberAddCommand extends CtlCommand {
  /** The quorum of two voters is two, so even the removal of the new member needs that member. */
  private static final String SECOND_VOTER =
      """
      Warning: the cluster needs the new member for its quorum from now on. Until that member \
      runs, writes fail, and so do "member update" and "member remove".
      If it cannot start, for example because its URL is wrong, restart the first member once \
      with --force-new-cluster, and then remove that flag. The member keeps its data.
      Next time, add a member with --learner, and run "member promote" when it has started.\
      """;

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
    List<String> urls = PeerUrlsOption.split(peerUrls);
    Cluster cluster = client().cluster();
    MemberAddResult result =
        await(learner ? cluster.memberAddLearner(urls) : cluster.memberAdd(urls));
    context().show(new MemberViews.Added(result, words.get(0)));
    if (!learner && result.members().stream().filter(member -> !member.isLearner()).count() == 2) {
      context().console().err().println(SECOND_VOTER);
    }
  }
}
