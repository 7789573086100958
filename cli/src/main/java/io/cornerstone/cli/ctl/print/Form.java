package io.cornerstone.cli.ctl.print;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** The output formats. */
public enum Form {
  SIMPLE,
  JSON,
  FIELDS,
  TABLE;

  /** Returns the format with this name in {@code --write-out}. */
  public static Optional<Form> named(String name) {
    for (Form form : values()) {
      if (form.word().equals(name)) {
        return Optional.of(form);
      }
    }
    return Optional.empty();
  }

  /**
   * Formats a response, with a line end after it.
   *
   * @param text receives the simple format, and tells whether {@code --hex} is set
   * @throws IllegalArgumentException if this is the table format and the response has no table
   */
  public byte[] show(View view, Text text) {
    return switch (this) {
      case SIMPLE -> {
        view.simple(text);
        yield text.toByteArray();
      }
      case JSON -> bytes((text.isHex() ? view.hexJson() : view.json()) + "\n");
      case FIELDS -> {
        Fields fields = new Fields();
        view.fields(fields);
        yield bytes(fields.toString());
      }
      case TABLE -> {
        if (!(view instanceof TableView rows)) {
          throw new IllegalArgumentException("no table for " + view);
        }
        yield bytes(rows.table().toString());
      }
    };
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the name of the format on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
