package io.cornerstone.server.peer;

import com.google.protobuf.ByteString;
import io.cornerstone.server.peer.wire.PeerMessage;
import io.cornerstone.server.raft.Message;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an append once for all followers. Those that are up to date get equal appends, one right
 * after the other, so remembering the last one is enough. Thread-safe.
 */
final class LastAppend {
  private record Encoded(Message message, ByteString wire) {}

  private volatile @Nullable Encoded last;

  /** Returns the bytes of a {@link PeerMessage}. */
  ByteString encode(Message message) {
    if (!(message instanceof Message.AppendRequest)) {
      return PeerCodec.encode(message).toByteString();
    }
    Encoded known = last;
    if (known == null || !known.message().equals(message)) {
      known = new Encoded(message, PeerCodec.encode(message).toByteString());
      last = known;
    }
    return known.wire();
  }
}
