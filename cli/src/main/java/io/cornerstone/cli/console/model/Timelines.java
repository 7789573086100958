package io.cornerstone.cli.console.model;

import io.cornerstone.cli.inspect.Recipe;
import io.cornerstone.cli.inspect.RecipeId;
import io.cornerstone.cli.inspect.Timeline;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.watch.WatchEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Follows the recipes that pages have opened last, with the events of the user's watches. So a page
 * sees each hand-over, however short, and needs no watch of its own.
 */
final class Timelines {
  static final int FOLLOWED_MAX = 32;
  private static final int PENDING_EVENTS_MAX = 1000;

  /** A recipe at a revision, and the hand-overs that led to it. */
  record State(Optional<Recipe.Line> line, long revision, List<Timeline.HandOver> handOvers) {
    static State of(Timeline timeline) {
      return new State(timeline.current(), timeline.revision(), timeline.handOvers());
    }
  }

  /** Collects the events that arrive while a recipe is read. */
  private static final class Start {
    final KeyRange range;
    final List<WatchEvent> events = new ArrayList<>();

    Start(KeyRange range) {
      this.range = range;
    }
  }

  private final SequencedMap<RecipeId, Timeline> followed = new LinkedHashMap<>(16, 0.75f, true);
  private final Set<Start> starts = new HashSet<>();

  /** Returns the state of a recipe; reads it if it is not followed yet. */
  State follow(RecipeId id, Supplier<Timeline> read, Supplier<Instant> now) {
    Start start = new Start(id.range());
    synchronized (this) {
      Timeline known = followed.get(id);
      if (known != null) {
        return State.of(known);
      }
      starts.add(start);
    }
    try {
      return begin(id, read.get(), start, now.get());
    } finally {
      synchronized (this) {
        starts.remove(start);
      }
    }
  }

  private synchronized State begin(RecipeId id, Timeline timeline, Start start, Instant now) {
    if (!starts.contains(start)) {
      return State.of(timeline); // Events are missing. The next request tries again.
    }
    timeline.apply(start.events, now);
    followed.putIfAbsent(id, timeline);
    if (followed.size() > FOLLOWED_MAX) {
      followed.pollFirstEntry();
    }
    return State.of(timeline);
  }

  synchronized void apply(List<WatchEvent> events, Instant now) {
    followed.forEach((id, timeline) -> timeline.apply(within(id.range(), events), now));
    followed.values().removeIf(Timeline::hasOverflowed); // The next request reads it again.
    starts.forEach(start -> start.events.addAll(within(start.range, events)));
    starts.removeIf(start -> start.events.size() > PENDING_EVENTS_MAX);
  }

  private static List<WatchEvent> within(KeyRange range, List<WatchEvent> events) {
    return events.stream().filter(event -> range.contains(event.key())).toList();
  }

  /** Forgets all recipes, because events may be missing. */
  synchronized void reset() {
    followed.clear();
    starts.clear();
  }
}
