package io.cornerstone.testkit.simulation.internal.env;

import com.google.protobuf.ByteString;
import io.cornerstone.protocol.batch.Wakeups;
import io.cornerstone.protocol.wire.LeaseTimeToLiveResponse;
import io.cornerstone.protocol.wire.MemberPromoteResponse;
import io.cornerstone.server.auth.Identity;
import io.cornerstone.server.peer.ClusterIntroduction;
import io.cornerstone.server.peer.PeerHandler;
import io.cornerstone.server.peer.PeerHash;
import io.cornerstone.server.peer.PeerIdentity;
import io.cornerstone.server.peer.PeerNetwork;
import io.cornerstone.server.raft.Message;
import io.cornerstone.server.raft.SnapshotMeta;
import io.cornerstone.server.snapshot.ChunkStream;
import io.cornerstone.server.snapshot.IncomingSnapshot;
import io.cornerstone.server.snapshot.SnapshotSource;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages between members as events. Each pair of members has one ordered connection per
 * direction; a broken connection loses all messages in flight. In bad weather, messages are also
 * dropped, duplicated and reordered, more than a real connection would allow, because consensus
 * must tolerate it.
 */
public final class SimNetwork {
  private static final long DELAY_NANOS_MAX = 20_000_000;
  private static final long RARE_DELAY_NANOS_MAX = 500_000_000;
  private static final long CALL_NANOS_MAX = SimEvents.SECOND;

  /** Long enough for a leader change, after which the receiver must reject the snapshot. */
  private static final long TRANSFER_NANOS_MAX = 4 * SimEvents.SECOND;

  /** The longest deadline of a handshake, and the time that is left once the peer has called. */
  private static final long HANDSHAKE_NANOS_MAX = 8 * SimEvents.SECOND;

  private static final long HANDSHAKE_NANOS_AFTER_CALL = SimEvents.SECOND;

  /** One direction between two members. */
  private static final class Link {
    private long lastNanos;
    private long generation;
    private boolean isCut;
    private long hungUntilNanos = Long.MIN_VALUE;
  }

  private final SimEvents events;
  private final RandomGenerator random;
  private final Map<Long, End> running = new TreeMap<>();
  private final Map<String, Link> links = new TreeMap<>();
  private final LongUnaryOperator heldUntil;
  private BiConsumer<Long, Message> observer = (member, message) -> {};
  private boolean isBad;
  private boolean areTransfersQuick;

  /**
   * @param heldUntil returns the time until which messages to a paused member are held back
   */
  public SimNetwork(SimEvents events, RandomGenerator random, LongUnaryOperator heldUntil) {
    this.events = events;
    this.random = random;
    this.heldUntil = heldUntil;
  }

  /** Registers an observer for every message that a member sends, delivered or not. */
  public void observe(BiConsumer<Long, Message> observer) {
    this.observer = observer;
  }

  /** Turns random loss, duplication and reordering on or off. */
  public void setBad(boolean isBad) {
    this.isBad = isBad;
  }

  /** Ends each transfer of a snapshot with its last chunk. Otherwise it can take seconds more. */
  public void makeTransfersQuick() {
    areTransfersQuick = true;
  }

  /** Repairs all connections. */
  public void mend() {
    isBad = false;
    links.values().forEach(link -> link.isCut = false);
  }

  public PeerNetwork of(PeerIdentity member) {
    return new End(member);
  }

  /** Asks a member for the cluster's members, like a process that is about to join. */
  public CompletableFuture<ClusterIntroduction> introduce(long at) {
    final End asked = running.get(at);
    return asked == null
        ? CompletableFuture.failedFuture(new IOException("member " + at + " is down"))
        : asked.started().introduce();
  }

  /** Cuts or restores one direction. */
  public void setCut(long from, long to, boolean isCut) {
    final Link link = link(from, to);
    link.isCut = isCut;
    link.generation++;
  }

  /** Breaks a connection, which is re-established at once. */
  public void reset(long from, long to) {
    link(from, to).generation++;
  }

  /**
   * Breaks a connection. The next one is accepted and never served, so that {@link #mend} does not
   * repair it. The caller gives it up at its deadline, or soon after the peer has restarted.
   */
  public void hang(long from, long to) {
    final Link link = link(from, to);
    link.generation++;
    link.hungUntilNanos = events.now() + random.nextLong(HANDSHAKE_NANOS_MAX);
  }

  private boolean isUp(Link link) {
    return !link.isCut && link.hungUntilNanos <= events.now();
  }

  private Link link(long from, long to) {
    return links.computeIfAbsent(from + ">" + to, key -> new Link());
  }

  /**
   * Delivers a batch of messages. In bad weather it can be lost, duplicated or reordered. Forwarded
   * proposals are never duplicated: they would take effect twice, and real connections do not
   * resend.
   */
  private void deliverMessages(long from, long to, List<Message> messages, Runnable lost) {
    if (isBad && random.nextInt(10) == 0) {
      lost.run();
      return;
    }
    final List<Message> repeatable =
        messages.stream()
            .filter(message -> !(message instanceof Message.ForwardedProposals))
            .toList();
    if (isBad && random.nextInt(10) == 0) {
      final long atNanos = events.now() + random.nextLong(DELAY_NANOS_MAX * 5);
      arrive(link(from, to), from, to, atNanos, () -> receive(from, to, repeatable), () -> {});
    }
    deliver(from, to, () -> receive(from, to, messages), lost);
  }

  private void receive(long from, long to, List<Message> messages) {
    final PeerHandler handler = Objects.requireNonNull(running.get(to)).started();
    Wakeups.batch(() -> handler.received(from, messages)); // As one read from a socket.
  }

  /** Delivers after a delay if the connection is still up; otherwise runs {@code lost}. */
  private void deliver(long from, long to, Runnable action, Runnable lost) {
    final Link link = link(from, to);
    final boolean isSlow = random.nextInt(200) == 0 && events.hasRareDelays();
    final long max = isSlow ? RARE_DELAY_NANOS_MAX : DELAY_NANOS_MAX;
    link.lastNanos = Math.max(link.lastNanos, events.now() + random.nextLong(100_000, max));
    arrive(link, from, to, link.lastNanos, action, lost);
  }

  private void arrive(Link link, long from, long to, long atNanos, Runnable action, Runnable lost) {
    final long generation = link.generation;
    final End target = running.get(to);
    events.at(
        atNanos,
        () -> {
          final boolean stands =
              isUp(link) && link.generation == generation && running.get(to) == target;
          final long held = heldUntil.applyAsLong(to);
          if (target == null || !stands) {
            lost.run();
          } else if (held > events.now()) {
            arrive(link, from, to, held, action, lost);
          } else if (target.removed.contains(from)) {
            refuse(to, from);
            lost.run();
          } else {
            action.run();
          }
        });
  }

  /** Tells a removed member about its removal when it connects, unless the response is lost. */
  private void refuse(long from, long to) {
    final End caller = running.get(to);
    final Link back = link(from, to);
    final long generation = back.generation;
    events.after(
        random.nextLong(100_000, DELAY_NANOS_MAX),
        () -> {
          if (caller != null
              && running.get(to) == caller
              && !back.isCut
              && back.generation == generation) {
            caller.started().removed();
          }
        });
  }

  /** One member's access to the network. */
  private final class End implements PeerNetwork {
    private final long self;
    private Set<Long> others;
    private Set<Long> removed = Set.of();
    private @Nullable PeerHandler handler;

    End(PeerIdentity identity) {
      this.self = identity.memberId();
      this.others = new TreeSet<>(identity.peerUrls().keySet());
    }

    @Override
    public void start(PeerHandler handler) {
      this.handler = handler;
      running.put(self, this);
      for (long other : others) {
        link(self, other).hungUntilNanos = Long.MIN_VALUE;
        final Link back = link(other, self);
        back.hungUntilNanos =
            Math.min(back.hungUntilNanos, events.now() + HANDSHAKE_NANOS_AFTER_CALL);
      }
      callOthers();
    }

    @Override
    public void update(List<String> own, SortedMap<Long, List<URI>> others, Set<Long> gone) {
      this.others = new TreeSet<>(others.keySet());
      this.removed = Set.copyOf(gone);
    }

    /**
     * Connects periodically even without messages, so that a removed member learns of its removal.
     */
    private void callOthers() {
      if (running.get(self) == this) {
        others.forEach(other -> deliver(self, other, () -> {}, () -> {}));
        events.after(random.nextLong(CALL_NANOS_MAX), this::callOthers);
      }
    }

    private PeerHandler started() {
      return Objects.requireNonNull(handler, "not started");
    }

    private PeerHandler handler(long member) {
      return Objects.requireNonNull(running.get(member), () -> "member " + member + " is down")
          .started();
    }

    @Override
    public void send(long to, List<Message> messages) {
      messages.forEach(message -> observer.accept(self, message));
      deliverMessages(
          self,
          to,
          messages,
          () -> {
            if (running.get(self) == this) {
              started().unreachable(to);
            }
          });
    }

    @Override
    public CompletableFuture<Void> sendSnapshot(long to, long term, SnapshotSource snapshot) {
      final CompletableFuture<Void> result = new CompletableFuture<>();
      final List<ByteString> chunks = new ArrayList<>();
      final SnapshotMeta meta = snapshot.meta();
      try (snapshot;
          ChunkStream stream = new ChunkStream(chunks::add)) {
        snapshot.writeTo(stream);
        final ByteString digest = stream.digest();
        deliver(
            self,
            to,
            () -> {
              loseWith(Objects.requireNonNull(running.get(to)), to, result);
              transfer(to, handler(to).snapshot(self, term, meta), chunks.iterator(), digest)
                  .whenComplete((done, failure) -> answer(result, done, failure));
            },
            () -> lose(result));
      } catch (IOException e) {
        result.completeExceptionally(e);
      }
      return result;
    }

    /** Fails the transfer if the receiving process ends before it has answered. */
    private void loseWith(End target, long to, CompletableFuture<Void> result) {
      events.after(
          CALL_NANOS_MAX,
          () -> {
            if (running.get(to) != target) {
              lose(result);
            } else if (!result.isDone()) {
              loseWith(target, to, result);
            }
          });
    }

    private CompletableFuture<Void> transfer(
        long to, IncomingSnapshot incoming, Iterator<ByteString> chunks, ByteString digest) {
      final CompletableFuture<Void> result = new CompletableFuture<>();
      if (!chunks.hasNext()) {
        events.after(
            areTransfersQuick || random.nextBoolean() ? 0 : random.nextLong(TRANSFER_NANOS_MAX),
            () ->
                incoming
                    .finish(digest)
                    .whenComplete((done, failure) -> answer(result, done, failure)));
        return result;
      }
      incoming
          .chunk(chunks.next())
          .whenComplete((stored, refusal) -> {
            if (refusal != null) {
              result.completeExceptionally(refusal);
              return;
            }
            deliver(
                self,
                to,
                () ->
                    transfer(to, incoming, chunks, digest)
                        .whenComplete((done, failure) -> answer(result, done, failure)),
                () -> {
                  incoming.abort();
                  lose(result);
                });
          });
      return result;
    }

    @Override
    public CompletableFuture<Long> renewLease(long leader, long leaseId, Duration timeout) {
      return ask(leader, () -> handler(leader).renewLease(leaseId));
    }

    @Override
    public CompletableFuture<LeaseTimeToLiveResponse> timeToLive(
        long leader, long leaseId, boolean keys, Duration timeout) {
      return ask(leader, () -> handler(leader).timeToLive(leaseId, keys));
    }

    @Override
    public CompletableFuture<MemberPromoteResponse> promote(
        long leader, long memberId, Identity caller, Duration timeout) {
      return ask(leader, () -> handler(leader).promote(memberId, caller));
    }

    @Override
    public CompletableFuture<PeerHash> hash(long member, long revision, Duration timeout) {
      return ask(member, () -> handler(member).hash(revision));
    }

    @Override
    public CompletableFuture<ClusterIntroduction> introduce(long member, Duration timeout) {
      return ask(member, () -> handler(member).introduce());
    }

    @Override
    public CompletableFuture<Integer> version(long member, int mark, Duration timeout) {
      return ask(member, () -> handler(member).version(mark));
    }

    @Override
    public CompletableFuture<Duration> pace(long member, Duration timeout) {
      return ask(member, () -> CompletableFuture.completedFuture(handler(member).pace()));
    }

    private <T> CompletableFuture<T> ask(long leader, Supplier<CompletableFuture<T>> question) {
      final CompletableFuture<T> result = new CompletableFuture<>();
      deliver(
          self,
          leader,
          () ->
              question
                  .get()
                  .whenComplete((value, failure) ->
                      deliver(
                          leader, self, () -> answer(result, value, failure), () -> lose(result))),
          () -> lose(result));
      return result;
    }

    @Override
    public boolean isConnected(long member) {
      final End other = running.get(member);
      return other != null && !other.removed.contains(self) && isUp(link(self, member));
    }

    @Override
    public void close() {
      running.remove(self, this);
    }

    private <T> void answer(
        CompletableFuture<T> result, @Nullable T value, @Nullable Throwable failure) {
      if (failure == null) {
        result.complete(value);
      } else {
        result.completeExceptionally(failure);
      }
    }

    private void lose(CompletableFuture<?> result) {
      result.completeExceptionally(new IOException("connection lost"));
    }
  }
}
