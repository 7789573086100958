package io.cornerstone.recipes.queue.internal.put;

import io.cornerstone.client.Client;
import io.cornerstone.client.IndeterminateException;
import io.cornerstone.client.Registration;
import io.cornerstone.client.lease.LeaseState;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.text.Durations;
import io.cornerstone.internal.text.Printable;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.protocol.StatusCode;
import io.cornerstone.recipes.internal.ephemeral.ContenderKey;
import io.cornerstone.recipes.internal.plumbing.Deadline;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.plumbing.Timeouts;
import io.cornerstone.recipes.queue.internal.QueueSpec;
import io.cornerstone.recipes.queue.internal.RequestLimit;
import io.cornerstone.recipes.queue.internal.count.ItemCounts;
import io.cornerstone.recipes.queue.internal.put.PutBatch.Effect;
import io.cornerstone.recipes.queue.internal.put.PutBatch.Writer;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Stores the items of one queue object, in the order of the calls, one {@link PutBatch} at a time.
 * Puts that arrive in the meantime share the next one.
 *
 * <pre>
 * state             event                                   next state
 * IDLE              a put                                   (next)
 * AWAITING_SESSION  a session, or the last caller leaves    (next)
 * REGISTERING       the key of the producer exists          (next)
 * READING           there is room                           WRITING
 * READING           the queue is full, and a put can wait   AWAITING_ROOM
 * READING           only duplicates and refused offers      (next)
 * WRITING           stored, conflict, or failure            (next)
 * AWAITING_ROOM     an item or the last caller leaves       (next)
 * </pre>
 *
 * <p>(next) is IDLE or CLOSED without pending puts, AWAITING_SESSION without a session, REGISTERING
 * without a key in that session, and otherwise READING, or WRITING if the puts need nothing of a
 * read but a {@code RecentRevision}. A failure also leads there.
 *
 * <p>The id of an item contains a revision, which gives the item its position. To save the read, a
 * producer can <i>guess</i> that the revision of its last response is still recent enough. The
 * write checks that, and has to be repeated if another producer has overtaken it. So the producer
 * keeps a <i>debt</i> of wrong guesses, and reads while that is too high. For example, four wrong
 * guesses in a row make a debt of 12. The producer then reads for three batches, which brings the
 * debt down to 9, and guesses again.
 */
public final class Producer {
  /**
   * A wrong guess wastes a write, and adds this much to the debt. Each stored batch takes 1 off. So
   * in the long run, a producer wastes at most one write for three stored batches.
   */
  private static final int DEBT_PER_CONFLICT = 3;

  /**
   * Above this debt the producer reads the revision. The value lets it go on guessing after three
   * wrong guesses in a row, so that a rare collision costs no further reads.
   */
  private static final int DEBT_MAX = 9;

  /**
   * How often a put whose time is over checks whether it is still being written. A shorter time
   * would report the timeout sooner, and cost more steps.
   */
  private static final Duration ANSWER_POLL = Duration.ofMillis(10);

  private enum State {
    IDLE,
    AWAITING_SESSION,
    REGISTERING,
    READING,
    WRITING,
    AWAITING_ROOM,
    CLOSED
  }

  private final SessionKeeper sessions;
  private final QueueSpec<?> spec;
  private final SerialExecutor owner;
  private final ItemCounts items;
  private final CompletableFuture<Void> closed = new ParkingFuture<>();

  /**
   * The puts without a result, in the order of the calls. It includes those that are being written.
   */
  private final Set<PendingPut> pending = new LinkedHashSet<>();

  /** Those of the pending puts that cannot wait for room. */
  private final Set<PendingPut> offers = new LinkedHashSet<>();

  /**
   * Has a future for each pending put with a timeout. It completes when the queue is found full.
   */
  private final Map<PendingPut, CompletableFuture<Void>> timed = new LinkedHashMap<>();

  private final List<Registration> sessionWait = new ArrayList<>();
  private State state = State.IDLE;
  private boolean isClosing;
  private int debt;
  private @Nullable Writer writer;
  private @Nullable RoomWait line;

  /**
   * The last batch that was too long for the cluster. Batches have half its size only while one of
   * its puts is pending, since the cause can be a few large items.
   */
  private List<PendingPut> refused = List.of();

  /** The puts of the batch that is being written. It is empty unless the state is WRITING. */
  private List<PendingPut> sent = List.of();

  public Producer(SessionKeeper sessions, QueueSpec<?> spec) {
    this.sessions = sessions;
    this.spec = spec;
    this.items = new ItemCounts(sessions.client(), spec.layout());
    this.owner = new SerialExecutor(Environment.of(sessions.client()));
  }

  /**
   * Returns the future of the put. Cancelling it discards an item that was not sent.
   *
   * @param timeout null for no limit
   */
  public CompletableFuture<Optional<String>> put(PendingPut put, @Nullable Duration timeout) {
    owner.execute(() -> added(put));
    if (timeout != null) {
      owner.execute(() -> limit(put, timeout));
    }
    var _ =
        put.result()
            .exceptionally(failure -> {
              owner.execute(() -> callerLeft(put));
              return Optional.empty();
            });
    return put.result();
  }

  private void limit(PendingPut put, Duration timeout) {
    if (!pending.contains(put)) {
      return;
    }
    Client client = sessions.client();
    CompletableFuture<Void> foundFull = new ParkingFuture<>();
    timed.put(put, foundFull);
    if (state == State.AWAITING_ROOM) {
      foundFull.complete(null);
    }
    Timeouts.limitWait(
        client,
        put.result(),
        timeout,
        foundFull,
        () -> owner.execute(() -> giveUp(put, timeout, Deadline.after(Timeouts.ATTEMPT, client))));
  }

  /**
   * Fails a put whose time is over. A timeout promises that the item was not added, so a put that
   * was sent first waits for the answer. Without an answer, it fails with an unknown outcome.
   */
  private void giveUp(PendingPut put, Duration timeout, Deadline patience) {
    String late = "no item was put within " + Durations.text(timeout) + ": ";
    if (!sent.contains(put)) {
      String reason =
          state == State.AWAITING_ROOM
              ? "the queue is full"
              : "the queue is full or the cluster does not answer";
      fail(List.of(put), new TimeoutException(Printable.of(late + reason)));
    } else if (patience.leftNanos() > 0) {
      owner.schedule(ANSWER_POLL, () -> giveUp(put, timeout, patience));
    } else {
      fail(
          List.of(put),
          new IndeterminateException(
              StatusCode.DEADLINE_EXCEEDED,
              null,
              "the item was sent, but there is no answer within " + Durations.text(timeout)));
    }
  }

  private void added(PendingPut put) {
    if (isClosing) {
      owner.deliver(() -> put.result().cancel(false));
    } else if (state == State.AWAITING_ROOM && !put.canWait()) {
      complete(put, Optional.empty());
    } else {
      pending.add(put);
      if (!put.canWait()) {
        offers.add(put);
      }
      if (state == State.IDLE) {
        next();
      }
    }
  }

  private void callerLeft(PendingPut put) {
    remove(put);
    if (pending.isEmpty() && isWaiting()) {
      next();
    }
  }

  private boolean isWaiting() {
    return state == State.AWAITING_SESSION || state == State.AWAITING_ROOM;
  }

  private void next() {
    sessionWait.forEach(Registration::close);
    sessionWait.clear();
    sent = List.of();

    if (isClosing) {
      finish();
      return;
    }
    Session session = sessions.current().orElse(null);
    Writer own = writer;
    if (session != null && own != null && own.key().session() == session && !pending.isEmpty()) {
      read(own);
      return;
    }
    leaveLine();
    if (pending.isEmpty()) {
      state = State.IDLE;
      refused = List.of();
    } else if (session == null) {
      awaitSession();
    } else {
      register(session);
    }
  }

  private void awaitSession() {
    state = State.AWAITING_SESSION;
    sessionWait.add(sessions.onSession(session -> owner.execute(this::sessionOpened)));
    sessionWait.add(sessions.onEnded(() -> owner.execute(this::keeperEnded)));
  }

  private void sessionOpened() {
    if (state == State.AWAITING_SESSION && sessions.current().isPresent()) {
      next();
    }
  }

  private void keeperEnded() {
    if (state == State.AWAITING_SESSION) {
      fail(pending, new SessionExpiredException("the session keeper or its client is closed"));
      next();
    }
  }

  private void register(Session session) {
    state = State.REGISTERING;
    ContenderKey key = new ContenderKey(session, spec.layout().writers(), spec.layout().subject());
    owner.whenDone(
        key.enter(List.of(), failure -> session.state().isFinal()),
        entered -> {
          writer = new Writer(key, ContenderKey.createRevision(entered));
          next();
        },
        failure -> {
          key.abandon();
          failed(session, pending, failure);
        });
  }

  /**
   * Finds the revision and the room for the next batch, by a read or a guess. The batch is chosen
   * first, since the revision may be too old for a put that arrives during the read.
   */
  private void read(Writer own) {
    state = State.READING;
    Session session = own.key().session();
    List<PendingPut> candidates = pending.stream().limit(itemsMax()).toList();
    OptionalLong recent = spec.recent().get();
    if (recent.isPresent()
        && debt <= DEBT_MAX
        && spec.options().capacity() == 0
        && candidates.stream().allMatch(put -> put.hash() == null)) {
      admit(own, Admission.guess(Math.max(recent.getAsLong(), own.modRevision())), candidates);
      return;
    }
    owner.whenDone(
        Admission.read(
            session.client(),
            spec.layout(),
            items,
            spec.options().capacity(),
            candidates,
            failure -> session.state().isFinal()),
        seen -> admit(own, seen, candidates),
        failure -> {
          if (halveAfter(failure, candidates)) {
            next();
          } else {
            failed(session, pending, failure);
          }
        });
  }

  /** Halves the next batches if one has exceeded a limit of the cluster, and returns whether so. */
  private boolean halveAfter(Throwable failure, List<PendingPut> batch) {
    if (batch.size() == 1 || !RequestLimit.isTooLong(failure)) {
      return false;
    }
    refused = batch;
    return true;
  }

  private int itemsMax() {
    if (refused.stream().noneMatch(pending::contains)) {
      refused = List.of();
    }
    return refused.isEmpty() ? PutBatch.ITEMS_MAX : refused.size() / 2;
  }

  /**
   * Answers the duplicates, and writes the other puts if there is room. Otherwise they wait, or are
   * refused if they cannot wait.
   */
  private void admit(Writer own, Admission seen, List<PendingPut> candidates) {
    List<PendingPut> fresh = new ArrayList<>();
    for (PendingPut put : candidates) {
      Optional<String> original = seen.original(put);
      if (!pending.contains(put) || put.result().isDone()) {
        remove(put);
      } else if (original.isPresent()) {
        complete(put, original);
      } else {
        fresh.add(put);
      }
    }
    if (fresh.isEmpty()) {
      next();
    } else if (seen.room() > 0) {
      write(PutBatch.of(own, seen, fresh));
    } else if (fresh.stream().anyMatch(PendingPut::canWait)) {
      List.copyOf(offers).forEach(offer -> complete(offer, Optional.empty()));
      awaitRoom(own.key().session(), seen.revision());
    } else {
      fresh.forEach(offer -> complete(offer, Optional.empty()));
      next();
    }
  }

  private void awaitRoom(Session session, long revision) {
    state = State.AWAITING_ROOM;
    timed.values().forEach(foundFull -> foundFull.complete(null));
    if (line == null) {
      line = new RoomWait(owner, session, spec.layout());
    }
    line.await(
        revision,
        () -> {
          if (session.state().isFinal()) {
            failed(session, pending, SessionAccess.get().expired(session));
          } else {
            next();
          }
        },
        failure -> failed(session, pending, failure));
  }

  private void leaveLine() {
    if (line != null) {
      line.leave();
      line = null;
    }
  }

  private void write(PutBatch batch) {
    state = State.WRITING;
    sent = batch.puts();
    Session session = batch.writer().key().session();
    Client client = session.client();
    Txn txn = batch.transaction(spec);
    owner.whenDone(
        Retry.outcome(client, txn::commit, failure -> session.state().isFinal()),
        outcome ->
            outcome.accept(
                answer -> written(batch, answer, outcome.doubt()),
                failure -> notWritten(batch, failure, outcome.doubt())));
  }

  private void written(PutBatch batch, TxnResult answer, @Nullable IndeterminateException doubt) {
    spec.recent().note(answer.revision());
    switch (batch.effect(answer)) {
      case Effect.Stored(var next) -> {
        writer = next;
        debt = Math.max(0, debt - 1);
        for (int i = 0; i < sent.size(); i++) {
          complete(sent.get(i), Optional.of(batch.id(i)));
        }
        leaveLine(); // The next room is for another producer.
      }
      case Effect.Conflict(var next) -> {
        writer = next;
        debt += batch.seen().isGuess() ? DEBT_PER_CONFLICT : 0;
      }
      case Effect.WriterGone() -> {
        writer = null;
        if (doubt != null) {
          fail(notResent(), doubt);
        }
      }
    }
    next();
  }

  private void notWritten(
      PutBatch batch, Throwable failure, @Nullable IndeterminateException doubt) {
    Session session = batch.writer().key().session();
    // The items may be stored, and the revision of the key is unknown.
    if (doubt != null) {
      boolean hasEnded =
          session.state().isFinal() || Failures.is(failure, EtcdError.LEASE_NOT_FOUND);
      fail(hasEnded ? notResent() : sent, doubt);
      writer = null;
      batch.writer().key().abandon();
    } else if (halveAfter(failure, sent)) {
      next();
      return;
    }
    failed(session, sent, failure);
  }

  private List<PendingPut> notResent() {
    return sent.stream().filter(put -> !put.resends()).toList();
  }

  /** Another session follows one that was lost, and the puts continue with it. */
  private void failed(Session session, Iterable<PendingPut> affected, Throwable failure) {
    if (Failures.is(failure, EtcdError.LEASE_NOT_FOUND)) {
      SessionAccess.get().leaseIsGone(session);
    } else if (!session.state().isFinal()) {
      fail(affected, failure);
    } else if (!(session.state() instanceof LeaseState.Lost)) {
      fail(pending, SessionAccess.get().expired(session));
    }
    next();
  }

  private void complete(PendingPut put, Optional<String> id) {
    remove(put);
    owner.deliver(() -> put.result().complete(id));
  }

  private void fail(Iterable<PendingPut> puts, Throwable failure) {
    List<PendingPut> failing = new ArrayList<>();
    puts.forEach(failing::add);
    for (PendingPut put : failing) {
      if (pending.contains(put)) {
        remove(put);
        owner.deliver(() -> put.result().completeExceptionally(failure));
      }
    }
  }

  private void remove(PendingPut put) {
    pending.remove(put);
    offers.remove(put);
    timed.remove(put);
  }

  /** Cancels what was not sent, and deletes the key of this producer after the last response. */
  public CompletableFuture<Void> close() {
    CompletableFuture<Void> cancelled = new ParkingFuture<>();
    owner.execute(() -> {
      isClosing = true;
      items.close();
      cancelUnsent(() -> cancelled.complete(null));
      if (state == State.IDLE || isWaiting()) {
        next();
      }
    });
    return ParkingFuture.allOf(cancelled, closed);
  }

  private void cancelUnsent(Runnable then) {
    List<PendingPut> unsent = pending.stream().filter(put -> !sent.contains(put)).toList();
    unsent.forEach(this::remove);
    owner.deliver(() -> {
      unsent.forEach(put -> put.result().cancel(false));
      then.run();
    });
  }

  private void finish() {
    state = State.CLOSED;
    leaveLine();
    CompletableFuture<Void> removed =
        writer == null ? ParkingFuture.completedFuture(null) : writer.key().abandon();
    writer = null;
    owner.whenDone(
        removed,
        done -> cancelUnsent(() -> closed.complete(null)),
        failure -> cancelUnsent(() -> closed.completeExceptionally(failure)));
  }
}
