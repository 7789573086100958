package io.cornerstone.recipes.internal.ephemeral;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.kv.PutOptions;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.internal.environment.Waiting;
import io.cornerstone.internal.text.Log;
import io.cornerstone.protocol.EtcdError;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Backoff;
import io.cornerstone.recipes.internal.plumbing.Blocking;
import io.cornerstone.recipes.internal.plumbing.Failures;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.shared.Describer;
import io.cornerstone.recipes.internal.watch.Handover;
import io.cornerstone.recipes.internal.watch.KeyWatch;
import io.cornerstone.recipes.internal.watch.OwnWrites;
import io.cornerstone.recipes.session.Session;
import io.cornerstone.recipes.session.SessionExpiredException;
import io.cornerstone.recipes.session.SessionKeeper;
import io.cornerstone.recipes.session.internal.SessionAccess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a key in the cluster until it is closed: creates it in each session of a {@link
 * SessionKeeper}, and again if it is deleted. Its value can change. A key that is not attached to
 * the lease of the session is never changed or deleted.
 *
 * <p>Each session has an {@link Incarnation} of the key, with at most one request in progress:
 *
 * <pre>
 * SENDING          -> OWNED    the key has the lease of the session
 * SENDING          -> WAITING  the key belongs to another owner, or the cluster refuses
 * OWNED            -> SENDING  an update, or the key has changed
 * WAITING          -> SENDING  the key has changed, or the pause after a refusal is over
 * all              -> ENDED    a close, once no request is in progress, or the session has ended
 * </pre>
 */
public final class KeptKey implements AutoCloseable {
  private static final Log LOG = Log.of(KeptKey.class);

  /** Between two attempts that the cluster refuses. */
  private static final Duration REFUSAL_PAUSE = Duration.ofSeconds(5);

  private final Client client;
  private final Bytes name;
  private final boolean isPrefix;
  private final Optional<Subject> subject; // Of a key under a prefix.
  private final OwnWrites ownWrites;
  private final SerialExecutor serial;
  private final CompletableFuture<Void> created = new ParkingFuture<>();
  private final CompletableFuture<Void> removed = new ParkingFuture<>();

  /** Completes with the failure of later updates. Also read outside of steps, to end retries. */
  private final CompletableFuture<RuntimeException> stopped = new ParkingFuture<>();

  private final List<Registration> keeperListeners = new ArrayList<>(2);
  private final KeptValue value;
  private boolean wasCreated;
  private @Nullable Incarnation current;

  private enum State {
    SENDING,
    OWNED,
    WAITING,
    ENDED
  }

  private KeptKey(SessionKeeper sessions, Bytes name, Optional<Subject> subject, Bytes value) {
    this.client = sessions.client();
    this.ownWrites = ownWritesOf(sessions);
    this.name = name;
    this.isPrefix = subject.isPresent();
    this.subject = subject;
    this.serial = new SerialExecutor(Environment.of(client));
    this.value = new KeptValue(serial, value);
  }

  /**
   * Creates the key, with a name of its own under the recipe's, and keeps it until it is closed.
   */
  public static KeptKey start(SessionKeeper sessions, Subject subject, Bytes value) {
    Bytes prefix = Bytes.of(subject.name() + "/");
    return new KeptKey(sessions, prefix, Optional.of(subject), value).follow(sessions);
  }

  /** Creates exactly this key as soon as it is free, and keeps it until it is closed. */
  public static KeptKey startExact(SessionKeeper sessions, Bytes key, Bytes value) {
    return new KeptKey(sessions, key, Optional.empty(), value).follow(sessions);
  }

  /** Reports the writes of the instances of services that are registered with this keeper. */
  public static OwnWrites ownWritesOf(SessionKeeper sessions) {
    return SessionAccess.get().attachment(sessions, OwnWrites.class, OwnWrites::new);
  }

  private boolean isInstance() {
    return subject.isPresent() && subject.get().kind() == RecipeKind.SERVICE;
  }

  private List<OwnWrites.Listener> ownViews() {
    return isInstance() ? ownWrites.listenersOf(name) : List.of();
  }

  private KeptKey follow(SessionKeeper sessions) {
    Consumer<Session> listener = next -> serial.execute(() -> opened(next));
    serial.execute(() -> {
      keeperListeners.add(
          sessions.onSession(isInstance() ? Handover.of(listener, this::handOver) : listener));
      keeperListeners.add(sessions.onEnded(() -> serial.execute(this::keeperEnded)));
    });
    return this;
  }

  /**
   * Completes when the key exists for the first time. Is cancelled if the key is closed before, and
   * fails if the keeper ends before.
   */
  public CompletableFuture<Void> created() {
    return created.copy();
  }

  /**
   * Changes the value. Completes when the cluster has stored it or a later one; fails if the
   * cluster refuses it, or the key is closed before.
   */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> update(Bytes newValue) {
    CompletableFuture<Void> stored = new ParkingFuture<>();
    serial.execute(() -> {
      value.update(newValue, stored);
      if (stopped.isDone()) {
        value.finish(value.pending(), Waiting.join(stopped));
      } else if (current != null && current.state == State.OWNED) {
        current.write();
      }
    });
    return stored;
  }

  /** Deletes the key permanently. Completes when the cluster has done so. */
  @CanIgnoreReturnValue
  public CompletableFuture<Void> closeAsync() {
    serial.execute(() -> {
      stop(new CancellationException("the key is closed"));
      if (current == null) {
        serial.deliver(() -> removed.complete(null));
      } else if (current.state == State.OWNED || current.state == State.WAITING) {
        current.remove();
      }
    });
    return removed.copy();
  }

  /** As {@link #closeAsync}, and waits for it, at most as long as the client's call timeout. */
  @Override
  public void close() {
    Blocking.awaitEnd(client, closeAsync());
  }

  private CompletableFuture<?> handOver(Session next) {
    CompletableFuture<Void> tried = new ParkingFuture<>();
    serial.execute(() -> {
      opened(next);
      serial.whenDone(current == null ? stopped : current.tried, () -> tried.complete(null));
    });
    return tried;
  }

  private void opened(Session session) {
    if (stopped.isDone() || session.state().isFinal()) {
      return;
    }
    Incarnation earlier = current;
    if (earlier == null || !earlier.session.equals(session)) {
      current = new Incarnation(session);
      if (earlier != null) {
        earlier.abandon();
        Op deletion = Op.when(earlier.hasOurLease()).then(Op.delete(earlier.key));
        current.replacement = isInstance() ? List.of(deletion) : List.of();
      }
      current.create();
    } else if (earlier.state == State.WAITING) { // The cluster has refused the handover.
      earlier.create();
    }
  }

  /** The key stays: it is deleted with the lease, or belongs to a detached session. */
  private void keeperEnded() {
    if (stopped.isDone()) {
      return;
    }
    stop(new SessionExpiredException("the session keeper or its client is closed"));
    if (current != null) {
      current.abandon();
      current = null;
    }
  }

  private void stop(RuntimeException reason) {
    if (stopped.complete(reason)) {
      keeperListeners.forEach(Registration::close);
      value.finish(value.pending(), reason);
      if (!wasCreated) {
        serial.deliver(() -> created.completeExceptionally(reason));
      }
    }
  }

  private void finish(CompletableFuture<Void> future, @Nullable Throwable failure) {
    serial.deliver(
        failure == null
            ? () -> future.complete(null)
            : () -> future.completeExceptionally(failure));
  }

  /** The key in one session. */
  private final class Incarnation {
    private final Session session;
    private final String suffix;
    private final Bytes key;
    private final CompletableFuture<Void> tried = new ParkingFuture<>(); // For the first time.
    private List<Op> replacement = List.of(); // Deletes the key of the previous session.
    private Optional<Describer.Draft> note;
    private State state = State.WAITING;
    private Registration wait = () -> {}; // The watch or the timer of the state.
    private long createRevision; // 0 until the key was seen with the right value.
    private long modRevision;
    private boolean mayExist;
    private boolean isInDoubt; // A delayed request may still arrive.
    private boolean isBlockLogged;

    Incarnation(Session session) {
      this.session = session;
      this.suffix = isPrefix ? SessionAccess.get().takeSuffix(session) : "";
      this.key = name.concat(Bytes.of(suffix));
      this.note = subject.flatMap(recipe -> Describer.of(session).draft(session, recipe, suffix));
    }

    void create() {
      put(client.txn().when(Compare.missing(key)).then(replacement), true);
    }

    /** The condition prevents that a delayed duplicate overwrites a later value. */
    void write() {
      Compare isUnchanged = Compare.modRevision(key, Relation.EQUAL, modRevision);
      put(client.txn().when(isUnchanged, hasOurLease()), false);
    }

    private Compare hasOurLease() {
      return Compare.lease(key, Relation.EQUAL, session.leaseId());
    }

    private void put(Txn condition, boolean isCreation) {
      moveTo(State.SENDING);
      if (session.state().isFinal()) {
        pause();
        return;
      }
      int covered = value.pending();
      Bytes sent = value.wanted();
      Op put = Op.put(key, sent, PutOptions.DEFAULT.withLease(session.leaseId()));
      List<Op> notes = isCreation ? note.map(Describer.Draft::put).stream().toList() : List.of();
      send(
          condition.then(put).then(notes).otherwise(Op.get(key)),
          stopped::isDone,
          result -> {
            if (state == State.SENDING) {
              answered(result, sent, covered, isCreation);
            }
          },
          failure -> {
            if (state == State.SENDING && !notes.isEmpty() && Failures.isDenied(failure)) {
              note = Optional.empty();
              create();
            } else if (state == State.SENDING && Failures.mayBeTooLarge(failure)) {
              value.refusedAsTooLarge(covered, failure);
              if (stopped.isDone() || (value.pending() == 0 && value.wanted().equals(sent))) {
                failed(failure, 0);
              } else {
                LOG.warn("the cluster refuses a value of key {}: {}", key, failure.getMessage());
                create();
              }
            } else if (state == State.SENDING) {
              failed(failure, isCreation ? 0 : covered);
            }
          });
    }

    private void answered(TxnResult result, Bytes sent, int covered, boolean isCreation) {
      KeyValue found = result.succeeded() ? null : result.get(0).first().orElse(null);
      boolean isOurs = found != null && found.lease().equals(session.leaseId());
      mayExist = result.succeeded() || isOurs;
      if (result.succeeded()) {
        modRevision = result.revision();
        createRevision = isCreation ? modRevision : createRevision;
        publish(Optional.of(sent), modRevision);
        value.stored(sent, covered);
        owned(result.revision());
      } else if (stopped.isDone()) {
        remove();
      } else if (found == null) {
        create();
      } else if (isOurs) {
        if (found.value().equals(sent)) {
          value.stored(sent, covered);
        }
        adopt(found, result.revision());
      } else {
        if (!isBlockLogged) {
          LOG.warn("key {} has another owner; it is created once it is free", key);
        }
        isBlockLogged = true;
        watch(State.WAITING, result.revision());
      }
    }

    /** The key was written by an attempt whose response was lost, or by another client. */
    private void adopt(KeyValue found, long revision) {
      boolean isKnown = found.createRevision() == createRevision;
      createRevision = found.createRevision();
      modRevision = found.modRevision();
      publish(Optional.of(found.value()), modRevision);
      if (found.value().equals(value.wanted())) {
        value.stored(found.value(), value.pending());
        owned(revision);
      } else if (isKnown) {
        owned(revision);
      } else {
        write();
      }
    }

    private void owned(long revision) {
      isBlockLogged = false;
      if (stopped.isDone()) {
        remove();
        return;
      }
      if (!wasCreated) {
        wasCreated = true;
        finish(created, null);
      }
      if (value.pending() == 0) {
        watch(State.OWNED, revision);
      } else {
        write();
      }
    }

    private void watch(State next, long revision) {
      moveTo(next);
      wait = KeyWatch.inSteps(client, serial, key, revision + 1, this::create, e -> failed(e, 0));
    }

    private void failed(Throwable failure, int covered) {
      if (Failures.is(failure, EtcdError.LEASE_NOT_FOUND)) {
        SessionAccess.get().leaseIsGone(session);
      }
      if (stopped.isDone()) {
        remove();
        return;
      }
      if (!session.state().isFinal() && !Failures.isClientClosed(failure)) {
        LOG.warn("the cluster refuses key {}: {}; trying again", key, failure.getMessage());
        value.finish(covered, failure);
        if (covered > 0) {
          create(); // The key is probably still there, and takes further updates.
          return;
        }
      }
      pause();
    }

    private void pause() {
      moveTo(State.WAITING);
      if (!session.state().isFinal()) { // Otherwise the keeper opens another session, or ends.
        wait = serial.schedule(Backoff.about(REFUSAL_PAUSE, client), this::create);
      }
    }

    void remove() {
      end();
      if (session.state().isFinal() || !(mayExist || isInDoubt)) {
        abandon();
        deleted();
        return;
      }
      if (isInDoubt) {
        Txn ifOurs =
            isPrefix
                ? deletion()
                : deletion().when(Compare.value(key, Relation.EQUAL, value.wanted()));
        LateDeletion.start(session, ifOurs::commit);
      }
      send(
          deletion(),
          () -> false,
          result -> {
            publish(Optional.empty(), result.revision());
            deleted();
          },
          failure -> {
            abandon();
            boolean isOver = session.state().isFinal() || Failures.isClientClosed(failure);
            if (!isOver) {
              Txn unchanged =
                  deletion().when(Compare.modRevision(key, Relation.EQUAL, modRevision));
              RefusedDeletion.repeat(session, key, unchanged::commit);
            }
            finish(removed, isOver ? null : failure);
          });
    }

    private void publish(Optional<Bytes> stored, long revision) {
      ownViews().forEach(view -> view.onWritten(key, stored, revision));
    }

    /** Ends this incarnation without knowing what becomes of its key. */
    void abandon() {
      end();
      ownViews().forEach(view -> view.onAbandoned(key));
    }

    private Txn deletion() {
      return client
          .txn()
          .when(hasOurLease())
          .then(Op.delete(key))
          .then(note.map(Describer.Draft::delete).stream().toList());
    }

    private void deleted() {
      if (isPrefix && !isInDoubt) {
        SessionAccess.get().returnSuffix(session, suffix);
      }
      finish(removed, null);
    }

    private void send(
        Txn txn,
        BooleanSupplier shouldAbort,
        Consumer<TxnResult> onResult,
        Consumer<Throwable> onFailure) {
      serial.whenDone(
          Retry.outcome(
              client,
              txn::commit,
              failure -> shouldAbort.getAsBoolean() || session.state().isFinal()),
          outcome -> {
            isInDoubt |= outcome.doubt() != null;
            outcome.accept(onResult, onFailure);
          });
    }

    void end() {
      moveTo(State.ENDED);
    }

    private void moveTo(State next) {
      wait.close();
      wait = () -> {};
      state = next;
      if (next != State.SENDING) {
        tried.complete(null);
      }
    }
  }
}
