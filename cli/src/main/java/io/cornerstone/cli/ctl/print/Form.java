package io.cornerstone.cli.ctl.print;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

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
   * @param sink receives the output in parts
   * @throws IllegalArgumentException if this is the table format and the response has no table
   */
  public void show(View view, Text.Style style, Consumer<byte[]> sink) {
    Output out = new Output(sink);
    switch (this) {
      case SIMPLE -> view.simple(new Text(out, style));
      case JSON -> {
        view.writeJson(out, style.isHex());
        out.write("\n");
      }
      case FIELDS -> view.fields(new Fields(out));
      case TABLE -> {
        if (!(view instanceof TableView rows)) {
          throw new IllegalArgumentException("no table for " + view);
        }
        out.write(rows.table().toString());
      }
    }
    out.flush();
  }

  /** Returns the name of the format on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
