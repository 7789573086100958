package io.cornerstone.recipes.queue.internal.take;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.EtcdException;
import io.cornerstone.client.kv.GetResult;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Log;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.layout.DeliveryCount;
import io.cornerstone.recipes.internal.layout.ItemIds;
import io.cornerstone.recipes.internal.layout.QueueKeys;
import io.cornerstone.recipes.internal.plumbing.Outcome;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.work.WorkerTakes;
import io.cornerstone.recipes.queue.internal.QueueAccess;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.RequestLimit;
import io.cornerstone.recipes.queue.internal.delivery.LocalRuns;
import io.cornerstone.recipes.queue.internal.delivery.TakenItem;
import io.cornerstone.recipes.queue.internal.line.FleetSize;
import io.cornerstone.recipes.queue.internal.scan.Cursor;
import io.cornerstone.recipes.queue.internal.scan.DelayedFront;
import io.cornerstone.recipes.queue.internal.scan.ItemStateChange;
import io.cornerstone.recipes.queue.internal.scan.ScanStart;
import io.cornerstone.recipes.queue.internal.scan.SkippedRangeCheck;
import io.cornerstone.recipes.queue.internal.take.ClaimChain.Won;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionKeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the first free items of a queue. An attempt reads the front of the queue, makes due items
 * ready and buries exhausted ones, and then claims the items that are free. {@link ClaimRule}
 * decides what follows a read; this class sends the requests. Belongs to the executor of {@link
 * Takers}, which runs one attempt at a time.
 *
 * <p>A claim counts the delivery in the key {@code ready} and creates a key for the delivery,
 * provided that {@code ready} has not changed since it was read. So only one of several concurrent
 * claims gets an item. Each claim also writes the key of this consumer, which is its <i>fence</i>,
 * and has no effect if that key has changed. So a repeated or delayed claim does not take the next
 * item of its chain.
 */
final class Claims<T> {
  /**
   * The longest pause after lost claims, as a multiple of the time of one attempt. A longer pause
   * would let more rivals finish first, and could leave items waiting.
   */
  private static final int PAUSE_ATTEMPTS_MAX = 3;

  /** Bounds that pause, so that an attempt that was slow does not delay the next one as much. */
  private static final long PAUSE_NANOS_MAX = Duration.ofMillis(20).toNanos();

  private static final Log LOG = QueueAccess.queueLog();

  private final QueueSpec<T> spec;
  private final QueueKeys layout;
  private final SerialExecutor owner;
  private final FleetSize fleet;
  private final ScanStart floor;
  private final SkippedRangeCheck sweeps;
  private final DelayedFront delayed;
  private final Suspects suspects;
  private final LocalRuns runs;
  private final Runnable wakeUp;
  private final RequestLimit moveLimit;
  private final ClaimSize size;
  private final ReadAhead ahead;

  private Cursor cursor;
  private boolean hasWarned;
  private @Nullable Fence fence;

  /** How many claims in a row were lost although no longer chain fits into a transaction. */
  private int defeats;

  /** The key of this consumer, and the revision of its last write. */
  private record Fence(ContenderKey place, long modRevision) {}

  /**
   * @param onMissed runs in a step if an attempt that found no item may have overlooked one
   */
  Claims(
      SessionKeeper sessions,
      QueueSpec<T> spec,
      SerialExecutor owner,
      FleetSize fleet,
      Runnable onMissed) {
    Client client = sessions.client();
    this.spec = spec;
    this.layout = spec.layout();
    this.owner = owner;
    this.fleet = fleet;
    this.floor = new ScanStart(layout);
    this.sweeps = new SkippedRangeCheck(client, layout, owner, fleet::isLarge, onMissed);
    this.suspects = Suspects.of(sessions);
    this.runs = LocalRuns.of(sessions);
    this.wakeUp = () -> owner.execute(onMissed);
    this.delayed = new DelayedFront(client, layout, fleet::isLarge, wakeUp);
    this.moveLimit = new RequestLimit(layout.subject().name());
    this.size = new ClaimSize(spec);
    this.ahead = ReadAhead.of(layout);
    this.cursor = Cursor.start(floor.key());
  }

  /** Takes items, and reports the result in a later step. */
  void take(Session session, Demand demand, Consumer<ClaimResult<T>> onResult) {
    Attempt attempt = new Attempt(session, demand, onResult);
    List<KeyValue> known = ahead.take(attempt.startNanos);
    if (known.size() < attempt.count) {
      attempt.read(List.of());
    } else {
      attempt.withFence(own -> attempt.reserve(own, known));
    }
  }

  /** Ends the watchers, and deletes the key of this consumer. No attempt may be under way. */
  CompletableFuture<Void> close() {
    sweeps.close();
    delayed.close();
    return removeFence();
  }

  /** Deletes the key of this consumer. No attempt may be under way. */
  private CompletableFuture<Void> removeFence() {
    Fence last = fence;
    fence = null;
    return last == null ? ParkingFuture.completedFuture(null) : last.place().abandon();
  }

  /** One attempt to take items, from its first request until it reports a result. */
  private final class Attempt {
    private final Session session;
    private final Client client;
    private final int count;
    private final Consumer<ClaimResult<T>> onResult;
    private final Demand demand;
    private final @Nullable WorkerTakes worker;
    private final Suspects.Seats seats = suspects.new Seats();
    private final long startNanos;
    private final ClaimRule rule;
    private boolean mustSweep;
    private boolean leavesBacklog;

    /** All candidates of the claim, also those that do not fit into its chain. */
    private List<KeyValue> offered = List.of();

    Attempt(Session session, Demand demand, Consumer<ClaimResult<T>> onResult) {
      this.demand = demand;
      this.worker = demand.worker();
      this.session = session;
      this.client = session.client();
      this.count = size.count(demand.count());
      this.rule = new ClaimRule(demand, count);
      this.startNanos = Environment.of(client).nanos();
      this.onResult = onResult;
    }

    private boolean isOver(Throwable failure) {
      return session.state().isFinal();
    }

    private void fail(Throwable failure) {
      seats.close();
      onResult.accept(new ClaimResult.Failed<>(failure));
    }

    private boolean mustWait(KeyValue entry) {
      return worker != null
          && (runs.mustWait(layout, ItemIds.idOf(entry.key()), session, wakeUp)
              || suspects.mustWait(entry, worker, wakeUp));
    }

    /** A step that throws must end the attempt, or the callers would wait for ever. */
    private <R> void await(
        CompletableFuture<R> request, Consumer<R> onAnswer, Consumer<Throwable> onFailure) {
      owner.whenDone(
          request,
          answer -> {
            try {
              onAnswer.accept(answer);
            } catch (RuntimeException e) {
              onFailure.accept(e);
            }
          },
          onFailure);
    }

    /** Makes the moves that nobody else has made, and reads the queue after them. */
    void read(List<ItemStateChange> moves) {
      ahead.reading(startNanos);
      // Beside its own items, the consumer reads its reserve and the items that it leaves to
      // others.
      int wanted = count + size.spare() + demand.yieldsTo() + ahead.size();
      long now = spec.clock().millis();
      List<Op> writes =
          Stream.concat(moves.stream().map(ItemStateChange::op), floor.writes(moves).stream())
              .toList();
      DelayedFront.Read later = cursor.skipsLater() ? null : delayed.read(now);
      Bytes sweepUntil = floor.isWrong() ? layout.allReady().key() : floor.key();
      FrontRead read =
          new FrontRead(
              layout, writes, later, cursor, wanted, sweeps.reads(sweepUntil, now, mustSweep));
      Txn txn = client.txn().then(read.ops());
      await(
          Retry.untilAnswered(client, txn::commit, this::isOver),
          result -> {
            FrontRead.Answer answer = read.answer(result);
            if (later != null) {
              delayed.update(later, answer.later().orElseThrow(), result.revision());
            }
            if (floor.update(
                answer.floor(), sweeps.hasFound(answer.sweeps(), result.revision(), now))) {
              List<KeyValue> due = answer.later().map(GetResult::kvs).orElse(List.of());
              onRead(new Backlog(spec, cursor, answer.front(), due, this::mustWait));
            } else {
              cursor = Cursor.start(floor.key());
              read(List.of());
            }
          },
          failure -> notRead(moves, failure));
    }

    private void notRead(List<ItemStateChange> moves, Throwable failure) {
      if (moveLimit.lowerAfter(failure, moves.size())) {
        read(moveLimit.cut(moves));
      } else {
        fail(failure);
      }
    }

    private void warnOfForeignKey(Bytes key) {
      hasWarned = true;
      LOG.warn(
          "{} is no item of the queue {}, but lies among its items and slows its consumers down; give it a name that is not below that of the queue",
          key.utf8(),
          layout.subject().name());
    }

    private void onRead(Backlog backlog) {
      if (!hasWarned) {
        backlog.foreignKey().ifPresent(this::warnOfForeignKey);
      }
      cursor = backlog.next(count).above(floor.key());
      ClaimRule.Next next =
          rule.after(backlog, delayed.items(), sweeps.nextMillis(), spec.clock().millis());
      switch (next) {
        case ClaimRule.Read(var moves) -> read(moveLimit.cut(moves));
        case ClaimRule.Sweep() -> {
          mustSweep = true;
          read(List.of());
        }
        case ClaimRule.Claim claim -> {
          leavesBacklog = claim.leavesBacklog();
          withFence(own -> reserve(own, claim.candidates()));
        }
        case ClaimRule.Wait(var read) -> onResult.accept(new ClaimResult.Empty<>(read));
      }
    }

    /** Continues with the key of this consumer, and creates it first if this session has none. */
    private void withFence(Consumer<Fence> next) {
      if (fence != null && fence.place().session() == session) {
        next.accept(fence);
        return;
      }
      ContenderKey place = new ContenderKey(session, layout.consumers(), layout.subject());
      await(
          place.enter(List.of(FleetSize.count(layout)), this::isOver),
          entered -> {
            fleet.registered(entered);
            fence = new Fence(place, ContenderKey.createRevision(entered));
            next.accept(fence);
          },
          failure -> owner.whenDone(place.abandon(), done -> fail(failure), this::fail));
    }

    /**
     * Claims the candidates that {@link Suspects} admits. Another queue of this process may have
     * taken the seats for suspected items since the read.
     */
    private void reserve(Fence own, List<KeyValue> candidates) {
      List<KeyValue> admitted = worker == null ? candidates : seats.reserve(candidates, worker);
      if (admitted.isEmpty()) {
        read(List.of());
      } else {
        offered = admitted;
        claim(own, size.cut(admitted));
      }
    }

    private void claim(Fence own, List<KeyValue> candidates) {
      List<ContenderKey> places =
          Stream.generate(() -> new ContenderKey(session, layout.taken(), Bytes.EMPTY))
              .limit(Math.min(count, candidates.size()))
              .toList();
      List<Bytes> slots = places.stream().map(ContenderKey::key).toList();
      PutOptions attached = PutOptions.DEFAULT.withLease(session.leaseId());
      int links = ahead.links(candidates, count + size.spare());
      List<KeyValue> fitting =
          candidates.stream()
              .limit(Math.min(links, ClaimChain.candidatesMax(slots.size())))
              .toList();
      ClaimChain chain = new ClaimChain(layout, fitting, slots, attached);
      Bytes key = own.place().key();
      Txn txn =
          client
              .txn()
              .when(Compare.modRevision(key, Relation.EQUAL, own.modRevision()))
              .then(Op.put(key, Bytes.EMPTY, attached), chain.op())
              .then(floor.raise())
              .otherwise(Op.get(key))
              .otherwise(slots.stream().map(Op::get).toList());
      await(
          Retry.outcome(client, txn::commit, this::isOver),
          outcome -> {
            size.noteDoubt(outcome.doubt());
            outcome.accept(
                answer -> {
                  if (answer.succeeded()) {
                    claimed(own, chain, places, answer);
                  } else {
                    recover(own, chain, places, answer, outcome.doubt());
                  }
                },
                failure -> notClaimed(chain, places, failure, outcome));
          },
          failure -> revoke(places, failure));
    }

    private void claimed(Fence own, ClaimChain chain, List<ContenderKey> places, TxnResult answer) {
      fence = new Fence(own.place(), answer.revision());
      List<Won> won = chain.won(answer.nested(1), answer.revision());
      spec.recent().note(answer.revision());
      size.adapt(chain, won);
      if (!won.isEmpty()) {
        ahead.keep(offered, won.getLast().entry());
      }
      pauseIfCrowded(chain, won, () -> finish(places, won));
    }

    private void notClaimed(
        ClaimChain chain, List<ContenderKey> places, Throwable failure, Outcome<?> outcome) {
      if (outcome instanceof Outcome.NotApplied && size.lowerAfter(failure, chain)) {
        finish(places, List.of());
      } else if (outcome instanceof Outcome.NotApplied && failure instanceof EtcdException) {
        places.forEach(ContenderKey::abandon);
        fail(failure);
      } else {
        revoke(places, failure);
      }
    }

    /**
     * Pauses after a claim that has won nothing although its chain was full. By our count only two
     * full batches fit into a chain, so a third consumer that reads at the same time loses. It
     * pauses for about as long as the others need, so that they do not collide again. If an attempt
     * takes 4 ms, the pauses after losses in a row are 4, 8, 12 and again 12 ms.
     */
    private void pauseIfCrowded(ClaimChain chain, List<Won> won, Runnable next) {
      boolean isFull = size.isFull(chain);
      defeats = won.isEmpty() && isFull ? Math.min(PAUSE_ATTEMPTS_MAX, defeats + 1) : 0;
      if (defeats == 0) {
        next.run();
        return;
      }
      long attemptNanos = Environment.of(client).nanos() - startNanos;
      owner.schedule(Duration.ofNanos(Math.min(PAUSE_NANOS_MAX, defeats * attemptNanos)), next);
    }

    /**
     * Finds the items of a claim whose fence had changed. Either an earlier attempt has succeeded
     * and its response was lost, or another client has changed the fence.
     */
    private void recover(
        Fence own,
        ClaimChain chain,
        List<ContenderKey> places,
        TxnResult answer,
        @Nullable Throwable doubt) {
      Optional<KeyValue> key = answer.get(0).first();
      fence = key.map(kv -> new Fence(own.place(), kv.modRevision())).orElse(null);
      List<Won> won =
          chain.found(
              IntStream.rangeClosed(1, places.size())
                  .mapToObj(i -> answer.get(i).kvs())
                  .flatMap(List::stream)
                  .toList());
      await(
          new PayloadRead(client, layout, won, this::isOver).start(doubt),
          items -> finish(places, items),
          failure -> revoke(places, failure));
    }

    private void finish(List<ContenderKey> places, List<Won> won) {
      List<ContenderKey> unused = new ArrayList<>(places);
      List<TakenItem<T>> items = new ArrayList<>();
      for (Won item : won) {
        ContenderKey place = places.get(item.slot());
        unused.remove(place);
        floor.taken(item.entry().key());
        String id = ItemIds.idOf(item.entry().key());
        DeliveryCount before = DeliveryCount.of(item.entry().value());
        TakenItem<T> delivery =
            new TakenItem<>(spec, runs, place, item.token(), id, before, item.body());
        if (worker != null) {
          seats.handOver(item.entry(), worker, delivery);
        }
        items.add(delivery.started());
      }
      seats.close();
      cursor = cursor.skipping(items.size());
      unused.forEach(ContenderKey::abandon);
      onResult.accept(new ClaimResult.Claimed<>(items, leavesBacklog));
    }

    /**
     * The claim may have taken items, or may still do so: removes the fence, and then the slots.
     * Their names are not used again. What cannot be deleted ends with the session.
     */
    private void revoke(List<ContenderKey> places, Throwable failure) {
      if (isOver(failure)) {
        fail(failure);
        return;
      }
      Txn free = client.txn().then(places.stream().map(place -> Op.delete(place.key())).toList());
      owner.whenDone(
          removeFence()
              .thenCompose(done -> Retry.untilAnswered(client, free::commit, this::isOver)),
          done -> fail(failure),
          refusal -> fail(failure));
    }
  }
}
