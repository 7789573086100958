package io.cornerstone.cli.proxy.watch;

import io.cornerstone.cli.proxy.upstream.MemberStream;
import io.cornerstone.cli.proxy.upstream.Upstreams;
import io.cornerstone.cli.proxy.upstream.Wire;
import io.cornerstone.protocol.wire.Event;
import io.cornerstone.protocol.wire.WatchCreateRequest;
import io.cornerstone.protocol.wire.WatchGrpc;
import io.cornerstone.protocol.wire.WatchRequest;
import io.cornerstone.protocol.wire.WatchResponse;
import io.grpc.Status;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Takes watchers that allow fragments past a revision that is too large for a {@link Feed}. Each
 * gets one response from a watch of its own at a member. The proxy holds one fragment at a time,
 * and reads the next when the client has taken it. Then the watcher returns to a feed.
 */
final class LargeRevisions {
  private static final int RELAYS_MAX = 4;

  /** A relay that does not advance for this long makes way for one that waits. */
  private static final int IDLE_TICKS_MAX = 100;

  /** etcd needs minutes to split a revision of very many events. */
  private static final int SPLIT_TICKS_MAX = 3000;

  private static final Status STALLED =
      Status.UNAVAILABLE.withDescription("grpc-proxy: the fragments of a revision have stalled");

  /** Takes a watcher back. */
  interface Listener {
    /** The watcher needs a feed. */
    void onPassed(Watcher watcher);

    /** The member has cancelled the watch with this response. */
    void onCancelled(Watcher watcher, WatchResponse response);

    /** The next revision of the watcher cannot be relayed, now or later. */
    void onTooLarge(Watcher watcher, String limit);

    /** The stream must end, since fragments cannot be taken back. */
    void onFailed(ClientStream stream, Status status);
  }

  private final Upstreams members;
  private final Executor executor;
  private final Listener listener;
  private final Set<Watcher> waiting = new LinkedHashSet<>();
  private final Map<ClientStream, Relay> relays = new LinkedHashMap<>();

  LargeRevisions(Upstreams members, Executor executor, Listener listener) {
    this.members = members;
    this.executor = executor;
    this.listener = listener;
  }

  /** Takes a watcher that has no feed. */
  void add(Watcher watcher) {
    waiting.add(watcher);
  }

  void remove(Watcher watcher) {
    waiting.remove(watcher);
    Relay relay = relays.get(watcher.stream);
    if (relay != null && relay.watcher == watcher) {
      relays.remove(watcher.stream);
      relay.source.cancel();
      watcher.stream.endFragments();
    }
  }

  /** The client of this stream reads again. */
  void resume(ClientStream stream) {
    Relay relay = relays.get(stream);
    if (relay != null) {
      relay.forward();
    }
  }

  void tick() {
    for (Relay relay : List.copyOf(relays.values())) {
      relay.tick();
    }
    for (Iterator<Watcher> next = waiting.iterator();
        next.hasNext() && relays.size() < RELAYS_MAX && members.isConnected(); ) {
      Watcher watcher = next.next();
      if (watcher.stream.isReady() && !relays.containsKey(watcher.stream)) {
        next.remove();
        Relay relay = new Relay(watcher);
        relays.put(watcher.stream, relay);
        relay.start();
      }
    }
  }

  private final class Relay {
    private final Watcher watcher;
    private final MemberStream<WatchResponse> source;
    private @Nullable WatchResponse unsent;
    private boolean hasSent;
    private int idleTicks;

    Relay(Watcher watcher) {
      this.watcher = watcher;
      this.source =
          new MemberStream<>(
              members.pick(), WatchGrpc.getWatchMethod(), WatchResponse.parser(), executor);
    }

    /** The proxy filters the events itself, or no response might come. */
    void start() {
      Selection selection = watcher.selection;
      WatchCreateRequest.Builder create =
          WatchCreateRequest.newBuilder()
              .setKey(selection.span().key())
              .setRangeEnd(selection.span().rangeEnd())
              .setStartRevision(Math.max(watcher.next, watcher.start))
              .setPrevKv(selection.hasPrevKv())
              .setFragment(true);
      source.startPaced(watcher.stream.caller, this::received, this::lost);
      source.send(WatchRequest.newBuilder().setCreateRequest(create).build());
    }

    private void received(WatchResponse response) {
      if (response.getCanceled()) {
        listener.onCancelled(watcher, response);
      } else if (response.getEventsCount() == 0) {
        source.readNext();
      } else {
        unsent = response;
        forward();
      }
    }

    private void lost(Status status) {
      if (Wire.isOversized(status)) {
        listener.onTooLarge(watcher, "the size of a message that the proxy accepts");
      } else if (hasSent || status.getCode() != Status.Code.UNAVAILABLE) {
        listener.onFailed(watcher.stream, status);
      } else {
        pass();
      }
    }

    void forward() {
      WatchResponse part = unsent;
      if (part == null) {
        return;
      }
      List<Event> events = part.getEventsList().stream().filter(watcher.selection::passes).toList();
      if (!events.isEmpty() || (hasSent && !part.getFragment())) {
        byte[] filtered =
            part.toBuilder()
                .clearWatchId()
                .clearEvents()
                .addAllEvents(events)
                .build()
                .toByteArray();
        if (!watcher.stream.offerFragment(watcher, filtered)) {
          return;
        }
        hasSent = true;
      }
      unsent = null;
      idleTicks = 0;
      if (part.getFragment()) {
        source.readNext();
        return;
      }
      long revision = part.getEvents(part.getEventsCount() - 1).getKv().getModRevision();
      watcher.next = revision + 1;
      watcher.isActive |= hasSent;
      watcher.stream.reported = Math.max(watcher.stream.reported, hasSent ? revision : 0);
      pass();
    }

    void tick() {
      if (!hasSent && members.shouldLeave(source.member())) {
        pass();
        return;
      }
      if (++idleTicks <= IDLE_TICKS_MAX) {
        return;
      }
      if (!hasSent && unsent == null) {
        if (idleTicks > SPLIT_TICKS_MAX) {
          listener.onTooLarge(watcher, "the time that the proxy waits");
        }
      } else if (!hasSent) {
        pass();
      } else if (waiting.stream().anyMatch(other -> other.stream != watcher.stream)) {
        listener.onFailed(watcher.stream, STALLED);
      }
    }

    private void pass() {
      watcher.floor = Math.max(watcher.floor, watcher.next);
      remove(watcher);
      listener.onPassed(watcher);
    }
  }
}
