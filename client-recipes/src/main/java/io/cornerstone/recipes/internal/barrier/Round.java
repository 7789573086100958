package io.cornerstone.recipes.internal.barrier;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.KeyRange;
import io.cornerstone.client.Registration;
import io.cornerstone.client.kv.GetOptions;
import io.cornerstone.client.kv.KeyValue;
import io.cornerstone.client.txn.Compare;
import io.cornerstone.client.txn.Op;
import io.cornerstone.client.txn.Relation;
import io.cornerstone.client.txn.Txn;
import io.cornerstone.client.txn.TxnResult;
import io.cornerstone.internal.environment.Environment;
import io.cornerstone.internal.environment.ParkingFuture;
import io.cornerstone.recipes.internal.contention.ContenderKey;
import io.cornerstone.recipes.internal.contention.Contenders;
import io.cornerstone.recipes.internal.contention.RefusedDeletion;
import io.cornerstone.recipes.internal.layout.ContenderNames;
import io.cornerstone.recipes.internal.layout.KeyParts;
import io.cornerstone.recipes.internal.layout.RecipeKind;
import io.cornerstone.recipes.internal.layout.Subject;
import io.cornerstone.recipes.internal.plumbing.Retry;
import io.cornerstone.recipes.internal.plumbing.SerialExecutor;
import io.cornerstone.recipes.internal.watch.RangeFollower;
import io.cornerstone.recipes.session.Session;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What one member of a double barrier does between entering and leaving.
 *
 * <p>A member enters by creating its key, and counts the other keys in the same request. Only a
 * member that may be the last one then reads them. If all members are there, it writes a key that
 * is called the <i>mark</i>, for which the others wait. They could not wait for a number of keys,
 * since a fast member may leave before a slow one has seen that number. A mark that is older than a
 * member's key is left over from an earlier round, and does not count.
 *
 * <p>With three members, the first two count fewer than two other keys, and wait. The third counts
 * two, reads the keys and writes the mark. To leave, each member deletes its key, waits for the
 * {@link Stragglers}, and then deletes the mark of this round if that still exists.
 *
 * <pre>
 * ENTERING            the request for the key has ended  GATHERING
 * GATHERING           the mark is stored                 INSIDE
 * GATHERING, INSIDE   the entry fails, or is cancelled   REVERTING
 * GATHERING, INSIDE   leave                              LEAVING
 * </pre>
 */
public final class Round {
  private enum State {
    ENTERING,
    GATHERING,
    INSIDE,
    REVERTING,
    LEAVING
  }

  private final Session session;
  private final Client client;
  private final Bytes prefix;
  private final Bytes mark;
  private final int members;
  private final ContenderKey place;
  private final SerialExecutor steps;
  private final CompletableFuture<Void> entered = new ParkingFuture<>();
  private final CompletableFuture<Void> left = new ParkingFuture<>();

  /**
   * Completes when the key of a failed entry is gone. The next round of this member waits for that,
   * so that the member is not counted twice.
   */
  private final CompletableFuture<Void> reverted = new ParkingFuture<>();

  private State state = State.ENTERING;

  /** Whether {@link #leave} was called. The key is deleted as soon as no request can create it. */
  private boolean mustLeave;

  /** The create revision of this member's key. */
  private long createdAt;

  private long markedAt; // The revision of the mark that says that all have entered.
  private Registration markWait = () -> {};

  public Round(Session session, String name, int members) {
    this.session = session;
    this.client = session.client();
    this.prefix = Bytes.of(name + "/");
    this.mark = prefix.concat(Bytes.of(KeyParts.COMPLETE));
    this.members = members;
    this.place = new ContenderKey(session, prefix, new Subject(RecipeKind.DOUBLE_BARRIER, name));
    this.steps = new SerialExecutor(Environment.of(client));
  }

  /** Frees the name of the key, for a round that is never entered. */
  public void discard() {
    place.abandon();
  }

  public boolean hasFailed() {
    return entered.isCompletedExceptionally();
  }

  /** The revision of the mark of this round. Call it only after the entry has succeeded. */
  public long markedAt() {
    return markedAt;
  }

  /** Has no effect if all have entered. */
  public void cancelEntry() {
    entered.cancel(true);
  }

  /**
   * Completes when all have entered.
   *
   * @param earlier a round of this member that has failed, and whose key goes first
   */
  public CompletableFuture<Void> enter(@Nullable Round earlier) {
    Registration sessionEnd =
        session.onEnded(last -> entered.completeExceptionally(session.expired()));
    steps.whenDone(entered, () -> entryEnded(sessionEnd));
    if (earlier == null) {
      steps.execute(this::createKey);
    } else {
      steps.whenDone(earlier.reverted, () -> createKey());
    }
    return entered;
  }

  private void createKey() {
    if (entered.isDone()) {
      requestEnded();
      return;
    }
    Op count = Op.get(ContenderNames.range(prefix), GetOptions.DEFAULT.withCountOnly());
    steps.whenDone(
        place.enter(List.of(count), failure -> entered.isDone()),
        this::created,
        failure -> {
          failEntry(failure);
          requestEnded();
        });
  }

  /**
   * Runs when the request that creates the key has ended. Only now may the key be deleted, since
   * the request could otherwise create it afterwards.
   */
  private void requestEnded() {
    state = State.GATHERING;
    revertIfFailed();
    if (mustLeave) {
      removeKey();
    }
  }

  private void entryEnded(Registration sessionEnd) {
    sessionEnd.close();
    markWait.close();
    revertIfFailed();
  }

  private void revertIfFailed() {
    if (hasFailed() && (state == State.GATHERING || state == State.INSIDE)) {
      state = State.REVERTING;
      steps.whenDone(deleteKey(), () -> reverted.complete(null));
    }
  }

  private void created(TxnResult entry) {
    requestEnded();
    if (entered.isDone()) {
      return;
    }
    createdAt = ContenderKey.createRevision(entry);
    if (entry.succeeded() && entry.get(0).count() + 1 < members) {
      awaitMark();
    } else {
      whileGathering(
          Retry.untilAnswered(
              client,
              () -> Contenders.read(client, prefix, KeyValue::key),
              failure -> entered.isDone()),
          this::counted);
    }
  }

  private void counted(List<Bytes> all) {
    if (all.size() >= members) {
      putMark();
    } else {
      awaitMark();
    }
  }

  private void awaitMark() {
    long entry = createdAt;
    CompletableFuture<Void> seen =
        RangeFollower.await(
            client,
            KeyRange.single(mark),
            keys -> keys.values().stream().anyMatch(kv -> kv.modRevision() > entry));
    markWait = () -> seen.cancel(false);
    whileGathering(seen, done -> putMark());
  }

  /**
   * Writes the mark, unless this member's key is gone or the mark of this round exists. In those
   * cases it reads the stored mark to learn its revision. The entry completes either way, even if
   * the key is gone and no member has written the mark of this round.
   */
  private void putMark() {
    Txn put =
        client
            .txn()
            .when(
                Compare.createRevision(place.key(), Relation.EQUAL, createdAt),
                Compare.modRevision(mark, Relation.LESS, createdAt))
            .then(Op.put(mark, Bytes.EMPTY))
            .otherwise(Op.get(mark));
    whileGathering(send(put), this::marked);
  }

  private void marked(TxnResult put) {
    state = State.INSIDE;
    markedAt =
        put.succeeded() ? put.revision() : put.get(0).first().map(KeyValue::modRevision).orElse(0L);
    steps.deliver(() -> entered.complete(null));
  }

  private <T> void whileGathering(CompletableFuture<T> response, Consumer<T> next) {
    steps.whenDone(
        response,
        value -> {
          if (!entered.isDone()) {
            next.accept(value);
          }
        },
        this::failEntry);
  }

  private void failEntry(Throwable failure) {
    steps.deliver(() -> entered.completeExceptionally(failure));
  }

  /** Completes when all have left. Call it once, after an entry that has not failed. */
  public CompletableFuture<Void> leave() {
    steps.execute(
        () -> {
          mustLeave = true;
          // The state is still ENTERING only if the user has completed the entry's future.
          if (state != State.ENTERING) {
            removeKey();
          }
        });
    return left;
  }

  private void removeKey() {
    state = State.LEAVING;
    steps.whenDone(deleteKey(), existed -> awaitStragglers(), this::failLeave);
  }

  /**
   * Deletes the key, and goes on trying after a refusal. A key that stayed would count as a member
   * in all later rounds.
   */
  private CompletableFuture<Boolean> deleteKey() {
    return place
        .remove()
        .whenComplete(
            (existed, refusal) -> {
              if (refusal != null) {
                RefusedDeletion.repeat(session, place.key(), place::remove);
              }
            });
  }

  private void awaitStragglers() {
    CompletableFuture<Void> gone = Stragglers.of(client, prefix, markedAt);
    steps.whenDone(left, () -> gone.cancel(false));
    steps.whenDone(gone, done -> removeMark(), this::failLeave);
  }

  private void removeMark() {
    Txn delete =
        client
            .txn()
            .when(Compare.modRevision(mark, Relation.EQUAL, markedAt))
            .then(Op.delete(mark));
    steps.whenDone(send(delete), done -> steps.deliver(() -> left.complete(null)), this::failLeave);
  }

  private void failLeave(Throwable failure) {
    steps.deliver(() -> left.completeExceptionally(failure));
  }

  private CompletableFuture<TxnResult> send(Txn txn) {
    return Retry.untilAnswered(client, txn::commit, failure -> session.state().isFinal());
  }
}
