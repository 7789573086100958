package io.cornerstone.server.peer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.cornerstone.internal.net.Endpoints;
import io.cornerstone.server.env.ServerLog;
import io.grpc.Channel;
import io.grpc.Metadata;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The peers that a member communicates with: all other members according to its applied state, and
 * unknown members.
 *
 * <p>An unknown member belongs to the same cluster, but this member has not applied its addition
 * yet. It announces its URLs when it calls. It must get answers, because it may hold the entries
 * that this member lacks or need this member's vote. Thread-safe.
 */
final class PeerTable {
  private static final ServerLog log = ServerLog.of(PeerTable.class);
  private static final int STRANGERS_MAX = 16;

  /** Relation of a caller to this member. */
  enum Standing {
    MEMBER,
    STRANGER,
    /** A former member. Removal is permanent. */
    REMOVED
  }

  /** A peer. Messages use the link; all other calls use the channel. */
  private record Peer(List<URI> urls, boolean isStranger, PeerChannel channel, PeerLink link) {}

  /** Creates peers once the network has started. */
  private record Links(
      PeerChannel.Surroundings surroundings, PeerHandler handler, LongFunction<Metadata> headers) {
    Peer to(long member, List<URI> urls, boolean isStranger) {
      final PeerChannel channel = new PeerChannel(surroundings, urls, () -> headers.apply(member));
      final PeerLink link = new PeerLink(member, channel, surroundings, handler);
      surroundings.meter().known(member, true);
      return new Peer(urls, isStranger, channel, link);
    }
  }

  private final Object lock = new Object();

  @GuardedBy("lock")
  private @Nullable Links links; // null before the start.

  @GuardedBy("lock")
  private boolean isClosed;

  @GuardedBy("lock")
  private SortedMap<Long, List<URI>> members;

  /**
   * The URLs at which members were found instead of their listed ones. They stay until the list has
   * them, since a replay of the log first brings the old ones again.
   */
  @GuardedBy("lock")
  private final Map<Long, List<URI>> moved = new TreeMap<>();

  private volatile List<String> ownUrls;
  private volatile Set<Long> removed = Set.of();
  private volatile NavigableMap<Long, Peer> peers = Collections.emptyNavigableMap();

  PeerTable(List<String> ownUrls, SortedMap<Long, List<URI>> members) {
    this.ownUrls = List.copyOf(ownUrls);
    this.members = new TreeMap<>(members);
  }

  /**
   * Starts connecting.
   *
   * @param headers returns the headers for calls to a member
   */
  void start(
      PeerChannel.Surroundings surroundings, PeerHandler handler, LongFunction<Metadata> headers) {
    synchronized (lock) {
      links = new Links(surroundings, handler, headers);
    }
    reconcile();
  }

  /** Replaces the member list. */
  void update(List<String> own, SortedMap<Long, List<URI>> others, Set<Long> removedIds) {
    synchronized (lock) {
      members = new TreeMap<>(others);
      moved.entrySet().removeIf(one -> one.getValue().equals(others.get(one.getKey())));
      members.replaceAll((member, urls) -> joined(moved.getOrDefault(member, List.of()), urls));
    }
    removed = Set.copyOf(removedIds);
    if (!own.isEmpty()) {
      ownUrls = List.copyOf(own);
    }
    reconcile();
  }

  /** Also calls a member at the URLs that it has announced. */
  void follow(long member, List<URI> announced) {
    synchronized (lock) {
      final List<URI> known = members.get(member);
      if (known == null || known.containsAll(announced)) {
        return;
      }
      moved.put(member, announced);
      members.put(member, joined(announced, known));
    }
    reconcile();
  }

  private static List<URI> joined(List<URI> first, List<URI> second) {
    return first.isEmpty()
        ? second
        : Stream.concat(first.stream(), second.stream()).distinct().toList();
  }

  /** Returns the URLs that this member announces to others. */
  List<String> ownUrls() {
    return ownUrls;
  }

  Standing standing(long member) {
    if (removed.contains(member)) {
      return Standing.REMOVED;
    }
    synchronized (lock) {
      return members.containsKey(member) ? Standing.MEMBER : Standing.STRANGER;
    }
  }

  /**
   * Adds an unknown member with the URLs that it announced. Returns false if there are too many, or
   * if the member was removed in the meantime.
   */
  boolean meet(long stranger, List<URI> urls) {
    Peer next = null;
    Peer before = null;
    synchronized (lock) {
      if (links == null || isClosed || urls.isEmpty() || removed.contains(stranger)) {
        return false;
      }
      before = peers.get(stranger);
      if (before != null && before.urls().equals(urls)) {
        return true;
      }
      final long known = peers.values().stream().filter(Peer::isStranger).count();
      if (before == null && known >= STRANGERS_MAX) {
        return false;
      }
      next = links.to(stranger, urls, true);
      final NavigableMap<Long, Peer> all = new TreeMap<>(peers);
      all.put(stranger, next);
      peers = all;
    }
    log.info(
        "unknown peer announced itself: peer={} urls={}",
        Long.toHexString(stranger),
        urls.stream().map(url -> Endpoints.withoutLogin(url.toString())).toList());
    if (before != null) {
      before.link().close();
    }
    next.link().start();
    return true;
  }

  @Nullable PeerLink link(long member) {
    final Peer peer = peers.get(member);
    return peer == null ? null : peer.link();
  }

  @Nullable Channel channel(long member) {
    final Peer peer = peers.get(member);
    return peer == null ? null : peer.channel().current();
  }

  /** Returns the channels of all peers with an open message stream. */
  SortedMap<Long, Channel> connected() {
    final SortedMap<Long, Channel> channels = new TreeMap<>();
    peers.forEach((member, peer) -> {
      if (peer.link().isOpen()) {
        channels.put(member, peer.channel().current());
      }
    });
    return channels;
  }

  void close() {
    final List<Peer> all;
    synchronized (lock) {
      isClosed = true;
      all = List.copyOf(peers.values());
    }
    all.forEach(peer -> peer.link().close());
  }

  /** Opens links to new members and closes links to removed members or outdated URLs. */
  private void reconcile() {
    final List<PeerLink> opened = new ArrayList<>();
    final List<Runnable> endings = new ArrayList<>();
    synchronized (lock) {
      final Links maker = links;
      if (maker == null || isClosed) {
        return;
      }
      final NavigableMap<Long, Peer> next = new TreeMap<>();
      for (Map.Entry<Long, Peer> entry : peers.entrySet()) {
        if (mayStay(entry.getKey(), entry.getValue())) {
          next.put(entry.getKey(), entry.getValue());
        } else {
          final PeerLink link = entry.getValue().link();
          maker.surroundings().meter().known(entry.getKey(), false);
          endings.add(removed.contains(entry.getKey()) ? link::finish : link::close);
        }
      }
      members.forEach((member, urls) -> {
        final Peer before = next.get(member);
        if (before != null) { // Clears the stranger flag if it was set.
          next.put(member, new Peer(urls, false, before.channel(), before.link()));
        } else if (!urls.isEmpty()) {
          final Peer peer = maker.to(member, urls, false);
          next.put(member, peer);
          opened.add(peer.link());
        }
      });
      peers = next;
    }
    endings.forEach(Runnable::run);
    opened.forEach(PeerLink::start);
  }

  @GuardedBy("lock")
  private boolean mayStay(long member, Peer peer) {
    final List<URI> wanted = members.get(member);
    return wanted == null
        ? peer.isStranger() && !removed.contains(member)
        : wanted.equals(peer.urls());
  }
}
