package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.Span;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchCreateRequest.FilterType;

/**
 * Which events a watcher gets, and in which form.
 *
 * @param responseBytesMax size at which a response is split into fragments
 */
record Selection(
    Span span, boolean hasPuts, boolean hasDeletes, boolean hasPrevKv, int responseBytesMax) {
  static Selection of(WatchCreateRequest request, int fragmentBytes) {
    return new Selection(
        Span.of(request),
        !request.getFiltersList().contains(FilterType.NOPUT),
        !request.getFiltersList().contains(FilterType.NODELETE),
        request.getPrevKv(),
        request.getFragment() ? fragmentBytes : Integer.MAX_VALUE);
  }

  boolean takesFragments() {
    return responseBytesMax != Integer.MAX_VALUE;
  }

  boolean passes(Event event) {
    return event.getType() == Event.EventType.PUT ? hasPuts : hasDeletes;
  }
}
