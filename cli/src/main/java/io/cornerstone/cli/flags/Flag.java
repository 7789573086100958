package io.cornerstone.cli.flags;

import io.cornerstone.internal.net.UrlLogins;
import java.util.Locale;

/**
 * A command-line flag.
 *
 * @param name name without the leading dashes
 * @param group section of {@code --help} that lists the flag
 * @param type type of the value
 * @param defaultText default value, as written on the command line
 * @param help one sentence for {@code --help}
 * @param state whether the flag works, is ignored or is rejected
 */
public record Flag<T>(
    String name, Group group, FlagType<T> type, String defaultText, String help, FlagState state) {

  /** The sections of {@code --help}, in order. */
  public enum Group {
    MEMBER("Member"),
    CLUSTERING("Clustering"),
    SELF_FORMING("Self-forming cluster"),
    DISCOVERY("Discovery"),
    SECURITY("Security"),
    AUTH("Auth"),
    MONITORING("Profiling and monitoring"),
    LOGGING("Logging"),
    TRACING("Distributed tracing"),
    MAINTENANCE("Checks, compaction and watch"),
    UNSAFE("Unsafe"),
    OTHER("Other"),
    OLD("Old names");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    public String title() {
      return title;
    }
  }

  /** Creates a flag that works. */
  Flag(String name, Group group, FlagType<T> type, String defaultText, String help) {
    this(name, group, type, defaultText, help, FlagState.WORKS);
  }

  Flag<T> in(FlagState changed) {
    return new Flag<>(name, group, type, defaultText, help, changed);
  }

  /** Returns this flag under a deprecated name. */
  public Flag<T> under(String oldName) {
    return new Flag<>(
        oldName,
        Group.OLD,
        type,
        defaultText,
        "Deprecated; use --" + name + ".",
        FlagState.oldNameOf(name));
  }

  /** Returns the environment variable that sets this flag. */
  public String variable() {
    return variableOf(name);
  }

  static String variableOf(String name) {
    return "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  /** Parses a value; {@code source} is the flag or variable to name in an error message. */
  T parse(String text, String source) {
    try {
      return type.parser().parse(text);
    } catch (FlagType.BadValueException e) {
      throw new BadUsageException(
          "invalid value \"" + text + "\" for " + source + ": " + reason(text, e));
    }
  }

  /**
   * Parses a value from the command line. A value of the wrong type yields exit code 2, one that is
   * not allowed exit code 1.
   */
  T parseArgument(String text) {
    try {
      return type.parser().parse(text);
    } catch (FlagType.BadValueException e) {
      String message = "invalid value \"" + text + "\" for flag --" + name + ": " + reason(text, e);
      throw e.isOfType() ? new BadUsageException(message) : BadUsageException.unreadable(message);
    }
  }

  /**
   * Returns why a value is refused. A parser quotes parts of the value, and a comma in a password
   * would make a part that no longer looks like a login. So it gets the value without the login.
   */
  private String reason(String text, FlagType.BadValueException refusal) {
    String hidden = UrlLogins.hide(text);
    if (hidden.equals(text)) {
      return String.valueOf(refusal.getMessage());
    }
    try {
      type.parser().parse(hidden);
      return "a URL must not contain a login";
    } catch (FlagType.BadValueException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * Returns whether a value that was never checked asks for more than the default. An invalid value
   * does, unless it is a word such as {@code no}.
   */
  public boolean isAskedFor(String text, String source) {
    try {
      return !isDefault(text, source);
    } catch (BadUsageException e) {
      return !ConfigText.isEmptyOrFalse(text);
    }
  }

  public boolean isDefault(String text, String source) {
    return parse(text, source).equals(parse(defaultText, "the default of --" + name));
  }
}
