package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "update",
    description = "Updates a member in the cluster.",
    customSynopsis = "ctl member update <memberID> [options]")
final class MemberUpdateCommand extends CtlCommand {
  @Option(
      names = "--peer-urls",
      split = ",",
      description = "New peer URLs of the member, separated by commas.")
  private List<String> peerUrls = new ArrayList<>();

  MemberUpdateCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    long member = Numbers.member(onlyWord("member ID is not provided"));
    if (peerUrls.isEmpty()) {
      throw Failure.arguments("member peer urls not provided");
    }
    List<String> urls = PeerUrlsOption.split(peerUrls);
    context()
        .show(
            new MemberViews.Changed(
                await(client().cluster().memberUpdate(member, urls)), member, "updated in"));
  }
}
