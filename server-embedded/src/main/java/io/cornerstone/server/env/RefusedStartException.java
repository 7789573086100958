package io.cornerstone.server.env;

import java.io.IOException;
import java.util.function.Function;

/**
 * A member must not start, or must not go on after its start. The message is one line with the
 * remedy. It names flags, until {@link #in} gives it the form of the user.
 */
public class RefusedStartException extends IOException {
  private static final long serialVersionUID = 1;

  private final transient Function<SettingNames, String> text;

  public RefusedStartException(Function<SettingNames, String> text) {
    super(text.apply(setting -> "--" + setting.flag()));
    this.text = text;
  }

  /** Returns the message with these names. */
  public String message(SettingNames names) {
    return text.apply(names);
  }

  /** Returns the same refusal with these names. */
  public RefusedStartException in(SettingNames names) {
    return new RefusedStartException(_ -> message(names));
  }
}
