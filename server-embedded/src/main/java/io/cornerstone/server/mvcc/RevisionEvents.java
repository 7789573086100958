package io.cornerstone.server.mvcc;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.KeyValue;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/**
 * The events of one revision. Only the first ones are in memory; the others are read from the
 * engine at each access, which is possible until the revision is compacted.
 */
final class RevisionEvents extends AbstractList<Event> {
  private static final int KEPT_BYTES_MAX = 2 << 20;

  private final Engine engine;
  private final long revision;
  private final List<Event> kept = new ArrayList<>();
  private long keptBytes;
  private int size;

  RevisionEvents(Engine engine, long revision) {
    this.engine = engine;
    this.revision = revision;
  }

  /** Adds the change that was appended to the engine last. */
  void appended(boolean isTombstone, KeyValue kv) {
    size++;
    if (keptBytes < KEPT_BYTES_MAX) {
      keptBytes += MvccStore.EVENT_BYTES + kv.getSerializedSize();
      kept.add(event(isTombstone, kv));
    }
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public Event get(int index) {
    if (index < kept.size() || index >= size) {
      return kept.get(index);
    }
    return engine.get(new Revision(revision, index)).event();
  }

  static Event event(boolean isTombstone, KeyValue kv) {
    final Event.EventType type = isTombstone ? Event.EventType.DELETE : Event.EventType.PUT;
    return Event.newBuilder().setType(type).setKv(kv).build();
  }
}
