package io.cornerstone.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What users can depend on, as lines of text in named sections: the members of a type, for example,
 * or the flags of a command.
 *
 * <p>A later listing is compatible if it has every line of the earlier one. There are two further
 * rules. A line can have a restriction, written after it in brackets, which may disappear but not
 * appear. A known section must not get a line that existing programs would have to handle.
 */
public final class Listing {
  /** The line of a type that users can extend or implement. */
  static final String EXTENSIBLE = "extensible";

  /** The restriction of a method that users must implement. */
  static final String ABSTRACT = "abstract";

  /** The restriction of a method that users cannot override. */
  static final String FINAL = "final";

  /** The restriction of a flag that accepts only its default. Any other one is weaker. */
  public static final String REFUSED = "refused";

  /** Begins the line of an enum constant or a permitted subtype. */
  static final String CASE = "case ";

  /** Begins the line of a record component. */
  static final String COMPONENT = "component ";

  private static final String INDENT = "  ";
  private static final String OPEN = "  [";

  /** By section and line, the restriction; empty for none. */
  private final SortedMap<String, SortedMap<String, String>> sections = new TreeMap<>();

  /** Reads what {@link #text} has written. */
  static Listing parse(String text) {
    Listing listing = new Listing();
    String section = "";
    for (String line : text.lines().filter(line -> !line.isBlank()).toList()) {
      int open = line.lastIndexOf(OPEN);
      if (!line.startsWith(INDENT)) {
        section = line;
      } else if (open <= 0) {
        listing.add(section, line.strip());
      } else {
        listing.add(
            section,
            line.substring(0, open).strip(),
            line.substring(open + OPEN.length(), line.length() - 1));
      }
    }
    return listing;
  }

  /** Adds a line without a restriction. */
  public void add(String section, String line) {
    add(section, line, "");
  }

  /** Adds a line; the restriction is empty if there is none. */
  public void add(String section, String line, String restriction) {
    sections.computeIfAbsent(section, name -> new TreeMap<>()).put(line, restriction);
  }

  Set<String> lines(String section) {
    return sections.getOrDefault(section, new TreeMap<>()).keySet();
  }

  /** Describes each change from this listing to a later one that can break a user. */
  List<String> breaksIn(Listing later) {
    List<String> breaks = new ArrayList<>();
    sections.forEach((section, before) -> {
      Map<String, String> after = later.sections.get(section);
      if (after == null) {
        breaks.add(section + ": removed");
      } else {
        compare(before, after).forEach(change -> breaks.add(section + ": " + change));
      }
    });
    return breaks;
  }

  private static List<String> compare(Map<String, String> before, Map<String, String> after) {
    List<String> breaks = new ArrayList<>();
    before.keySet().stream()
        .filter(line -> !after.containsKey(line))
        .forEach(line -> breaks.add("lost " + line));
    after.forEach((line, restriction) -> {
      String old = before.get(line);
      if (old == null && (line.startsWith(CASE) || line.startsWith(COMPONENT))) {
        breaks.add("new " + line);
      } else if (Set.of(ABSTRACT, FINAL).contains(restriction) && !before.containsKey(EXTENSIBLE)) {
        return; // No existing program has a subtype.
      } else if (old == null && restriction.equals(ABSTRACT)) {
        breaks.add("new abstract " + line);
      } else if (old != null
          && !restriction.isEmpty()
          && !restriction.equals(old)
          && !old.equals(REFUSED)) {
        breaks.add("now " + restriction + ": " + line);
      }
    });
    return breaks;
  }

  String text() {
    StringBuilder text = new StringBuilder();
    sections.forEach((section, lines) -> {
      text.append(section).append('\n');
      lines.forEach((line, restriction) ->
          text.append(INDENT)
              .append(line)
              .append(restriction.isEmpty() ? "" : OPEN + restriction + "]")
              .append('\n'));
    });
    return text.toString();
  }
}
