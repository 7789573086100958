package io.cornerstone.server.mvcc;

import io.cornerstone.protocol.wire.KeyValue;
import io.cornerstone.server.mvcc.Engine.Change;
import io.cornerstone.server.mvcc.Engine.StoredChange;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Reads single changes of an {@link Engine}. */
public interface ChangeReader {
  /** Returns the change at exactly this revision, which must exist and not be marked dead. */
  StoredChange stored(Revision revision);

  /** Like {@link #stored}, but decodes the change. */
  default Change get(Revision revision) {
    StoredChange stored = stored(revision);
    try {
      return new Change(revision, stored.tombstone(), KeyValue.parseFrom(stored.kv()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
