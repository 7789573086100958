package io.cornerstone.cli.ctl.command;

import io.cornerstone.cli.ctl.run.Context;
import io.cornerstone.cli.ctl.run.Failure;
import io.cornerstone.internal.text.GoDuration;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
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
    CommandTree tree = new CommandTree(context);
    tree.addAll(name -> true, true);
    return settings(tree.root);
  }

  /** As {@link #of(Context)}, but saves the time for commands that these arguments do not name. */
  public static CommandLine of(Context context, List<String> arguments) {
    // Only an option with its value in the same word is sure not to take the next word.
    String first =
        arguments.stream()
            .dropWhile(word -> word.startsWith("--") && word.contains("="))
            .findFirst()
            .orElse("");
    CommandTree tree = new CommandTree(context);
    tree.addAll(first::equals, true);
    if (tree.root.getSubcommands().isEmpty()) {
      tree.addAll(name -> true, arguments.contains("recipes"));
    }
    return settings(tree.root);
  }

  /** Applies the settings for parsing, which all command lines share. */
  public static CommandLine settings(CommandLine line) {
    return line.setExpandAtFiles(false)
        .setOptionsCaseInsensitive(false)
        .setOverwrittenOptionsAllowed(true)
        .setAllowSubcommandsAsOptionParameters(true)
        .registerConverter(Duration.class, CommandTree::duration)
        .setUsageHelpWidth(100);
  }

  private void addAll(Predicate<String> isWanted, boolean needsRecipes) {
    add(isWanted, new GetCommand(context));
    add(isWanted, new PutCommand(context));
    add(isWanted, new DelCommand(context));
    add(isWanted, new TxnCommand(context));
    add(isWanted, new WatchCommand(context));
    addGroup(isWanted, "lease", "Lease related commands.", this::addLeases);
    add(isWanted, new CompactionCommand(context));
    add(isWanted, new LockCommand(context));
    add(isWanted, new ElectCommand(context));
    addGroup(
        isWanted,
        "recipes",
        "Shows who holds locks, and looks after jobs and queues.",
        group -> {
          if (needsRecipes) {
            RecipesCommands.addTo(group, context, Clock.systemUTC());
          }
        });
    addGroup(isWanted, "member", "Membership related commands.", this::addMembers);
    addGroup(isWanted, "endpoint", "Endpoint related commands.", this::addEndpoints);
    addGroup(isWanted, "alarm", "Alarm related commands.", this::addAlarms);
    add(isWanted, new DefragCommand(context));
    addGroup(
        isWanted,
        "snapshot",
        "Saves snapshots. For restore and status, use \"cornerstone utl snapshot\".",
        group -> add(group, new SnapshotSaveCommand(context)));
    add(isWanted, new MoveLeaderCommand(context));
    addGroup(isWanted, "downgrade", "Downgrade related commands.", this::addDowngrade);
    addGroup(isWanted, "auth", "Enable or disable authentication.", this::addAuth);
    addGroup(isWanted, "user", "User related commands.", this::addUsers);
    addGroup(isWanted, "role", "Role related commands.", this::addRoles);
    addGroup(
        isWanted,
        "check",
        "Commands for checking properties of the etcd cluster.",
        this::addChecks);
    add(isWanted, new MakeMirrorCommand(context));
    add(isWanted, new ImportZooKeeperCommand(context));
    add(isWanted, new MigrateV2Command(context));
    add(isWanted, new CompletionCommand(context));
    add(isWanted, new VersionCommand(context));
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
  private void addGroup(
      Predicate<String> isWanted, String name, String description, Consumer<CommandLine> fill) {
    if (isWanted.test(name)) {
      fill.accept(group(root, name, description));
    }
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

  private void add(Predicate<String> isWanted, CtlCommand command) {
    CommandLine.Command names = command.getClass().getAnnotation(CommandLine.Command.class);
    if (isWanted.test(names.name()) || Arrays.stream(names.aliases()).anyMatch(isWanted)) {
      add(root, command);
    }
  }

  private static void add(CommandLine group, CtlCommand command) {
    group.addSubcommand(command);
  }

  private static Duration duration(String text) {
    return GoDuration.parse(text)
        .filter(duration -> !duration.isNegative() && !duration.isZero())
        .orElseThrow(() ->
            new Failure(
                Failure.ERROR,
                "\""
                    + text
                    + "\" is not a duration such as 5s or 100ms"
                    + GoDuration.limitHint(text)));
  }
}
