package io.cornerstone.recipes.internal.contention;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.ephemeral.Contenders;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.WaitNote;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Slot;
import io.cornerstone.recipes.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out when a request for several names must <i>give way</i>, which means that it deletes its
 * keys and queues again. Runs on the steps of its {@link Contender}.
 *
 * <p>Suppose that a thread holds the lock a. A request for a and b then waits for a, and already
 * heads the queue of b. If the thread now asks for b, it waits behind the request, and neither can
 * go on.
 *
 * <p>So while a request heads only some of its queues, it polls who waits behind it there. If it
 * blocks a waiter, it gives way in two cases:
 *
 * <ul>
 *   <li>The {@link WaitNote}s show a cycle. A note names the locks that a waiter holds. In the
 *       example, the thread's note leads from b to a, which the request waits for.
 *   <li>The holders that it waits for have not changed for {@link #STALL_NANOS_FIRST}. This
 *       <i>stall</i> ends the cycles through waiters that write no note.
 * </ul>
 *
 * <p>It polls, because one read covers all names, whereas each name would need a watcher of its
 * own.
 */
final class DeadlockCheck implements Registration {
  /**
   * The first pause between two polls, which then doubles. It is short, so that a deadlock at the
   * start of a wait ends within milliseconds.
   */
  private static final long PAUSE_NANOS_FIRST = Duration.ofMillis(4).toNanos();

  /**
   * The longest pause. It trades the reads during a long wait against the time until a late
   * deadlock is found.
   */
  private static final long PAUSE_NANOS_MAX = Duration.ofSeconds(1).toNanos();

  /**
   * Bounds the keys that a poll reads from each queue. If a queue that the request heads has more,
   * the request assumes that it blocks one of their owners.
   */
  private static final int WAITERS_READ_MAX = 16;

  /**
   * The time after which unchanged holders count as a stall. It allows for a hold of two seconds
   * and its hand-over. A long hold looks like a stall too, so the time doubles whenever the request
   * has given way for it: 2.1 s, 4.2 s, 8.4 s. The request thus keeps its place in the end.
   */
  private static final long STALL_NANOS_FIRST = Duration.ofMillis(2_100).toNanos();

  private final Session session;
  private final SerialExecutor steps;
  private final List<QueuePosition> positions;
  private final long createRevision;
  private final AtomicInteger stalls; // How often the request has given way in a stall.
  private final Runnable giveWay;
  private final Slot timer = new Slot();
  private final Slot ownNote = new Slot();

  private State state = State.NEW;
  private long pauseNanos = PAUSE_NANOS_FIRST;
  private boolean blocksRequest; // Another request for several names may wait behind this one.

  /** The names that the note of this request lists as held. */
  private List<String> notedNames = List.of();

  private List<KeyValue> lastHolders = List.of();

  /** The time at which {@link #lastHolders} were first seen. */
  private long stalledAtNanos;

  private enum State {
    NEW,
    POLLING,
    CLOSED
  }

  DeadlockCheck(
      Session session,
      SerialExecutor steps,
      List<QueuePosition> positions,
      long createRevision,
      AtomicInteger stalls,
      Runnable giveWay) {
    this.session = session;
    this.steps = steps;
    this.positions = positions;
    this.createRevision = createRevision;
    this.stalls = stalls;
    this.giveWay = giveWay;
  }

  /** Reports that the request heads one of its queues. */
  void start() {
    if (state == State.NEW) {
      state = State.POLLING;
      pause(PAUSE_NANOS_MAX);
    }
  }

  @Override
  public void close() {
    state = State.CLOSED;
    timer.close();
    ownNote.close();
  }

  private void pause(long nanosMax) {
    timer.put(steps.schedule(Duration.ofNanos(Math.min(pauseNanos, nanosMax)), this::readWaiters));
    pauseNanos = Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
  }

  private void readWaiters() {
    GetOptions newer =
        GetOptions.DEFAULT
            .withCreateRevision(createRevision + 1, Long.MAX_VALUE)
            .withSort(GetOptions.SortTarget.CREATE_REVISION, GetOptions.SortOrder.ASCENDING)
            .withLimit(WAITERS_READ_MAX);
    List<Op> reads =
        positions.stream().<Op>map(position -> Op.get(position.queue().rivals(), newer)).toList();
    whenRead(session.client().txn().then(reads).commit(), this::onWaiters);
  }

  /**
   * Reads the holders and the notes if this request may block a waiter, and otherwise polls again.
   */
  private void onWaiters(TxnResult read) {
    List<KeyValue> waiters = new ArrayList<>();
    List<GetResult> blockedQueues = new ArrayList<>();
    boolean hasUnread = false;
    for (int i = 0; i < positions.size(); i++) {
      if (positions.get(i).hasRoom()) {
        read.get(i).kvs().stream().filter(positions.get(i).queue()::isRival).forEach(waiters::add);
        hasUnread |= read.get(i).more();
      } else {
        blockedQueues.add(read.get(i));
      }
    }
    // A request that waits for the same holders gains nothing if this one gives way.
    waiters.removeIf(waiter -> blockedQueues.stream().allMatch(queue -> hasKeyOf(waiter, queue)));
    if (waiters.isEmpty() && !hasUnread) {
      pause(PAUSE_NANOS_MAX);
    } else {
      blocksRequest = hasUnread || waiters.stream().anyMatch(ContenderNames::isOneOfSeveral);
      var noted = WaitNotes.read(session, names(queue -> true));
      whenRead(readHeads(), heads -> whenRead(noted, notes -> decide(heads, notes)));
    }
  }

  /**
   * Whether a queue has a key of a request. All keys of a request have the same create revision.
   */
  private static boolean hasKeyOf(KeyValue request, GetResult queue) {
    return queue.kvs().stream().anyMatch(kv -> kv.createRevision() == request.createRevision());
  }

  /** Reads the oldest key of each queue in which this request still waits. */
  private CompletableFuture<List<KeyValue>> readHeads() {
    CompletableFuture<Stream<KeyValue>> heads = ParkingFuture.completedFuture(Stream.empty());
    for (String name : names(queue -> !queue.hasRoom())) {
      var head = Contenders.oldest(session.client(), Bytes.of(name + "/"));
      heads = heads.thenCombine(head, (all, one) -> Stream.concat(all, one.stream()));
    }
    return heads.thenApply(all -> all.filter(kv -> kv.createRevision() < createRevision).toList());
  }

  private List<String> names(Predicate<QueuePosition> filter) {
    return positions.stream()
        .filter(filter)
        .map(position -> position.queue().subject().orElseThrow().name())
        .toList();
  }

  /** Gives way if the notes show a cycle, and otherwise checks for a stall. */
  private void decide(List<KeyValue> heads, Map<String, List<WaitNote>> notes) {
    List<String> headed = names(QueuePosition::hasRoom);
    Set<String> stuck = new HashSet<>();
    headed.forEach(name -> addStuck(name, notes, stuck));
    if (!Collections.disjoint(stuck, names(queue -> !queue.hasRoom()))) {
      giveWay.run();
      return;
    }
    // A cycle can lead on through this request, and its note lets another request see that.
    boolean blocksNested = stuck.size() > headed.size();
    // Without the note, a request behind this one would take it for a holder that stands still.
    boolean blocksRequestLong = blocksRequest && pauseNanos == PAUSE_NANOS_MAX;
    if ((blocksNested || blocksRequestLong) && !headed.equals(notedNames)) {
      notedNames = headed;
      ownNote.put(
          WaitNotes.write(session, names(queue -> true), new WaitNote(headed, createRevision)));
    }
    var waiting = notes.values().stream().flatMap(List::stream).map(WaitNote::request).toList();
    onHolders(heads.stream().filter(head -> !waiting.contains(head.createRevision())).toList());
  }

  /**
   * Adds a lock that cannot be had before this request has ended. The locks that its waiters hold
   * are then stuck too, since they are not released before those waiters have got it.
   */
  private static void addStuck(String name, Map<String, List<WaitNote>> notes, Set<String> stuck) {
    if (stuck.add(name)) {
      for (WaitNote note : notes.getOrDefault(name, List.of())) {
        note.held().forEach(held -> addStuck(held, notes, stuck));
      }
    }
  }

  /**
   * Gives way if the holders have been the same for too long. The list is empty if the request
   * waits only for other requests, which check their own holders.
   */
  private void onHolders(List<KeyValue> holders) {
    long now = Environment.of(session.client()).nanos();
    if (holders.isEmpty() || !holders.equals(lastHolders)) {
      lastHolders = holders;
      stalledAtNanos = now;
    }
    long nanosLeft = stalledAtNanos + (STALL_NANOS_FIRST << stalls.get()) - now;
    if (nanosLeft > 0) {
      pause(nanosLeft);
    } else {
      stalls.incrementAndGet();
      giveWay.run();
    }
  }

  /** A failed read is repeated. The positions report an outage or a refusal. */
  private <T> void whenRead(CompletableFuture<T> read, Consumer<T> next) {
    steps.whenDone(
        read,
        result -> {
          if (state == State.POLLING) {
            next.accept(result);
          }
        },
        failure -> pause(PAUSE_NANOS_MAX));
  }
}
