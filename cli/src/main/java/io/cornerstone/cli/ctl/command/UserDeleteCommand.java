package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import picocli.CommandLine.Command;

@Command(
    name = "delete",
    aliases = "del",
    description = "Deletes a user.",
    customSynopsis = "ctl user delete <user name>")
final class UserDeleteCommand extends CtlCommand {
  UserDeleteCommand(Context context) {
    super(context);
  }

  @Override
  void run() {
    String user = onlyWord("user delete command requires user name as its argument");
    context()
        .show(new HeaderView(await(client().auth().userDelete(user)), "User " + user + " deleted"));
  }
}
