package io.cornerstone.cli.inspect;

import io.cornerstone.client.KeyRange;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A part of a list. The work for one page is bounded, so it can be short or empty and still have a
 * successor.
 *
 * @param next the cursor for the next page, safe in a URL; empty after the last page
 * @param skipped long runs of other data that were not read key by key; a recipe there is only
 *     found through the lease of a session
 * @param tooLong the beginnings of the names of recipes that were left out, because the cluster
 *     refuses the request for their keys as too large
 */
public record Page<T>(
    List<T> items, Optional<String> next, List<KeyRange> skipped, List<String> tooLong) {
  /** A page that leaves out no recipe for its name. */
  public Page(List<T> items, Optional<String> next, List<KeyRange> skipped) {
    this(items, next, skipped, List.of());
  }

  /** Reads a page under one prefix, from a cursor that is empty at first. */
  public interface Reader<T> {
    Page<T> read(String prefix, String cursor);
  }

  /**
   * Reads a page of a list that runs through several prefixes.
   *
   * @param cursor empty for the first page; else the index of a prefix, a tilde, and a cursor there
   */
  public static <T> Page<T> across(List<String> prefixes, String cursor, Reader<T> reader) {
    String[] parts = (cursor.matches("[0-9]{1,9}~.*") ? cursor : "0~" + cursor).split("~", 2);
    int index = Integer.parseInt(parts[0]);
    if (index >= prefixes.size()) {
      return new Page<>(List.of(), Optional.empty(), List.of());
    }
    Page<T> page = reader.read(prefixes.get(index), parts[1]);
    Optional<String> following =
        Optional.of(index + 1 + "~").filter(next -> index + 1 < prefixes.size());
    return new Page<>(
        page.items,
        page.next.map(next -> index + "~" + next).or(() -> following),
        page.skipped,
        page.tooLong);
  }

  /** Returns the page with only some of its items. */
  public Page<T> filter(Predicate<T> isWanted) {
    return new Page<>(items.stream().filter(isWanted).toList(), next, skipped, tooLong);
  }
}
