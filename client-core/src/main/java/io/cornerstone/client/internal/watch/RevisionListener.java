package io.cornerstone.client.internal.watch;

import io.cornerstone.client.watch.WatchListener;

/** A listener that can ask for one revision in each batch, so that a close stops it sooner. */
interface RevisionListener extends WatchListener {
  boolean wantsSingleRevisions();

  static boolean wantsSingleRevisions(WatchListener listener) {
    return listener instanceof RevisionListener own && own.wantsSingleRevisions();
  }
}
