package io.cornerstone.internal.input;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/**
 * The cause of a refusal that a setting mends. The Java API, the program and the Spring starter
 * each name that setting in their own form.
 */
public final class MissingSettingException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  private final String template;
  private final String[] settings;

  /**
   * @param template one line, with a {@code %s} for each setting
   * @param settings the names that flags and properties share, such as {@code cluster-name}
   */
  public MissingSettingException(String template, String... settings) {
    super(template.formatted((Object[]) settings));
    this.template = template;
    this.settings = settings.clone();
  }

  /** Returns the message, with each setting in the form that the function gives it. */
  public String message(UnaryOperator<String> form) {
    return template.formatted(Arrays.stream(settings).map(form).toArray());
  }
}
