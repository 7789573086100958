package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.Event.EventType;
import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.mvcc.MvccStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event shared by all its watchers, as one message without and one with the previous version.
 * The previous version is read from the store at most once, and only if a watcher asks for it.
 */
final class SharedEvent {
  private final MvccStore store;
  private final Event plain;
  private @Nullable Event withPrevKv;

  SharedEvent(MvccStore store, Event event) {
    this.store = store;
    this.plain = event.hasPrevKv() ? event.toBuilder().clearPrevKv().build() : event;
  }

  long revision() {
    return plain.getKv().getModRevision();
  }

  EventType type() {
    return plain.getType();
  }

  /** The size of the previous version; 0 unless it was read. */
  int prevKvBytes() {
    Event full = withPrevKv;
    return full == null ? 0 : full.getPrevKv().getSerializedSize();
  }

  /** Returns the message with or without the previous version. */
  Event message(boolean prevKv) {
    if (!prevKv) {
      return plain;
    }
    Event full = withPrevKv;
    if (full == null) {
      // An event that creates a key has none, also if its transaction has deleted the key before.
      boolean creates = type() == EventType.PUT && plain.getKv().getCreateRevision() == revision();
      Optional<KeyValue> before =
          creates ? Optional.empty() : store.before(plain.getKv().getKey(), revision());
      full = before.map(kv -> plain.toBuilder().setPrevKv(kv).build()).orElse(plain);
      withPrevKv = full;
    }
    return full;
  }
}
