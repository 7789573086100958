package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import picocli.CommandLine.Command;

@Command(
    name = "delete",
    aliases = "del",
    description = "Deletes a role.",
    customSynopsis = "ctl role delete <role name>")
final class RoleDeleteCommand extends CtlCommand {
  RoleDeleteCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    String role = onlyWord("role delete command requires role name as its argument");
    context()
        .show(new HeaderView(await(client().auth().roleDelete(role)), "Role " + role + " deleted"));
  }
}
