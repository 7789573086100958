package io.cornerstone.server.sim;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The common history of all members. The events that any member applies first at a revision are
 * final. Serves as a simple reference model of the store, with every version of every key.
 */
final class Ledger {
  private static final int FIRST_REVISION = 2;

  private final SimWorld world;
  private final Map<Long, List<Event>> revisions = new HashMap<>();
  private final TreeMap<String, TreeMap<Long, Event>> keys = new TreeMap<>();
  private final Set<ByteString> values = new HashSet<>();
  private final List<Listener> listeners = new ArrayList<>();
  private long last = FIRST_REVISION - 1;

  /** Called once for each new revision. */
  interface Listener {
    void added(long revision, List<Event> events);
  }

  Ledger(SimWorld world) {
    this.world = world;
  }

  void listen(Listener listener) {
    listeners.add(listener);
  }

  /** The last revision that any member has applied. */
  long last() {
    return last;
  }

  /** A forced start may have raised the revision. The skipped revisions have no events. */
  void skipTo(long revision) {
    last = Math.max(last, revision);
  }

  /** Checks the events that a member has at this revision. */
  void observe(String member, long revision, List<Event> events) {
    if (revision <= last()) {
      final List<Event> known = at(revision);
      world.check(
          known.equals(events),
          "%s has at revision %d\n%s, others have\n%s",
          member,
          revision,
          events,
          known);
      return;
    }
    world.check(revision == last() + 1, "%s: revision %d follows %d", member, revision, last());
    revisions.put(revision, events);
    last = revision;
    for (Event event : events) {
      final KeyValue kv = event.getKv();
      keys.computeIfAbsent(kv.getKey().toStringUtf8(), key -> new TreeMap<>()).put(revision, event);
      world.check(
          event.getType() == Event.EventType.DELETE || values.add(kv.getValue()),
          "%s applied a write twice: %s",
          member,
          kv);
    }
    listeners.forEach(listener -> listener.added(revision, events));
  }

  List<Event> at(long revision) {
    return revisions.getOrDefault(revision, List.of());
  }

  /** The events with keys in [key, rangeEnd) and revisions in [from, until]. */
  List<Event> events(String key, String rangeEnd, long from, long until) {
    final List<Event> found = new ArrayList<>();
    for (long revision = Math.max(from, FIRST_REVISION); revision <= until; revision++) {
      for (Event event : at(revision)) {
        final String name = event.getKv().getKey().toStringUtf8();
        if (key.compareTo(name) <= 0 && name.compareTo(rangeEnd) < 0) {
          found.add(event);
        }
      }
    }
    return found;
  }

  /** The version of a key at a revision; null if the key does not exist. */
  @Nullable KeyValue get(String key, long revision) {
    final NavigableMap<Long, Event> versions = keys.get(key);
    final Map.Entry<Long, Event> entry = versions == null ? null : versions.floorEntry(revision);
    return entry == null || entry.getValue().getType() == Event.EventType.DELETE
        ? null
        : entry.getValue().getKv();
  }

  /** All keys in [key, rangeEnd) as of a revision. */
  List<KeyValue> range(String key, String rangeEnd, long revision) {
    final List<KeyValue> found = new ArrayList<>();
    for (String name : keys.subMap(key, true, rangeEnd, false).keySet()) {
      final KeyValue kv = get(name, revision);
      if (kv != null) {
        found.add(kv);
      }
    }
    return found;
  }
}
