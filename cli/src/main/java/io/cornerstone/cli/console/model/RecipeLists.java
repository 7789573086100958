package io.cornerstone.cli.console.model;

import io.cornerstone.cli.inspect.Inspector;
import io.cornerstone.cli.inspect.Page;
import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.Search;
import io.cornerstone.cli.inspect.SessionView;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.lease.LeaseId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Pages of the recipes and sessions under a prefix, across the ranges that a user may read. */
public final class RecipeLists {
  private static final int PAGE_SIZE = 50;
  private static final long BUDGET_MILLIS = 400;
  private static final Comparator<LeaseId> BY_ID =
      (one, other) -> Long.compareUnsigned(one.value(), other.value());

  private final Viewer viewer;
  private final Inspector inspector;
  private final List<String> roots; // Prefixes that the user may read as a whole, in order.

  public RecipeLists(Viewer viewer, String prefix) {
    this.viewer = viewer;
    this.inspector = new Inspector(viewer.client(), viewer.clock());
    this.roots =
        inspector.prefixesFor(prefix).stream()
            .flatMap(start -> viewer.readable(Span.prefix(Bytes.of(start))).stream())
            .flatMap(span -> span.prefixes().stream())
            .toList();
  }

  /**
   * Returns a page of the wanted recipes. It ends early when its time is used up.
   *
   * @param cursor empty for the first page
   */
  public Page<Recipe> recipes(Predicate<Recipe> isWanted, String cursor, Search search) {
    Page.Reader<Recipe> reader = (root, from) -> inspector.list(root, from, PAGE_SIZE, search);
    long deadline = viewer.clock().millis() + BUDGET_MILLIS;
    List<Recipe> found = new ArrayList<>();
    List<KeyRange> skipped = new ArrayList<>();
    List<String> tooLong = new ArrayList<>();
    Optional<String> next = Optional.of(cursor);
    do {
      Page<Recipe> page = Page.across(roots, next.get(), reader).filter(isWanted);
      found.addAll(page.items());
      skipped.addAll(page.skipped());
      tooLong.addAll(page.tooLong());
      next = page.next();
    } while (next.isPresent() && found.size() < PAGE_SIZE && viewer.clock().millis() < deadline);
    return new Page<>(found, next, skipped, tooLong);
  }

  /** Returns a page of the sessions, in the order of their ids. */
  public Page<SessionView> sessions(String cursor) {
    SortedMap<LeaseId, SessionView> found = new TreeMap<>(BY_ID);
    List<LeaseId> ends = new ArrayList<>();
    for (String root : roots) {
      Page<SessionView> page = inspector.sessions(root, cursor, PAGE_SIZE);
      page.items().forEach(view -> found.merge(view.lease(), view, RecipeLists::merge));
      page.next().map(Inspector::leaseId).ifPresent(ends::add);
    }
    Optional<LeaseId> end = ends.stream().min(BY_ID);
    end.ifPresent(last -> found.keySet().removeIf(id -> BY_ID.compare(id, last) > 0));
    return new Page<>(List.copyOf(found.values()), end.map(LeaseId::hex), List.of());
  }

  /** Returns a session; empty if it has ended or takes part in no readable recipe. */
  public Optional<SessionView> session(LeaseId lease) {
    return roots.stream()
        .flatMap(root -> inspector.session(root, lease).stream())
        .reduce(RecipeLists::merge);
  }

  private static SessionView merge(SessionView one, SessionView other) {
    return new SessionView(
        one.lease(),
        one.identity().or(other::identity),
        one.ttl(),
        one.remaining(),
        Stream.concat(one.places().stream(), other.places().stream()).distinct().toList(),
        one.isComplete() && other.isComplete());
  }
}
