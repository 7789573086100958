package io.cornerstone.server.watch;

import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.ResponseHeader;
import io.cornerstone.server.mvcc.Engine;
import io.cornerstone.server.mvcc.MvccStore;
import io.cornerstone.server.mvcc.Revision;
import io.cornerstone.server.watch.ClientStream.Offer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Sends one watcher a revision that exceeds the {@link EventLimit}. Each fragment is read from the
 * store when the client can take it, so only a position is kept in between.
 */
final class Fragments {
  private final Watcher watcher;
  private final ResponseHeader header;
  private Revision next;

  /**
   * @param watcher its next revision is the large one
   */
  Fragments(Watcher watcher, ResponseHeader header) {
    this.watcher = watcher;
    this.header = header;
    this.next = new Revision(watcher.from, 0);
  }

  /**
   * Sends the next fragment. After the last one, the watcher continues at the next revision.
   *
   * @param bytesMax limits the heap of the events, unless there is only one
   * @throws io.cornerstone.server.refusal.RefusedException if the revision is compacted
   */
  Offer sendNext(MvccStore store, int bytesMax) {
    Piece piece = new Piece(store, bytesMax);
    store.changes(next, piece);
    Revision rest = piece.rest;
    Offer offer = watcher.stream.offerFragment(watcher, header, piece.events, rest != null);
    if (offer == Offer.SENT && rest != null) {
      next = rest;
    } else if (offer == Offer.SENT) {
      watcher.from++;
      watcher.fragments = null;
    }
    return offer;
  }

  /** Reads up to the first event that does not fit, so that the last fragment is not empty. */
  private final class Piece implements Engine.ChangeVisitor {
    private final MvccStore store;
    private final List<Event> events = new ArrayList<>();
    private long bytesLeft;
    private @Nullable Revision rest;

    Piece(MvccStore store, int bytesMax) {
      this.store = store;
      this.bytesLeft = bytesMax;
    }

    @Override
    public boolean visit(Engine.Change change) {
      if (!watcher.covers(change.kv().getKey())) {
        return true;
      }
      SharedEvent shared = new SharedEvent(store, change.event());
      if (!watcher.wants(shared)) {
        return true;
      }
      Event event = shared.message(watcher.wantsPrevKv());
      bytesLeft -= MvccStore.EVENT_BYTES + event.getSerializedSize();
      if (bytesLeft < 0 && !events.isEmpty()) {
        rest = change.revision();
        return false;
      }
      events.add(event);
      return true;
    }
  }
}
