package io.cornerstone.server.peer;

import io.cornerstone.server.peer.wire.PeerMessage;
import io.cornerstone.server.raft.Message;
import org.jspecify.annotations.Nullable;

/**
 * Converts an append once for all followers. Those that are up to date get equal appends, one right
 * after the other, so remembering the last one is enough. Thread-safe.
 */
final class LastAppend {
  private record Converted(Message message, PeerMessage wire) {}

  private volatile @Nullable Converted last;

  /** Like {@link PeerCodec#encode}. */
  PeerMessage encode(Message message) {
    if (!(message instanceof Message.AppendRequest)) {
      return PeerCodec.encode(message);
    }
    Converted known = last;
    if (known == null || !known.message().equals(message)) {
      known = new Converted(message, PeerCodec.encode(message));
      last = known;
    }
    return known.wire();
  }
}
