package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.internal.input.GoDuration;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;

/** Builds the tree of all commands for picocli. */
public final class CommandTree {
  private final Context context;
  private final CommandLine root;

  private CommandTree(Context context) {
    this.context = context;
    this.root = new CommandLine(new RootCommand()).addMixin("options", context.options());
  }

  /** Returns the root command with all others below it. */
  public static CommandLine of(Context context) {
    return of(context, List.of("recipes"));
  }

  /** As {@link #of(Context)}, but saves the time for commands that these arguments do not name. */
  public static CommandLine of(Context context, List<String> arguments) {
    CommandTree tree = new CommandTree(context);
    tree.addAll(arguments.contains("recipes"));
    return settings(tree.root);
  }

  /** Applies the settings for parsing, which all command lines share. */
  public static CommandLine settings(CommandLine line) {
    return line.setExpandAtFiles(false)
        .setOptionsCaseInsensitive(false)
        .setOverwrittenOptionsAllowed(true)
        .registerConverter(Duration.class, CommandTree::duration)
        .setUsageHelpWidth(100);
  }

  private void addAll(boolean needsRecipes) {
    add(root, new GetCommand(context));
    add(root, new PutCommand(context));
    add(root, new DelCommand(context));
    add(root, new TxnCommand(context));
    add(root, new WatchCommand(context));
    addLeases(group("lease", "Lease related commands."));
    add(root, new CompactionCommand(context));
    add(root, new LockCommand(context));
    add(root, new ElectCommand(context));
    CommandLine recipes = group("recipes", "Shows who holds locks, and looks after queues.");
    if (needsRecipes) {
      RecipesCommands.addTo(recipes, context, Clock.systemUTC());
    }
    addMembers(group("member", "Membership related commands."));
    addEndpoints(group("endpoint", "Endpoint related commands."));
    addAlarms(group("alarm", "Alarm related commands."));
    add(root, new DefragCommand(context));
    add(group("snapshot", "Manages etcd node snapshots."), new SnapshotSaveCommand(context));
    add(root, new MoveLeaderCommand(context));
    addDowngrade(group("downgrade", "Downgrade related commands."));
    addAuth(group("auth", "Enable or disable authentication."));
    addUsers(group("user", "User related commands."));
    addRoles(group("role", "Role related commands."));
    addChecks(group("check", "Commands for checking properties of the etcd cluster."));
    add(root, new MakeMirrorCommand(context));
    add(root, new ImportZooKeeperCommand(context));
    add(root, new MigrateV2Command(context));
    add(root, new CompletionCommand(context));
    add(root, new VersionCommand(context));
  }

  private void addLeases(CommandLine group) {
    add(group, new LeaseGrantCommand(context));
    add(group, new LeaseRevokeCommand(context));
    add(group, new LeaseTimeToLiveCommand(context));
    add(group, new LeaseListCommand(context));
    add(group, new LeaseKeepAliveCommand(context));
  }

  private void addMembers(CommandLine group) {
    add(group, new MemberListCommand(context));
    add(group, new MemberAddCommand(context));
    add(group, new MemberRemoveCommand(context));
    add(group, new MemberUpdateCommand(context));
    add(group, new MemberPromoteCommand(context));
  }

  private void addEndpoints(CommandLine group) {
    add(group, new EndpointHealthCommand(context));
    add(group, new EndpointStatusCommand(context));
    add(group, new EndpointHashKvCommand(context));
  }

  private void addAlarms(CommandLine group) {
    add(group, new AlarmListCommand(context));
    add(group, new AlarmDisarmCommand(context));
  }

  private void addDowngrade(CommandLine group) {
    add(group, new DowngradeValidateCommand(context));
    add(group, new DowngradeEnableCommand(context));
    add(group, new DowngradeCancelCommand(context));
  }

  private void addAuth(CommandLine group) {
    add(group, new AuthEnableCommand(context));
    add(group, new AuthDisableCommand(context));
    add(group, new AuthStatusCommand(context));
  }

  private void addUsers(CommandLine group) {
    add(group, new UserAddCommand(context));
    add(group, new UserDeleteCommand(context));
    add(group, new UserGetCommand(context));
    add(group, new UserListCommand(context));
    add(group, new UserPasswdCommand(context));
    add(group, new UserGrantRoleCommand(context));
    add(group, new UserRevokeRoleCommand(context));
  }

  private void addRoles(CommandLine group) {
    add(group, new RoleAddCommand(context));
    add(group, new RoleDeleteCommand(context));
    add(group, new RoleGetCommand(context));
    add(group, new RoleListCommand(context));
    add(group, new RoleGrantPermissionCommand(context));
    add(group, new RoleRevokePermissionCommand(context));
  }

  private void addChecks(CommandLine group) {
    add(group, new CheckPerfCommand(context));
    add(group, new CheckDatascaleCommand(context));
  }

  /**
   * Adds a command that only has subcommands. They inherit the global options only if it is in the
   * tree before them.
   */
  private CommandLine group(String name, String description) {
    return group(root, name, description);
  }

  static CommandLine group(CommandLine parent, String name, String description) {
    CommandLine group = new CommandLine(new HelpCommand());
    group
        .getCommandSpec()
        .usageMessage()
        .description(description)
        .synopsisSubcommandLabel("command");
    parent.addSubcommand(name, group);
    return group;
  }

  private static void add(CommandLine group, CtlCommand command) {
    group.addSubcommand(command);
  }

  private static Duration duration(String text) {
    return GoDuration.parse(text)
        .filter(duration -> !duration.isNegative() && !duration.isZero())
        .orElseThrow(
            () ->
                new Failure(
                    Failure.ERROR, "\"" + text + "\" is not a duration such as 5s or 100ms"));
  }
}
