package io.cornerstone.cli.flags;

import io.cornerstone.cli.flags.FlagState.Kind;

/** The text of {@code --help}: the flags by group, with their defaults. */
public final class HelpText {
  private HelpText() {}

  public static String of(FlagTable table) {
    StringBuilder text = new StringBuilder();
    text.append("Usage: java -jar cornerstone-server.jar [flags]\n")
        .append(
            "       java -jar cornerstone-server.jar recover    mend a lost majority of --join\n")
        .append("       java -jar cornerstone-server.jar gateway    TCP forwarder to members\n")
        .append("       java -jar cornerstone-server.jar grpc-proxy proxy for many clients\n")
        .append(
            "       java -jar cornerstone-server.jar console    recipes and keys in a browser\n")
        .append("       java -jar cornerstone-server.jar ctl ...    client; see ctl --help\n")
        .append(
            "       java -jar cornerstone-server.jar utl ...    offline tools; see utl --help\n\n")
        .append(
            "Runs one member of a cluster that serves the etcd v3 API. Each flag can also be set\n")
        .append(
            "by an environment variable, --data-dir for example by ETCD_DATA_DIR, but not by"
                + " both.\n")
        .append("With --config-file, all other flags and variables are ignored.\n");
    for (Flag.Group group : Flag.Group.values()) {
      text.append('\n').append(group.title()).append(":\n");
      append(text, table, group);
    }
    return text.toString();
  }

  /** Lists the flags without the usage text. */
  public static String flags(FlagTable table) {
    StringBuilder text = new StringBuilder();
    for (Flag.Group group : Flag.Group.values()) {
      append(text, table, group);
    }
    return text.toString();
  }

  private static void append(StringBuilder text, FlagTable table, Flag.Group group) {
    for (Flag<?> flag : table.all()) {
      if (flag.group() == group && flag.state().kind() != Kind.FORGOTTEN) {
        text.append("  --").append(flag.name()).append(" '").append(flag.defaultText());
        text.append("'\n    ").append(flag.help()).append(remark(flag.state())).append('\n');
      }
    }
  }

  private static String remark(FlagState state) {
    return switch (state.kind()) {
      case ACCEPTED -> " (No effect: " + state.note() + ".)";
      case REFUSED -> " (Not supported: " + state.note() + ".)";
      default -> "";
    };
  }
}
