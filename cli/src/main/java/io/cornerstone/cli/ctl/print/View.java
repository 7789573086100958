package io.cornerstone.cli.ctl.print;

/** A response that can be printed in all formats but table; see {@link TableView} for that. */
public interface View {
  /** Writes the simple format. */
  void simple(Text text);

  /** Returns the JSON format. */
  String json();

  /** Returns the JSON format for {@code --hex}, which only changes responses that list members. */
  default String hexJson() {
    return json();
  }

  /** Writes the JSON format. A response that can be large does so in parts. */
  default void writeJson(Output out, boolean isHex) {
    out.write(isHex ? hexJson() : json());
  }

  /** Writes the fields format. */
  void fields(Fields fields);
}
